import type { Hex } from 'viem'
import { type Delivery, Fault, type Greeting, type Receipt } from '../../../bricks/kit'
import { runIdOf } from '../../observe/witness'
import { type DeliveryGate, deliveryKey } from '../../schedule/due'
import { newRun, skippedRun, underWay } from '../runs/new-run'
import type { KnownDeployment, KnownDeployments } from './known-deployments'
import type { MessageGate } from './message-gate'
import type { RunGate } from './run-gate'
import type { CaseWorld } from './world'

/** A message as it comes in. */
export interface Incoming extends Pick<Delivery, 'headers' | 'query'> {
  /** Its text, or what reads it up to a size: the body of a message that is refused for its number or type is not read. */
  body: string | ((maxBytes: number) => Promise<string>)
}

/** What became of a message that starts a run. */
export interface Delivered {
  run: Hex
  /** The same message came before, and this is the run that it started then. */
  repeated: boolean
  /** Its run ended where it began, as another was under way. */
  skipped: boolean
  /** `answerMs`: how long to wait for the run’s own answer first, where it may give one. */
  receipt: Receipt & { answerMs?: number }
}

/** What a gateway reaches. */
export type GatewayWorld = Pick<CaseWorld, 'store' | 'clock'> & { gate: MessageGate; runs: RunGate; known: KnownDeployments }

/**
 * Takes a message for a deployment and starts its run, once for each message; when this returns, the run is stored. One that only asks whether
 * somebody is there is greeted. Messages beyond the limit are refused from memory. What the gateway finds here, workers check again, as far as
 * they can.
 * @throws {Fault} `deployment_unknown`, `not_running`, `no_hook`, `too_many_messages`, `too_many_runs`, `message_type`, `message_too_large`,
 * `secret_missing`, and the trigger’s own.
 */
export async function deliver(world: GatewayWorld, id: Hex, incoming: Incoming): Promise<Delivered | Greeting> {
  const { store, clock, gate, runs, known } = world
  const { deployment, brick, delivery, exclusive, answerMs, secret } = openHook(await known.find(id), id)
  const sender = { deployment: id, owner: deployment.owner, messagesPerMinute: delivery.perMinute }
  gate.look(sender, clock.nowMs())
  checkType(incoming, delivery)
  const message = await read(incoming, delivery)
  const opened = await secret()
  const atMs = clock.nowMs()
  const greeting = delivery.greet(message, atMs, opened)
  if (greeting) return greeting
  const input = delivery.admit(message, atMs, opened)
  const triggerKey = deliveryKey(brick, delivery.verify(input, atMs))
  const run = runIdOf(id, triggerKey)

  const full = runs.refusal(sender, atMs)
  const start = { deployment: id, version: deployment.version, triggerKey, input, dueMs: atMs, atMs }
  // When no run may start any more, a repeat is still told its own.
  const outcome = full
    ? 'exists'
    : await runs.count(sender, atMs, () => store.startRun(newRun({ ...start, exclusive }), skippedRun(start, underWay)))
  if (outcome === 'stale') {
    known.forget(id)
    return deliver(world, id, message)
  }
  const receipt = { ...delivery.receipt(message), ...(answerMs > 0 ? { answerMs } : {}) }
  if (outcome !== 'exists') return { run, repeated: false, skipped: outcome === 'skipped', receipt }
  const before = await store.run(run)
  if (!before) throw full ?? new Error(`Run ${run} exists and is not found.`)
  return { run, repeated: true, skipped: before.status === 'skipped', receipt }
}

/** @throws {Fault} `deployment_unknown`, `not_running`, `no_hook`. */
function openHook(found: KnownDeployment | null, id: Hex): KnownDeployment & { brick: string; delivery: DeliveryGate } {
  if (!found) throw new Fault('deployment_unknown', `There is no deployment ${id}.`, { remedy: 'Check the address of the message.' })
  const { status, operatorStop } = found.deployment
  // Anybody may send a message, so the operator’s reason is not told here.
  if (status !== 'running') {
    throw new Fault('not_running', `The deployment is ${status}.`, {
      remedy:
        status === 'paused'
          ? `Send it again when the ${operatorStop ? 'operator' : 'owner'} has resumed it.`
          : 'Send it to another deployment.',
    })
  }
  const { brick, delivery } = found.trigger ?? {}
  if (brick && delivery) return { ...found, brick, delivery }
  throw new Fault('no_hook', 'This deployment is not started by messages.', { remedy: 'Give its workflow a trigger such as Webhook.' })
}

function checkType({ headers }: Incoming, { contentTypes }: DeliveryGate) {
  const given = headers['content-type']?.split(';')[0]?.trim().toLowerCase() ?? ''
  const wanted = contentTypes(headers)
  if (!wanted || wanted.includes(given)) return
  throw new Fault('message_type', `The message is ${given.slice(0, 80) || 'of no type'}.`, {
    remedy: `Send it with “content-type: ${wanted.join('” or “')}”.`,
  })
}

async function read({ body, ...rest }: Incoming, { maxBytes }: DeliveryGate): Promise<Delivery> {
  const text = typeof body === 'string' ? body : await body(maxBytes)
  if (new TextEncoder().encode(text).length > maxBytes) throw messageTooLarge(maxBytes)
  return { ...rest, body: text }
}

/** The refusal of a message that is longer than may be. */
export const messageTooLarge = (maxBytes: number): Fault =>
  new Fault('message_too_large', `The message is larger than ${maxBytes} bytes.`, {
    remedy: 'Send less, or raise the trigger’s largest message and deploy again.',
  })
