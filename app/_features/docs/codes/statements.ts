import type { CodeGroup } from './entry'

/** The gaps of a statement of payments. */
export const statementCodes: CodeGroup = {
  id: 'statements',
  title: 'Statements of payments',
  text: 'Why a statement may lack payments or amounts.',
  codes: {
    period_open: {
      title: 'The period has not ended',
      cause: 'The statement has every final payment so far, and more may follow.',
      remedy: 'For your books, export it again after the period’s last block is final.',
    },
    search_behind: {
      title: 'The chain has not been searched to the end of the period',
      cause: 'The period’s last block is not final yet, or the chain’s RPC nodes do not respond.',
      remedy: 'Wait a few minutes. If the gap stays, check the chain’s RPC nodes.',
    },
    history_missing: {
      title: 'Earlier blocks have not been searched',
      cause: 'The search through the job’s history is still running, or no RPC node has the logs of those blocks.',
      remedy: 'Wait for the search, or add an archive node to the chain.',
    },
    amounts_missing: {
      title: 'The total lacks a paid id',
      cause: 'The Safe module shows the id as paid, but its transaction cannot be found.',
      remedy: 'Add an archive node to the chain, or look the payment up in the Safe’s history.',
    },
    approvals_excluded: {
      title: 'Tokens that a spender takes are not listed',
      cause: 'The workflow may approve tokens, as for a deposit or a swap. The Safe module does not see what the spender then takes.',
      remedy: 'Take those amounts from the Safe’s history.',
    },
  },
}
