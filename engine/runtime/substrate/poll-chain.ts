import type { Hex } from 'viem'
import { backoffDelayMs, Fault } from '../../../bricks/kit'
import type { ProposalRecord, SettlementRecord, SubstrateAccountRecord, SubstrateChain } from '../../interfaces'
import { mapConcurrent } from '../async/map-concurrent'
import type { RuntimeDeps } from '../deps'
import { advanceRun } from '../runs/advance'
import { joinSentences } from '../runs/finish'
import { advanceAccount } from './advance-account'
import { withdrawProposal } from './approvals'
import { abandon } from './settlements'
import { trackExtrinsics } from './track-extrinsics'
import { type LeaderMemory, viewOf } from './view'

const RETRY_MS = { local: 1_000, public: 5_000 }
/** A call that failed in a block has cost fees, so its retries back off exponentially, up to this delay. */
const MAX_BACKOFF_MS = 3_600_000
const COSTLY_FAULTS = new Set(['extrinsic_failed', 'chain_not_writable'])
/** A cancellation that its opener did not sign is retried after this long. */
const WITHDRAW_RETRY_MS = 60_000

/** Does a chain’s pending work once, as its leader. Returns false if there was none, in which case no request was sent. */
export async function pollChain(deps: RuntimeDeps, chain: SubstrateChain, memory: LeaderMemory, loop?: AbortSignal): Promise<boolean> {
  const { store, clock } = deps
  const { id, local } = chain.settings
  const [accounts, proposals, extrinsics] = await Promise.all([
    store.busySubstrateAccounts(id),
    store.activeProposals(id),
    store.openExtrinsics(id),
  ])
  if (accounts.length + proposals.length + extrinsics.length === 0) {
    // A run can still be queued for an account that has been closed.
    await abandonExpired(deps, id)
    return false
  }
  const settlements = await store.openSettlements(id)
  const waitingOf = ({ pure }: SubstrateAccountRecord) => settlements.filter(({ account }) => account === pure?.address)
  const isDue = (key: string) => (memory.backoff.get(key)?.untilMs ?? 0) <= clock.nowMs()

  async function fail(account: SubstrateAccountRecord, error: unknown) {
    const retry = !COSTLY_FAULTS.has(Fault.from(error).code)
    const failures = (memory.backoff.get(account.deploymentId)?.failures ?? 0) + (retry ? 0 : 1)
    const delayMs = backoffDelayMs(retry ? 0 : failures, RETRY_MS[local ? 'local' : 'public'], MAX_BACKOFF_MS)
    memory.backoff.set(account.deploymentId, { untilMs: clock.nowMs() + delayMs, failures })
    await storeAccountProblem(deps, account, waitingOf(account), describe(deps, account, error))
  }

  try {
    const view = await viewOf(deps, chain, memory)
    await trackExtrinsics(view, extrinsics, loop)
    const due = accounts.filter(({ deploymentId }) => isDue(deploymentId))
    await mapConcurrent(
      due,
      async (account) => {
        const open = proposals.find(({ deploymentId, status }) => deploymentId === account.deploymentId && status === 'open')
        try {
          await advanceAccount(view, account, open, waitingOf(account))
          if (account.problem !== null) await storeAccountProblem(deps, account, [], null)
        } catch (error) {
          await fail(account, error)
        }
      },
      loop,
    )
    const withdrawing = proposals.filter(({ id, status }) => status === 'withdrawing' && isDue(id))
    await mapConcurrent(
      withdrawing,
      (proposal) =>
        withdrawProposal(view, proposal).catch((error: unknown) => {
          if (!memory.backoff.has(proposal.id)) deps.log(`Cancelling a multisig call: ${Fault.from(error).message}`, logContextOf(proposal))
          memory.backoff.set(proposal.id, { untilMs: clock.nowMs() + WITHDRAW_RETRY_MS, failures: 0 })
        }),
      loop,
    )
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    for (const account of accounts) await storeAccountProblem(deps, account, waitingOf(account), describe(deps, account, error))
    await abandonExpired(deps, id)
    throw error
  }
  await abandonExpired(deps, id)
  return true
}

/**
 * Ends the runs whose reports have expired while their account was busy or blocked. A run that may have been delivered, by an approval or
 * before a restore, waits until the chain confirms its outcome.
 */
async function abandonExpired(deps: RuntimeDeps, chain: string) {
  const { store, clock } = deps
  const expired = (await store.openSettlements(chain)).filter(
    ({ validUntilMs, report }) => clock.nowMs() > validUntilMs && !deps.gaps?.some(({ toMs }) => report.observedAt <= toMs),
  )
  if (expired.length === 0) return
  const proposals = await store.activeProposals(chain)
  for (const run of new Set(expired.map((row) => row.run))) {
    const own = proposals.filter((proposal) => proposal.run === run)
    const sent = (await Promise.all(own.map(({ id }) => store.proposalExtrinsics(id)))).flat()
    const rows = expired.filter((row) => row.run === run)
    const hasEndedProposal = own.length === 0 && rows.some(({ status }) => status !== 'signed')
    if (hasEndedProposal || sent.some(({ purpose }) => purpose === 'approve')) continue
    for (const proposal of own) await store.updateProposal(proposal, 'withdrawing', 0n, clock.nowMs())
    await abandon(deps, rows)
  }
}

const logContextOf = ({ chain, deploymentId }: Pick<ProposalRecord, 'chain' | 'deploymentId'>) => ({ chain, deployment: deploymentId })

function describe(deps: RuntimeDeps, account: SubstrateAccountRecord, error: unknown): string {
  const { message, remedy } = Fault.from(error)
  if (error instanceof Fault) return joinSentences([message, remedy])
  deps.log(`Writing to a Substrate chain failed: ${message}`, logContextOf(account))
  return 'An internal error occurred. It will be retried. The engine’s log has the details.'
}

/** Stores why an account cannot go on, and gives its waiting runs that reason. */
async function storeAccountProblem(
  deps: RuntimeDeps,
  key: SubstrateAccountRecord,
  waiting: readonly SettlementRecord[],
  problem: string | null,
) {
  const account = await deps.store.substrateAccount(key)
  if (account && account.problem !== problem) await deps.store.saveSubstrateAccount({ ...account, problem })
  const runs = new Set<Hex>(waiting.map(({ run }) => run))
  for (const run of runs)
    await advanceRun(deps, { run, from: ['settling'], waitsFor: problem === null ? null : 'relayer', reason: problem ?? '' })
}
