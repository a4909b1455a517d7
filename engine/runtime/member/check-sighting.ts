import { Fault, readSighting } from '../../../bricks/kit'
import { readerOf } from '../../chain-watch/reader'
import { type Doubt, refetch } from '../../chain-watch/refetch'
import { nameOf, type PlannedWatch, SLACK_MS, sightingKey } from '../../chain-watch/sighting'
import { MAX_ACT_LIFE_MS } from '../../deploy/verify-act'
import { chainOver } from '../../observe/chain-reads'
import { runIdOf } from '../../observe/witness'
import type { MemberTask } from '../../world'
import { refuse } from './refuse'
import type { MemberWorld } from './world'

/** By how much a block’s time may lie before the moment at which it was made, ms. */
const SKEW_MS = 60_000
/** How nodes say that they have let go of a state, which no waiting brings back. */
const STATE_GONE = /missing trie node|historical state|pruned|state.* not available|archive/i

/** A worker looks up for itself what is said to have woken a run. @throws {Fault} `task_refused`, `block_replaced`, `chain_behind`, `not_on_chain`. */
export async function checkSighting(task: MemberTask, watch: PlannedWatch, world: MemberWorld): Promise<void> {
  const { run, signedAct } = task
  const { act } = task.newestAct
  const sighting = readSighting(watch.kind, run.input)
  const { number, timeMs } = sighting.block
  // A value stands until it changes, and a later version goes on where the last one stood.
  if (act.action !== 'upgrade' && watch.kind !== 'state' && timeMs < act.expiryMs - MAX_ACT_LIFE_MS - SKEW_MS)
    throw refuse(`Block ${number} is older than the owner’s signature.`)
  // The run’s time picks its committee. The clock of a chain for trials may be ahead.
  if (run.dueMs < Math.min(timeMs, world.clock.nowMs() - SLACK_MS) - SKEW_MS)
    throw refuse(`The run was due before block ${number} was made.`)
  const doubt = await refetch(readerOf(chainOver(world.http), watch.chain), watch, sighting).catch((error: unknown): Doubt => {
    const { code, message } = Fault.from(error)
    return { kind: code === 'rpc_error' && STATE_GONE.test(message) ? 'absent' : 'early', reason: message }
  })
  if (doubt) throw faults[doubt.kind](doubt.reason)
  // Else a coordinator could call one run after the other, until it likes what members saw.
  await bindTo(task, `${sightingKey(watch, sighting)}/${signedAct.act.nonce}`, 'looked', world)
}

const faults: Record<Doubt['kind'], (reason: string) => Fault> = {
  early: (reason) => new Fault('chain_behind', reason, { remedy: 'Nothing: the run waits until workers can see its block.', retry: true }),
  absent: (reason) =>
    new Fault('not_on_chain', reason, { remedy: 'Look at the block in an explorer, and compare the nodes.', retry: true }),
  replaced: (reason) => new Fault('block_replaced', reason, { remedy: 'Nothing: what stands in the new blocks gets a run of its own.' }),
  untrue: refuse,
}

/** A worker signs for one run of an event, in however many blocks it is shown it. @throws {Fault} `task_refused`. */
export const bindSighting = (task: MemberTask, watch: PlannedWatch, world: MemberWorld): Promise<void> =>
  bindTo(task, nameOf(watch, readSighting(watch.kind, task.run.input)), 'signed', world)

async function bindTo({ run, deployment, worker }: MemberTask, name: string, did: string, { journal, clock }: MemberWorld) {
  const { bound } = await journal.sign(runIdOf(deployment.id, name), worker.address, run.id, [], clock.nowMs())
  if (bound !== run.id) throw refuse(`This worker has ${did} for the same in run ${bound}.`)
}
