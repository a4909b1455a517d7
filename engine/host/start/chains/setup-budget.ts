import { formatEther } from 'viem'
import { Fault } from '../../../../bricks/kit'
import { FEE_LIMIT_FACTOR } from '../../../protocol/settle/setup-work'
import type { ChainSetup, SetupBudget, SetupPayment } from './chain-setup'

/** How often a setup may pay for the same transaction. */
export const MAX_PAID_ATTEMPTS = 3

const ACTIONS: Record<SetupPayment['purpose'], string> = {
  anchor: 'deploy the anchor',
  factory: 'deploy the feed factory',
  second_anchor: 'deploy the second anchor',
  feed: 'create the test feed',
  signer_set: 'register the test signer set',
  report: 'settle the test report',
}

const emptyBudget: SetupBudget = { limitWei: '0', payments: [], lastError: null }

/** Returns the total of a setup’s fees. A transaction without a receipt counts with its maximum fee. */
export const spentWei = ({ payments }: SetupBudget): bigint => payments.reduce((sum, { feeWei }) => sum + BigInt(feeWei), 0n)

/** Sets the fee limit once the accounts are funded. Earlier payments are kept, so a second funding step grants no further attempts. */
export function fundedBudget({ accounts, budget = emptyBudget }: ChainSetup): SetupBudget {
  const requestedWei = accounts.reduce((sum, { neededWei }) => sum + BigInt(neededWei), 0n)
  return { ...budget, limitWei: String(spentWei(budget) + FEE_LIMIT_FACTOR * requestedWei) }
}

/** Records a payment. Only one transaction per nonce can be mined, so a replacement takes the place of the earlier entry. */
export function withPayment(budget: SetupBudget, payment: SetupPayment): SetupBudget {
  const others = budget.payments.filter(({ purpose, nonce }) => purpose !== payment.purpose || nonce !== payment.nonce)
  return { ...budget, payments: [...others, payment] }
}

/**
 * Records the maximum fee of a transaction that is about to be sent.
 * @throws {Fault} `setup_stopped` if the transaction would exceed the number of attempts or the fee limit.
 */
export function reservePayment(budget: SetupBudget, payment: SetupPayment): SetupBudget {
  const next = withPayment(budget, payment)
  const action = ACTIONS[payment.purpose]
  const lastError = budget.lastError === null ? '' : ` The last error was: ${budget.lastError}`
  if (next.payments.filter(({ purpose }) => purpose === payment.purpose).length > MAX_PAID_ATTEMPTS)
    throw new Fault('setup_stopped', `The setup stopped after ${MAX_PAID_ATTEMPTS} paid attempts to ${action}.${lastError}`, {
      remedy: 'Check the transactions in the chain’s explorer, then retry the setup. If the node is at fault, add the chain with another.',
    })
  if (spentWei(next) > BigInt(budget.limitWei)) {
    const amounts = `${formatEther(spentWei(next))}, above its limit of ${formatEther(BigInt(budget.limitWei))}`
    throw new Fault('setup_stopped', `The setup stopped: the transaction to ${action} could raise its fees to ${amounts}.${lastError}`, {
      remedy: 'Retry the setup to estimate its cost at the current gas price, or wait until gas is cheaper.',
    })
  }
  return next
}
