import type { Hex } from 'viem'
import { type Delivery, Fault, type HandshakeResponse, type Receipt } from '../../../bricks/kit'
import { type DeliveryGate, deliveryKey } from '../../protocol/schedule/due'
import { newRun } from '../runs/new-run'
import type { CachedDeployment, DeploymentCache } from './deployment-cache'
import type { CaseDeps } from './deps'
import type { RunRateLimiter } from './limits/run-rate-limit'
import type { WebhookRateLimiter } from './limits/webhook-rate-limit'

/** An incoming webhook request. */
export interface IncomingWebhook extends Pick<Delivery, 'headers' | 'query'> {
  /** The body, or a function that reads it up to a size limit. A request refused for its rate or content type is then never read. */
  body: string | ((maxBytes: number) => Promise<string>)
  /** Aborts when the caller disconnects. */
  signal?: AbortSignal
  /** Called once the request is known to be a message of the real sender. Anybody can cause the refusals before that. */
  onAdmitted?: () => void
}

/** The result of a webhook request that was accepted. */
export interface WebhookResult {
  run: Hex
  /** Whether the request is a duplicate. `run` is then the run that the first request started. */
  repeated: boolean
  /** Whether the run of a duplicate has ended as skipped. */
  skipped: boolean
  /** The reply to the caller. If the workflow can respond itself, `answerMs` is how long to wait for that response first. */
  receipt: Receipt & { answerMs?: number }
}

/** The dependencies of the webhook gateway. */
export type GatewayDeps = Pick<CaseDeps, 'store'> & { gate: WebhookRateLimiter; runs: RunRateLimiter; known: DeploymentCache }

/**
 * Handles a webhook request for a deployment and queues one run per distinct message. The run is stored before this returns. A provider’s
 * handshake gets a `HandshakeResponse` and no run. Requests over the rate limit are refused without a database query. Workers repeat the gateway’s
 * checks as far as they can.
 * @throws {Fault} `deployment_unknown`, `not_running`, `no_hook`, `too_many_messages`, `too_many_runs`, `backlog_full`, `queue_full`,
 * `message_type`, `message_too_large`, `secret_missing`, and the trigger’s own faults.
 */
export async function deliverWebhook(deps: GatewayDeps, id: Hex, incoming: IncomingWebhook): Promise<WebhookResult | HandshakeResponse> {
  const { store, gate, runs, known } = deps
  const { deployment, brick, delivery, queue, answerMs, secret } = requireWebhook(await known.find(id), id)
  const sender = { deployment: id, owner: deployment.owner, messagesPerMinute: delivery.perMinute }
  gate.checkAllowance(sender)
  const read = async () => {
    checkType(incoming, delivery)
    return { message: await readBody(incoming, delivery), secretValue: await secret() }
  }
  const [request] = await Promise.allSettled([read()])
  const requireRead = () => {
    if (request.status === 'rejected') throw request.reason
    return request.value
  }
  const verify = (atMs: number) => {
    // A request that could not be read fails here, so that the rate limiter counts it as invalid.
    const { message, secretValue } = requireRead()
    const handshakeResponse = delivery.greet(message, atMs, secretValue)
    if (handshakeResponse) return handshakeResponse
    const input = delivery.admit(message, atMs, secretValue)
    return { input, triggerKey: deliveryKey(brick, delivery.verify(input, atMs)), atMs }
  }
  const admitted = await gate.admit(sender, verify, incoming.signal)
  if (!('triggerKey' in admitted)) return admitted
  incoming.onAdmitted?.()
  const { input, triggerKey, atMs } = admitted
  const { message } = requireRead()

  const limitFault = runs.refusal(sender, atMs)
  const due = newRun({ deployment: id, version: deployment.version, triggerKey, input, dueMs: atMs, atMs, queue })
  const { run } = due
  // At a limit, still look for an existing run, so that a duplicate gets its run id instead of a refusal.
  const outcome = limitFault ? 'exists' : await runs.count(sender, atMs, (limits) => store.startRun(due, limits))
  if (outcome === 'stale') {
    known.forget(id)
    return deliverWebhook(deps, id, message)
  }
  const receipt = { ...delivery.receipt(message), ...(answerMs > 0 ? { answerMs } : {}) }
  if (outcome !== 'exists') return { run, repeated: false, skipped: false, receipt }
  const existingRun = await store.run(run)
  if (!existingRun && limitFault) throw limitFault
  // A run that exists but has no row was deleted by retention, which keeps its id.
  return { run, repeated: true, skipped: existingRun?.status === 'skipped', receipt }
}

/** Checks that a deployment is running and has a webhook trigger. @throws {Fault} `deployment_unknown`, `not_running`, `no_hook`. */
function requireWebhook(found: CachedDeployment | null, id: Hex): CachedDeployment & { brick: string; delivery: DeliveryGate } {
  if (!found) throw new Fault('deployment_unknown', `There is no deployment ${id}.`, { remedy: 'Check the webhook URL.' })
  const { status, operatorStop } = found.deployment
  // The caller is unauthenticated, so an admin’s reason for a stop is not revealed.
  if (status !== 'running') {
    throw new Fault('not_running', `The deployment is ${status}.`, {
      remedy:
        status === 'paused'
          ? `Send it again when ${operatorStop ? 'an admin' : 'the owner'} has resumed it.`
          : 'Send it to another deployment.',
    })
  }
  const { brick, delivery } = found.trigger ?? {}
  if (brick && delivery) return { ...found, brick, delivery }
  throw new Fault('no_hook', 'This deployment has no webhook trigger.', { remedy: 'Give its workflow a trigger such as Webhook.' })
}

function checkType({ headers }: IncomingWebhook, { contentTypes }: DeliveryGate) {
  const contentType = headers['content-type']?.split(';')[0]?.trim().toLowerCase() ?? ''
  const allowedTypes = contentTypes(headers)
  if (!allowedTypes || allowedTypes.includes(contentType)) return
  throw new Fault('message_type', `The message is ${contentType.slice(0, 80) || 'missing its content type'}.`, {
    remedy: `Send it with “content-type: ${allowedTypes.join('” or “')}”.`,
  })
}

async function readBody({ body, headers, query }: IncomingWebhook, { maxBytes }: DeliveryGate): Promise<Delivery> {
  const text = typeof body === 'string' ? body : await body(maxBytes)
  if (Buffer.byteLength(text) > maxBytes) throw messageTooLarge(maxBytes)
  return { headers, ...(query && { query }), body: text }
}

/** Builds the fault for a request body that exceeds the trigger’s size limit. */
export const messageTooLarge = (maxBytes: number): Fault =>
  new Fault('message_too_large', `The message is larger than ${maxBytes} bytes.`, {
    remedy: 'Send less, or raise the trigger’s max message size and deploy again.',
  })
