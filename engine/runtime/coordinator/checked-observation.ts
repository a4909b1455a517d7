import type { Hex } from 'viem'
import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import { exchangeSchema, observationSchema } from '../../observe/observation'
import { isStorable } from '../../observe/storable'
import { exchangesHash, observationHash } from '../../observe/witness'
import { eventDataSchemas, type NewRunEvent } from '../../record/events'
import type { MemberObservation, RunRecord } from '../../world'
import type { basisOf } from '../runs/basis'
import type { RuntimeWorld } from '../world'
import type { Answered, MemberRefusal } from './ask-members'

/** What a member says, believed as far as it fits the run and its own signature. @throws {Fault} `observation_unfit`. */
export function checkedObservation(
  { tookMs, trace, ...said }: MemberObservation,
  worker: Hex,
  run: Pick<RunRecord, 'id'>,
  basis: ReturnType<typeof basisOf>,
  world: Pick<RuntimeWorld, 'recover'>,
): MemberObservation {
  const parsed = saidSchema.safeParse(said)
  const [issue] = parsed.error?.issues ?? []
  if (!parsed.success) throw unfit(`is malformed at ${issue?.path.join('.')}: ${issue?.message}`)
  const { body, signature, exchanges } = parsed.data
  if (body.worker !== worker) throw unfit(`names another worker, ${body.worker}.`)
  if (body.run !== run.id) throw unfit('is of another run.')
  const hash = observationHash(body)
  if (world.recover(hash, signature) !== worker) throw unfit('does not carry its signature.')
  if (body.exchangesHash !== exchangesHash(exchanges)) throw unfit('does not commit to the exchanges that came with it.')
  if (body.inputHash !== basis.inputHash) throw unfit('began from another input.')
  if (body.stateHash !== basis.stateHash) throw unfit('began from another state.')
  if (!isStorable([body, exchanges, trace])) throw unfit('holds characters that no text has.')
  return { body, signature, exchanges, hash, worker, trace, tookMs }
}

const saidSchema = z.object({ ...observationSchema.shape, exchanges: z.array(exchangeSchema) })

const unfit = (why: string): Fault => new Fault('observation_unfit', `Its observation ${why}`, { remedy: 'Nothing: it does not count.' })

/** That a member’s observation came. */
export function receivedEvent({ answer: { body, hash, worker, trace, tookMs }, atMs }: Answered<MemberObservation>): NewRunEvent {
  const faults = Object.entries(trace).flatMap(([step, { fault }]) => (fault ? [[step, fault.message] as const] : []))
  const data = eventDataSchemas['observation.received'].parse({
    worker,
    observedAtMs: body.observedAtMs,
    tookMs,
    hash,
    values: body.values,
    ...(faults.length > 0 ? { faults: Object.fromEntries(faults) } : {}),
  })
  return { type: 'observation.received', data, atMs }
}

/** Why a member’s answer does not count. Silence says nothing. */
export const rejectedEvent = ({ worker, fault, atMs }: MemberRefusal): NewRunEvent[] =>
  fault.code === 'worker_silent' ? [] : [{ type: 'observation.rejected', data: { worker: worker.address, reason: fault.message }, atMs }]
