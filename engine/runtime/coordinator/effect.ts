import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { WorkerCard } from '../../committee/committee'
import type { NewRunEvent } from '../../record/events'
import type { EffectChange, EffectRecord, RunChange, RunStatus } from '../../world'
import { advanceRun } from '../runs/advance'
import { crashAfter } from '../runs/crash-point'
import { finishIfSettled } from '../runs/finish'
import type { PreparedRun } from '../runs/load'
import { agreementOf } from '../runs/outcome'
import type { RuntimeWorld } from '../world'
import { memberTask } from './member-task'

/** The statuses that a run can have after a quorum has attested it. */
export const ATTESTED_STATUSES: readonly RunStatus[] = ['settling', 'settled', 'partly_settled', 'skipped', 'failed']
const MAX_BACKOFF_MS = 60_000
/** The number of attempts after which an effect that keeps failing with transient errors is abandoned. */
const MAX_ATTEMPTS = 8

/** Builds the pending effect rows of a run, to be stored in the transaction that makes them due. */
export const effectsOf = (steps: readonly string[]): Pick<RunChange, 'effects'> =>
  steps.length === 0 ? {} : { effects: steps.map((step): EffectChange => ({ step, status: 'pending' })) }

/** Selects the member that performs an effect: the run id picks the first, and each retry moves on round-robin in address order. */
export function memberFor(run: Hex, members: readonly WorkerCard[], tries: number): WorkerCard | undefined {
  const first = Number(BigInt(run) % BigInt(members.length))
  return members[(first + tries) % members.length]
}

/** Step 7 of a run: performs its pending effects that are due. Returns the time of the next retry in Unix ms, or null if there is none. */
export async function performEffects(world: RuntimeWorld, loaded: PreparedRun): Promise<number | null> {
  const { id } = loaded.run
  const rows = await world.store.effects(id)
  if (rows.length === 0) return null
  const atMs = world.clock.nowMs()
  const pending = rows.filter(({ status }) => status === 'pending')
  const times = await Promise.all(
    pending.map(async (row) => {
      const leftMs = row.tries === 0 ? 0 : row.updatedMs + backoffMs(world, row.tries) - atMs
      // A remaining delay above `MAX_BACKOFF_MS` can only mean that the clock was set back. In that case, try the effect now.
      return leftMs > 0 && leftMs <= MAX_BACKOFF_MS ? atMs + leftMs : perform(world, loaded, row)
    }),
  )
  await finishIfSettled(world, id)
  const left = times.filter((time) => time !== null)
  return left.length > 0 ? Math.min(...left) : null
}

const backoffMs = ({ timeouts }: RuntimeWorld, tries: number): number => Math.min(timeouts.effectMs * 2 ** (tries - 1), MAX_BACKOFF_MS)

/**
 * Has one member perform an effect, and stores the result. Delivery is at least once: after a crash between the two, the same member
 * repeats the effect with the same idempotency key. Returns the time of the next retry, or null if the effect is done or abandoned.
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
    await saveEffect(world, id, { step, status: 'done', tries, worker: worker.address, detail }, [
      { type: 'effect.done', data: { node: step, worker: worker.address, line: detail } },
    ])
    return null
  } catch (error) {
    return retryOrFail(world, loaded, { step, tries: tries + 1, worker: worker.address }, Fault.from(error))
  }
}

/**
 * Stores a failed attempt and returns the time at which the next member retries. Abandons the effect and returns null after `MAX_ATTEMPTS`,
 * or on a non-retryable fault once more than `f` members have tried.
 */
async function retryOrFail(
  world: RuntimeWorld,
  { run }: PreparedRun,
  failure: { step: string; tries: number; worker: Hex },
  { code, message, remedy, retry }: Fault,
): Promise<number | null> {
  const { step, tries, worker } = failure
  if (tries >= MAX_ATTEMPTS || (!retry && code !== 'worker_silent' && tries > run.prepared.committee.f)) {
    await saveEffect(world, run.id, { ...failure, status: 'failed', detail: message }, [
      { type: 'effect.failed', data: { node: step, worker, code, message, remedy, tries } },
    ])
    return null
  }
  await saveEffect(world, run.id, { ...failure, status: 'pending', detail: message })
  return world.clock.nowMs() + backoffMs(world, tries)
}

const saveEffect = (world: RuntimeWorld, run: Hex, change: EffectChange, events: NewRunEvent[] = []): Promise<boolean> =>
  advanceRun(world, { run, from: ATTESTED_STATUSES, effects: [change], events })
