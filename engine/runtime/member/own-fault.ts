import { assignFaults, DEFAULT_LAG_MS, type FaultProfile, fractionOf } from '../../network/faults'
import { faultAt, type WorkerFaults } from '../../network/worker-faults'
import { hashOf } from '../../observe/witness'
import type { MemberTask, Signer } from '../../world'
import { createLruCachePerWorld } from '../async/lru-cache'
import { openWorkerFaults } from '../network/worker-faults-text'
import type { MemberWorld } from './world'

/** The fault of this member in this run; nobody but its own code asks. */
export function faultOf(task: MemberTask, world: MemberWorld): FaultProfile | undefined {
  const { run, prepared, worker } = task
  const members = prepared.committee.members.map(({ address }) => address)
  return assignFaults(members, world.faults, run.id, world.lagMs).get(worker.address) ?? chosenFault(task, world)
}

const opened = createLruCachePerWorld<{ faults: WorkerFaults | null }>(10)
const drawn = createLruCachePerWorld<number>(30_000)
const newest = new WeakMap<object, number>()

/** What the operator’s setting means for this worker. Where a run writes to a public chain it means nothing: a wrong value would stay there. */
function chosenFault({ run, deployment, prepared, worker, faults: shown }: MemberTask, world: MemberWorld): FaultProfile | undefined {
  const faults = world.workerFaults ?? (shown && newestOf(shown, world))
  if (!faults || run.dueMs < faults.sinceMs || (faults.owner !== null && faults.owner !== deployment.owner)) return undefined
  const targets = Object.values(prepared.targets).flat()
  if (!targets.every(({ chain }) => world.chains.get(chain)?.settings.local)) return undefined
  const kind = faultAt(
    faults.parts,
    drawn(world).once(`${worker.index}/${faults.seed}`, () => drawFault(world.vault.worker(worker.index), faults.seed)),
  )
  if (!kind) return undefined
  // Colluders tell one lie.
  const seed = kind === 'collude' ? `${faults.seed}/${run.id}` : `${faults.seed}/${run.id}/${worker.address}`
  return { kind, seed, lagMs: world.lagMs ?? DEFAULT_LAG_MS }
}

/** The number by which a worker finds out whether it is meant. It follows from a signature, so that nobody else can tell. */
export const drawFault = ({ sign }: Pick<Signer, 'sign'>, seed: string): number => fractionOf(sign(hashOf('phat.fault-choice/1', seed)))

/** A worker takes only what this installation wrote, and nothing older than it was shown before. */
function newestOf(shown: NonNullable<MemberTask['faults']>, world: MemberWorld): WorkerFaults | null {
  const { faults } = opened(world).once(`${shown.code}/${shown.text}`, () => ({ faults: openWorkerFaults(shown, world.vault.secrets) }))
  if (!faults || faults.sinceMs < (newest.get(world) ?? 0)) return null
  newest.set(world, faults.sinceMs)
  return faults
}
