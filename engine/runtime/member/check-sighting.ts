import { type Hex, zeroHash } from 'viem'
import { type EventWatch, Fault, readSighting, type SightedLog } from '../../../bricks/kit'
import type { MemberTask } from '../../interfaces'
import { ARCHIVE_REMEDY, MAX_EVENT_RETRY_AGE_MS, retriesEvent } from '../../protocol/chain-watch/event-retry'
import { HistoryPruned } from '../../protocol/chain-watch/pruned-history'
import { readerOf } from '../../protocol/chain-watch/reader'
import { refetch, type SightingMismatch } from '../../protocol/chain-watch/refetch'
import { digestOf, nameInSource, nameOf, type PlannedWatch, SLACK_MS, sightingKey } from '../../protocol/chain-watch/sighting'
import { maxLifeMs } from '../../protocol/deploy/verify-act'
import { chainOverHttp } from '../../protocol/observe/chain-reads'
import { runIdOf } from '../../protocol/observe/witness'
import type { MemberDeps } from './deps'
import { refuse } from './refuse'

/** How far a block’s timestamp may precede the moment at which the block was actually mined. */
const SKEW_MS = 60_000

/**
 * Verifies the sighting that triggered a run by fetching it from the chain independently.
 * @throws {Fault} `task_refused`, `block_replaced`, `chain_behind`, `not_on_chain`, `event_pruned`.
 */
export async function checkSighting(task: MemberTask, watch: PlannedWatch, deps: MemberDeps): Promise<void> {
  const { run, signedAct } = task
  // A transfer, and a resume that catches up, reach back to the signature of the terms. `refetch` still applies the backfill window.
  const since = 'catchUp' in task.newestAct.act || task.newestAct.act.action === 'transfer' ? signedAct : task.newestAct
  const { act } = since
  const sighting = readSighting(watch.kind, run.input)
  const { number, timeMs } = sighting.block
  // The owner’s retry names this very event, so it may be older than a resume, and than the backfill window.
  const retry = run.act && retriesEvent(run.act.act) ? run.act.act : undefined
  // The block may not predate the owner’s signature, with two exceptions: a threshold’s value persists from earlier blocks, and an upgraded
  // version continues from the previous version’s cursor.
  if (!retry && act.action !== 'upgrade' && watch.kind !== 'state' && timeMs < act.expiryMs - maxLifeMs(since) - SKEW_MS)
    throw refuse(`Block ${number} is older than the owner’s signature.`)
  // Reject a backdated due time: it determines the epoch, so a coordinator could use it to choose the committee. The block’s time is capped
  // by the local clock, because a development chain’s clock may be ahead.
  if (run.dueMs < Math.min(timeMs, deps.clock.nowMs() - SLACK_MS) - SKEW_MS)
    throw refuse(`The run was due before block ${number} was made.`)
  const reader = readerOf(chainOverHttp(deps.sightingHttp ?? deps.http), watch.chain)
  const accepted = retry ? { ...watch, backfillMs: MAX_EVENT_RETRY_AGE_MS } : watch
  const discrepancy = await refetch(reader, accepted, sighting, task.eventProof).catch((error: unknown): SightingMismatch => {
    // Waiting for the node to catch up does not help if it has pruned the block.
    if (error instanceof HistoryPruned) throw new Fault('event_pruned', error.message, { remedy: ARCHIVE_REMEDY })
    return { kind: 'early', reason: Fault.from(error).message }
  })
  if (discrepancy) throw faults[discrepancy.kind](discrepancy.reason)
  // Allow one run per sighting and act. Otherwise a coordinator could start run after run until it prefers the members’ observations.
  await bindToRun(task, `${sightingKey(watch, sighting)}/${(retry ?? signedAct.act).nonce}`, 'observed', deps)
}

const faults: Record<SightingMismatch['kind'], (reason: string) => Fault> = {
  early: (reason) =>
    new Fault('chain_behind', reason, { remedy: 'No action is needed: the run waits until workers can see its block.', retry: true }),
  absent: (reason) =>
    new Fault('not_on_chain', reason, { remedy: 'Check the block in an explorer, and compare the RPC nodes.', retry: true }),
  replaced: (reason) =>
    new Fault('block_replaced', reason, { remedy: 'No action is needed: events in the new blocks start their own runs.' }),
  untrue: refuse,
}

/** Binds a worker to attesting only one run per event, even if a reorg moves the event to another block. @throws {Fault} `task_refused`. */
export async function bindSighting(task: MemberTask, watch: PlannedWatch, deps: MemberDeps): Promise<void> {
  const { run, deployment, prepared } = task
  const sighting = readSighting(watch.kind, run.input)
  const [name, ownName] = [nameOf(watch, sighting), nameInSource(watch, sighting)]
  await bindToRun(task, ownName, 'signed', deps)
  if (name !== ownName && watch.kind === 'event' && sighting.kind === 'event') await bindFirstSource(task, name, watch, sighting.log, deps)
  if ('node' in deps || !retriesEvent(run.act?.act)) return
  // A retry on a later day has other simulated workers, which their own bindings would not stop.
  const members = prepared.committee.members.map(({ address }) => address)
  for (const one of new Set([name, ownName]))
    if (await deps.journal.isSignedByOthers(runIdOf(deployment.id, one), members))
      throw refuse('Another committee has already signed the same event.')
}

/**
 * Binds the name that an event has in the first source, which outlasts a change of that source’s filter. If an upgrade puts another source
 * first, two events of one transaction share that name. A watch of several sources therefore also records which event has taken it.
 */
async function bindFirstSource(task: MemberTask, name: string, watch: EventWatch, log: SightedLog, deps: MemberDeps) {
  const eventName = `${name}/${digestOf([log.address ?? watch.address, log.topics])}`
  const event = runIdOf(task.deployment.id, eventName)
  const run = await bindOnce(task, name, task.run.id, deps)
  if (run === task.run.id) return void (watch.more && (await bindOnce(task, `${name}/event`, event, deps)))
  // Without that record, the other run may have had this very event.
  const taken = await bindOnce(task, `${name}/event`, zeroHash, deps)
  if (taken === zeroHash || taken === event) throw repeatRefusal('signed', run)
  await bindToRun(task, eventName, 'signed', deps)
}

async function bindToRun(task: MemberTask, name: string, verb: string, deps: MemberDeps) {
  const run = await bindOnce(task, name, task.run.id, deps)
  if (run !== task.run.id) throw repeatRefusal(verb, run)
}

/** Stores a value under a name in the worker’s journal unless the name has one, and returns the stored value. */
const bindOnce = async ({ deployment, worker }: MemberTask, name: string, value: Hex, { journal, clock }: MemberDeps): Promise<Hex> =>
  (await journal.sign(runIdOf(deployment.id, name), worker.address, value, [], clock.nowMs())).bound

const repeatRefusal = (verb: string, run: Hex): Fault => refuse(`This worker has already ${verb} the same event in run ${run}.`)
