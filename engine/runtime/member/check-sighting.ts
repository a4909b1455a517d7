import { Fault, readSighting } from '../../../bricks/kit'
import { MAX_ACT_LIFE_MS } from '../../deploy/verify-act'
import { readerOf } from '../../sight/reader'
import { type Doubt, refetch } from '../../sight/refetch'
import { nameOf, type PlannedWatch } from '../../sight/sighting'
import { chainOver } from '../../witness/chain-reads'
import { runIdOf } from '../../witness/witness'
import type { MemberTask } from '../../world'
import { refuse } from './refuse'
import type { MemberWorld } from './world'

/** By how much a block’s time may lie before the moment at which it was made, ms. */
const SKEW_MS = 60_000

/** A worker looks up for itself what is said to have woken a run. @throws {Fault} `task_refused`, `block_replaced`, `chain_behind`, `not_on_chain`. */
export async function checkSighting({ run, signedAct: { act } }: MemberTask, watch: PlannedWatch, { http }: MemberWorld): Promise<void> {
  const sighting = readSighting(watch.kind, run.input)
  // A value stands until it changes, and a later version goes on where the last one stood.
  if (act.action === 'deploy' && watch.kind !== 'state' && sighting.block.timeMs < act.expiryMs - MAX_ACT_LIFE_MS - SKEW_MS)
    throw refuse(`Block ${sighting.block.number} is older than the owner’s signature.`)
  const doubt = await refetch(readerOf(chainOver(http), watch.chain), watch, sighting).catch((error: unknown): Doubt => {
    const { code, message } = Fault.from(error)
    // A state that a node has let go of does not come back.
    return { kind: code === 'rpc_error' && watch.kind === 'state' ? 'absent' : 'early', reason: message }
  })
  if (doubt) throw faults[doubt.kind](doubt.reason)
}

const faults: Record<Doubt['kind'], (reason: string) => Fault> = {
  early: (reason) => new Fault('chain_behind', reason, { remedy: 'Nothing: the run waits until workers can see its block.', retry: true }),
  absent: (reason) =>
    new Fault('not_on_chain', reason, { remedy: 'Look at the block in an explorer, and compare the nodes.', retry: true }),
  replaced: (reason) => new Fault('block_replaced', reason, { remedy: 'Nothing: what stands in the new blocks gets a run of its own.' }),
  untrue: refuse,
}

/** A worker signs for one run of an event, in however many blocks it is shown it. @throws {Fault} `task_refused`. */
export async function bindSighting(
  { run, deployment, worker }: MemberTask,
  watch: PlannedWatch,
  { journal, clock }: MemberWorld,
): Promise<void> {
  const event = runIdOf(deployment.id, nameOf(watch, readSighting(watch.kind, run.input)))
  const { bound } = await journal.sign(event, worker.address, run.id, [], clock.nowMs())
  if (bound !== run.id) throw refuse(`This worker has signed for the same in run ${bound}, when it stood in another block.`)
}
