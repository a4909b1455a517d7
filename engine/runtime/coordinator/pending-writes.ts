import { canonicalJson } from '../../../bricks/kit'
import type { Prepared } from '../../interfaces'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import { withDecimalStrings } from '../../protocol/attest/families'
import { writesOf } from '../../protocol/attest/group-writes'
import type { Committee } from '../../protocol/committee/committee'
import { MAX_PENDING_WRITES, type PendingWrite } from '../../protocol/delivery/pending-writes'
import { RUN_KINDS } from '../../protocol/record/run-status'
import { decodeFeedWrites } from '../../protocol/settle/feed-writes'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { waitAtMost } from '../async/wait-at-most'
import type { RuntimeDeps } from '../deps'
import { deliveryOf } from '../runs/delivered'
import { isDeliveredOnEvm } from '../runs/evm-delivery'
import { isPrepared, type LoadedRun, loadRun, type PreparedRun } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import { loadSlotResults, type SlotResult } from '../runs/results/slot-results'
import { isMined } from '../runs/unblock'
import { findUnwrittenFeeds } from '../tx-monitor/read-group-writes'

/** A mined write still counts as pending for this long, because a member’s RPC node may be behind. */
const MAX_NODE_LAG_MS = 60_000
/** A run waits this long for a chain to show what became of a group’s report. */
const SLOW_CHAIN_MS = 3_000

/**
 * Returns the newest report on its way to each feed that the workflow compares with. A write that has failed or expired is left out, so
 * the run sees what the feed really holds, and writes again.
 */
export async function findPendingWrites(
  deps: RuntimeDeps,
  { run, bundle }: LoadedRun,
  { committee, targets }: Pick<Prepared, 'committee' | 'targets'>,
): Promise<PendingWrite[]> {
  const guarded = bundle.content.plan.steps.flatMap(({ guards = [] }) => guards.flatMap((node) => ownEntryOf(targets, node) ?? []))
  const missing = new Set(guarded.filter(({ feed }) => feed).map(feedIdOf))
  if (missing.size === 0) return []
  const nowMs = Math.max(deps.clock.nowMs(), run.dueMs)
  // A local chain has one node, which shows every write that is final.
  const mayLag = guarded.some(({ chain }) => !deps.chains.get(chain)?.settings.local)
  const found: Promise<PendingWrite[]>[] = []
  for (const id of await deps.store.runsWithRecentWrites(run.deploymentId, nowMs - MAX_NODE_LAG_MS, MAX_PENDING_WRITES, mayLag)) {
    const earlier = await loadRun(deps, id, ['settling', 'settled', 'partly_settled'])
    if (!earlier || !isPrepared(earlier)) continue
    for (const slot of await loadSlotResults(deps, id, (await outcomeOf(deps, earlier)).reports)) {
      if (!isPending(slot, nowMs) || (!RUN_KINDS[run.kind].isQueued && mayBeStuck(slot, earlier.run, run.version, targets))) continue
      const isNewest = writesOf(slot.report).filter((write) => missing.delete(feedIdOf(write))).length > 0
      if (!isNewest) continue
      const write = await withSignatures(deps, slot, committee)
      // Members cannot verify a previous committee’s write, so they read it from the chain once it is mined.
      if (write.signatures.length !== committee.q && isMined(slot)) continue
      found.push(isCutShort(deps, earlier, slot).then((isCut) => (isCut ? [] : [write])))
    }
    if (missing.size === 0) break
  }
  return (await Promise.all(found)).flat().slice(0, MAX_PENDING_WRITES)
}

/** Returns the pending writes that a run has compared its value with: a quorum has signed them, and a step that ran has read their feed. */
export function comparedWritesOf({ run, bundle }: PreparedRun, { traces }: TailResult): PendingWrite[] {
  const { pendingWrites = [], targets, committee } = run.prepared
  if (pendingWrites.length === 0) return []
  const guarded = bundle.content.plan.steps.flatMap(({ id, guards = [] }) => (traces[id]?.state === 'ok' ? guards : []))
  const compared = new Set(guarded.flatMap((node) => ownEntryOf(targets, node) ?? []).map(feedIdOf))
  return pendingWrites.filter(({ chain, payload, report, signatures }) => {
    const writes = decodeFeedWrites({ payload, receiver: report.receiver })
    return signatures.length >= committee.q && writes.some(({ feed }) => compared.has(feedIdOf({ chain, receiver: feed })))
  })
}

/** Says if a run has compared its value with a write that is not mined. Its bricks cannot tell such a write from the chain’s value. */
export async function describeUnminedBaseline(deps: RuntimeDeps, loaded: PreparedRun, tail: TailResult): Promise<string> {
  for (const { chain, report } of comparedWritesOf(loaded, tail)) {
    const earlier = await loadRun(deps, report.run, ['settling'])
    if (!earlier || !isPrepared(earlier)) continue
    const reports = (await outcomeOf(deps, earlier)).reports.filter(({ slot }) => slot === report.slot)
    if ((await loadSlotResults(deps, report.run, reports)).every(isMined)) continue
    const name = (deps.chains.get(chain) ?? deps.substrateChains.get(chain))?.settings.name ?? chain
    return `Compared with the write of run ${earlier.run.number}, which had not reached ${name}.`
  }
  return ''
}

/**
 * Whether someone else has delivered a group’s report without some of its feeds, which pallet-revive allows. Such a delivery has no receipt,
 * so it is only recorded once it is final or the relayer’s own transaction is mined. If the chain does not answer, a later run finds it.
 */
async function isCutShort({ chains, clock }: RuntimeDeps, { run, terms }: PreparedRun, slot: SlotResult): Promise<boolean> {
  const { report } = slot
  const chain = chains.get(report.chain)
  if (!chain || !report.feeds || isMined(slot)) return false
  const read = async () =>
    (await chain.isRevive()) &&
    (await isDeliveredOnEvm(chain, report.report, deliveryOf(report, run.prepared))) &&
    (await findUnwrittenFeeds(chain, terms, report, null)).some(({ failure }) => failure)
  return (await waitAtMost(clock, SLOW_CHAIN_MS, read()).catch(() => false)) === true
}

const feedIdOf = ({ chain, receiver }: { chain: string; receiver: string }): string => `${chain}/${receiver}`

function isPending({ state, settlement, report }: SlotResult, nowMs: number): boolean {
  const isRejected = settlement?.delivered === false || settlement?.unwritten?.some(({ failure }) => failure)
  const validUntilMs = Math.min(
    Number(report.report.validUntil),
    state === 'pending' ? (settlement?.validUntilMs ?? 0) : Number.POSITIVE_INFINITY,
  )
  return (state === 'unsent' || state === 'pending' || settlement?.status === 'final') && !isRejected && nowMs <= validUntilMs
}

/**
 * Whether a new report could get through where this one has not: its transaction was cancelled, or it was signed for another version,
 * signer set or gas reserve. A queued run counts such a report all the same, because no run may follow to correct what it writes.
 */
function mayBeStuck(slot: SlotResult, signer: PreparedRun['run'], version: number, targets: Prepared['targets']): boolean {
  if (signer.version !== version) return !isMined(slot)
  return slot.state === 'unsent' && (slot.settlement !== undefined || canonicalJson(signer.prepared.targets) !== canonicalJson(targets))
}

async function withSignatures(
  { store }: RuntimeDeps,
  { report: slotReport }: SlotResult,
  { members, q }: Committee,
): Promise<PendingWrite> {
  const { chain, anchor, payload, report, digest } = slotReport
  const signatures = (await store.attestations(report.run))
    .filter((one) => one.digest === digest && members.some(({ address }) => address === one.worker))
    .map(({ signature }) => signature)
  return { chain, anchor, payload, report: withDecimalStrings(report), signatures: signatures.slice(0, q) }
}
