import { Fault } from '../../../bricks/kit'
import { readCallPayload } from '../../../bricks/kit/substrate/call-payload'
import { feedUnsupportedFault } from '../../protocol/polkadot/dialect'
import { parseReceiver } from '../../protocol/polkadot/feed-value'
import { expiresOnTime } from '../../protocol/polkadot/late-calls'
import { NO_COLLECTION } from '../../protocol/polkadot/proxy-record'
import type { FailedDelivery } from '../../protocol/record/failed-deliveries'
import type { RuntimeDeps } from '../deps'
import { findFirstDelivery } from '../relayer/lost-deliveries'
import { unrecordedSinceMs } from '../relayer/written-before-restore'
import { advanceRun } from '../runs/advance'
import { deliveryOf } from '../runs/delivered'
import { joinSentences } from '../runs/finish'
import type { PreparedRun } from '../runs/load'
import { confirmDelivery, needsComparison } from '../runs/results/confirm-delivery'
import type { SlotResult } from '../runs/results/slot-results'
import { targetReaderOf } from '../runs/target-reader'
import { unknownChainFault } from '../runs/targets'
import { isComparableCall } from '../substrate/comparable-call'
import { watchSubstrateChains } from '../substrate/watch-substrate-chains'
import type { Destination } from './destination'

const RETRY_MS = 10_000

const waitFor = ({ message, remedy }: Fault) => ({
  hasProgressed: false,
  failures: [{ reason: joinSentences([message, remedy]), waitMs: RETRY_MS }],
})

/**
 * Substrate chains: a committee’s multisig account acts for the deployment’s account. Runs only queue their reports here. One engine at a time
 * sends a chain’s extrinsics (`substrate/`), because members’ nonces are shared by deployments.
 */
export const substrateDestination: Destination = {
  async open(deps, { deployment, terms }, chain) {
    const settings = deps.substrateChains.get(chain)?.settings
    if (!settings?.isWritable) throw unknownChainFault(chain)
    const account = await deps.store.substrateAccount({ chain, deploymentId: deployment.id })
    const hasFeed = Object.values(terms.targets).some((list) => list.some((one) => one.chain === chain && one.contract === 'feed'))
    if (hasFeed && account?.collection === NO_COLLECTION) throw feedUnsupportedFault(settings.name)
    if (account?.status === 'open' && account.pure && account.collection !== null)
      return { account: { ...account.pure, collection: account.collection } }
    throw new Fault('account_opening', `The deployment’s account on ${settings.name} is not open yet.`, {
      remedy: account?.problem ?? 'No action is needed: opening takes three finalized steps.',
      retry: true,
    })
  },

  async deliver(deps, loaded, slots) {
    const missing = slots.find(({ report }) => !deps.substrateChains.has(report.chain))
    if (missing) return waitFor(unknownChainFault(missing.report.chain))
    const events = await listUnsentEvents(deps, loaded, slots).catch((error: unknown) => Fault.from(error))
    if (events instanceof Fault) return waitFor(events)
    if (events.length > 0) await advanceRun(deps, { run: loaded.run.id, from: ['settling'], events })
    const reports = slots.map(({ report }) => report).filter(({ slot }) => !events.some(({ data }) => data.slot === slot))
    await deps.store.queueSettlements(
      reports.map((report) => ({ ...report, run: loaded.run.id })),
      deps.clock.nowMs(),
    )
    return { hasProgressed: true, failures: [] }
  },

  async findDelivery(deps, loaded, { report, settlement }) {
    const { run } = loaded
    // The chain only records that a run’s batch was executed. A call on behalf of another account can fail within such a batch.
    if (settlement?.status === 'final' || readCallPayload(report.payload)?.onBehalfOf) return null
    const runRef = { deployment: run.deploymentId, run: run.id }
    if (await targetReaderOf(deps, report.chain)?.searchDelivery(runRef, deliveryOf(report, run.prepared))) {
      // The engine’s own batch leaves out a call that it has refused.
      const isLeftOut = !settlement && (await deps.store.settlements(run.id)).some(({ chain }) => chain === report.chain)
      if (isLeftOut) return null
      return needsComparison(loaded, report) ? confirmDelivery(deps, loaded, report) : { hash: '' }
    }
    return null
  },

  async confirmExpiry(deps, run, delivery) {
    const chain = deps.substrateChains.get(delivery.chain)
    if (!chain || !(await targetReaderOf(deps, delivery.chain)?.hasExpired(delivery))) return false
    // Approvals never expire, so unless the call does, one member can complete it until its cancellation is final.
    if (!(await deps.store.activeProposals(delivery.chain)).some((proposal) => proposal.run === run)) return true
    return expiresOnTime(chain, parseReceiver(delivery.receiver).collection, (await chain.final()).hash)
  },

  watch: watchSubstrateChains,
}

async function listUnsentEvents(deps: RuntimeDeps, loaded: PreparedRun, slots: readonly SlotResult[]) {
  const first = slots[0] ? await findFirstDelivery(deps, loaded, slots[0].report) : null
  const wasDelivered = first !== null
  async function eventOf(slot: SlotResult) {
    const found = wasDelivered && isComparableCall(slot.report.payload) ? await confirmDelivery(deps, loaded, slot.report) : undefined
    return unsentEventOf(deps, loaded, slot, { wasDelivered, failure: found?.failure })
  }
  return (await Promise.all(slots.map(eventOf))).flatMap((event) => event ?? [])
}

/**
 * Returns the event of a report that must not be sent. `wasDelivered` says whether the chain delivered its run before a restore, and
 * `failure` why that delivery does not count as this report’s.
 */
export function unsentEventOf(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  result: SlotResult,
  { wasDelivered, failure }: { wasDelivered: boolean; failure: FailedDelivery | undefined },
) {
  const { slot, chain, receiver, payload } = result.report
  if (failure) return { type: 'settlement.failed', data: failure } as const
  if (wasDelivered && !readCallPayload(payload)?.onBehalfOf)
    return { type: 'settlement.skipped', data: { slot, chain, receiver, hash: '', isRelayed: true } } as const
  const data = refusalOf(deps, loaded, result, wasDelivered)
  return data && ({ type: 'settlement.failed', data } as const)
}

/** Returns the failure of a call that might be made twice if it were sent. */
function refusalOf(
  { gaps }: RuntimeDeps,
  { run }: PreparedRun,
  { report, settlement }: SlotResult,
  wasDelivered: boolean,
): FailedDelivery | undefined {
  const { slot, chain, receiver } = report
  const failure = { slot, chain, receiver, sent: false, code: 'call_not_repeated' }
  if (wasDelivered || settlement?.status === 'final')
    return { ...failure, message: 'The chain has already carried this run, and carries a run only once.', remedy: 'Start a new run.' }
  if (parseReceiver(receiver).key || unrecordedSinceMs(run, gaps) === null) return undefined
  return {
    ...failure,
    message: 'The call was not sent, because its trigger is older than the last restore, and the call may have been made before that.',
    remedy: 'Look the deployment’s account up in a block explorer. If the call is missing, make it with a new run.',
  }
}
