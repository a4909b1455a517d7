import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { WorkerCard } from '../../committee/committee'
import type { NewRunEvent } from '../../record/events'
import type { EffectChange, EffectRecord, RunChange, RunStatus } from '../../world'
import { advance } from '../runs/advance'
import { crashAfter } from '../runs/crash-point'
import { finish } from '../runs/finish'
import type { PreparedRun } from '../runs/load'
import { agreementOf } from '../runs/outcome'
import type { RuntimeWorld } from '../world'
import { memberTask } from './member-task'

/** Where a run stands that members have signed for. */
export const attested: readonly RunStatus[] = ['settling', 'settled', 'partly_settled', 'skipped', 'failed']
const longestDelayMs = 60_000
/** How many attempts may fail for reasons that pass before an effect is given up. */
const maxTries = 8

/** Rows of a run’s effects, for the transaction that makes them due. */
export const effectsOf = (steps: readonly string[]): Pick<RunChange, 'effects'> =>
  steps.length === 0 ? {} : { effects: steps.map((step): EffectChange => ({ step, status: 'pending' })) }

/** Whose turn it is: first the member that the run’s id elects, then the next in order of address, around the committee. */
export function memberFor(run: Hex, members: readonly WorkerCard[], tries: number): WorkerCard | undefined {
  const first = Number(BigInt(run) % BigInt(members.length))
  return members[(first + tries) % members.length]
}

/** Step 7: performs the effects of a run whose time has come. Returns when the next one is to be tried again, Unix ms; null when none is. */
export async function performEffects(world: RuntimeWorld, loaded: PreparedRun): Promise<number | null> {
  const { id } = loaded.run
  const rows = await world.store.effects(id)
  if (rows.length === 0) return null
  const atMs = world.clock.nowMs()
  const pending = rows.filter(({ status }) => status === 'pending')
  const times = await Promise.all(
    pending.map(async (row) => {
      const leftMs = row.tries === 0 ? 0 : row.updatedMs + delayMs(world, row.tries) - atMs
      // More than the longest delay is left only where the clock was set back.
      return leftMs > 0 && leftMs <= longestDelayMs ? atMs + leftMs : perform(world, loaded, row)
    }),
  )
  await finish(world, id)
  const left = times.filter((time) => time !== null)
  return left.length > 0 ? Math.min(...left) : null
}

const delayMs = ({ timeouts }: RuntimeWorld, tries: number): number => Math.min(timeouts.effectMs * 2 ** (tries - 1), longestDelayMs)

/**
 * Has one member perform an effect, and writes down what came of it. Between the two a crash may fall; then it is performed again, by the same
 * member with the same key. Returns when it is to be tried again; null when it is done or given up.
 */
async function perform(world: RuntimeWorld, loaded: PreparedRun, { step, tries }: EffectRecord): Promise<number | null> {
  const { id, prepared } = loaded.run
  const worker = memberFor(id, prepared.committee.members, tries)
  if (!worker) return null
  try {
    const [agreement, attestations, task] = await Promise.all([
      agreementOf(world, id),
      world.store.attestations(id),
      memberTask(world, loaded),
    ])
    const detail = await world.workers.perform({ ...task, worker }, { step, agreement, attestations })
    crashAfter('effect.performed')
    await write(world, id, { step, status: 'done', tries, worker: worker.address, detail }, [
      { type: 'effect.done', data: { node: step, worker: worker.address, line: detail } },
    ])
    return null
  } catch (error) {
    return putOff(world, loaded, { step, tries: tries + 1, worker: worker.address }, Fault.from(error))
  }
}

/** The next member tries, or the effect is given up: at once when more than f members say that trying again is no use, else after several tries. */
async function putOff(
  world: RuntimeWorld,
  { run }: PreparedRun,
  failure: { step: string; tries: number; worker: Hex },
  { code, message, remedy, retry }: Fault,
): Promise<number | null> {
  const { step, tries, worker } = failure
  if (tries >= maxTries || (!retry && code !== 'worker_silent' && tries > run.prepared.committee.f)) {
    await write(world, run.id, { ...failure, status: 'failed', detail: message }, [
      { type: 'effect.failed', data: { node: step, worker, code, message, remedy, tries } },
    ])
    return null
  }
  await write(world, run.id, { ...failure, status: 'pending', detail: message })
  return world.clock.nowMs() + delayMs(world, tries)
}

const write = (world: RuntimeWorld, run: Hex, change: EffectChange, events: NewRunEvent[] = []): Promise<boolean> =>
  advance(world, { run, from: attested, effects: [change], events })
