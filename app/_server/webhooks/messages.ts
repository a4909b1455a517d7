import { randomBytes } from 'node:crypto'
import * as z from 'zod'
import { deploymentParams, type RouteCall, type RouteReply, type RouteResult, routes } from '@/app/_schemas'
import { type CallerAnswer, Fault, type HandshakeResponse, type Hex } from '@/bricks/kit'
import { loadBundle } from '@/engine/core'
import { log } from '@/engine/host/telemetry'
import { type IncomingWebhook, messageTooLarge, type WebhookResult } from '@/engine/server'
import { requireOwnerOfRuns } from '../access/owner-session'
import { catalogue } from '../catalogue'
import { database } from '../database'
import { deliveryOf, findDeployment } from '../deployments/deployments'
import { joinChunks } from '../http/body'
import { type PlainReply, Refusal } from '../http/problem'
import { addRequestFacts } from '../http/request-facts'
import { installation } from '../installation'
import { prestartProcess } from '../jobs/processes'
import { runJob } from '../jobs/run-job'
import { guard } from '../routing/guard'
import { parse } from '../routing/handle'
import { MAX_LISTED, recordArrival, tryFlushArrivals } from './message-log'

const answerSchema = z.object({ status: z.int(), contentType: z.string(), body: z.string() }).nullable()

/**
 * Waits for the response that a run gives to its webhook caller. Returns null if the run ends without one or `withinMs` passes. Computing
 * the response executes the workflow’s tail, so a job process does it.
 *
 * It also returns null if the response cannot be computed. The run has started by then, and an error would make the sender repeat it.
 */
async function awaitAnswer(run: Hex, withinMs: number): Promise<CallerAnswer | null> {
  try {
    prestartProcess()
    if (!(await installation().awaitEffects(run, withinMs))) return null
    const reply = await runJob({ name: 'webhookAnswer', run }, { lane: 'interactive' })
    return answerSchema.parse(await reply.json())
  } catch (error) {
    log('warn', `A webhook’s caller got the run’s id instead of its response. ${Fault.from(error).message}`, { run })
    return null
  }
}

/** A webhook request. Header names are lower case. */
export interface MessageRequest {
  method: string
  url: URL
  headers: Readonly<Record<string, string>>
  /** Returns the body. Nothing is read before this is called. */
  chunks(): AsyncIterable<Uint8Array>
  /** Aborts when the caller disconnects. */
  signal?: AbortSignal
}

const NO_STORE = { 'cache-control': 'no-store' }

/**
 * Receives a webhook request. The body is passed on byte for byte, because its signature covers the bytes. These requests bypass proxy.ts,
 * so the guard is applied here.
 */
export async function receiveMessage({ method, url, headers, chunks, signal }: MessageRequest): Promise<PlainReply> {
  guard({ method, path: url.pathname, headers: { get: (name) => headers[name] ?? null } }, process.env.PHAT_ACCESS_TOKEN || undefined)
  const { id } = parse(deploymentParams, { id: url.pathname.split('/').at(-2) }, 'address')
  const outcome = await takeMessage(id, {
    headers,
    query: Object.fromEntries(url.searchParams),
    body: async (maxBytes) => textOf(await joinChunks(chunks(), maxBytes, () => messageTooLarge(maxBytes)).catch(refuseCutOffBody)),
    ...(signal && { signal }),
  })
  if (!('run' in outcome)) return { status: outcome.status, headers: { ...NO_STORE, ...outcome.headers }, body: outcome.body }
  const { run, repeated, receipt } = outcome
  const answer = receipt.answerMs && (await awaitAnswer(run, receipt.answerMs))
  if (answer) {
    const responseHeaders = { ...NO_STORE, 'content-type': answer.contentType, 'x-content-type-options': 'nosniff', 'x-phat-run': run }
    return { status: answer.status, headers: responseHeaders, body: answer.body }
  }
  // The run has started, so an error must not make the sender repeat the message.
  const write = receipt.answerMs
    ? await installation()
        .awaitedWriteOf(run)
        .catch(() => null)
    : null
  // A caller who waits for a write could take 200 for its success.
  const status = repeated && !write ? 200 : receipt.status
  if (receipt.empty) return { status, headers: NO_STORE, body: '' }
  return {
    status,
    headers: { ...NO_STORE, 'content-type': 'application/json' },
    body: JSON.stringify({ ...replyOf(id, outcome), ...(write && { write }) }),
  }
}

const replyOf = (id: string, { run, repeated, skipped }: WebhookResult): RouteReply<typeof routes.sendMessage> =>
  routes.sendMessage.reply.parse({ id, runId: run, repeated, skipped })

/** Refusals that belong in no deployment’s log. */
const UNLOGGED_CODES = new Set(['deployment_unknown', 'no_hook', 'internal', 'database_down'])

/** The entry point for every webhook message. Each outcome is logged for the deployment’s owner. @throws {Fault} */
async function takeMessage(
  id: RouteCall<typeof routes.sendMessage>['params']['id'],
  incoming: IncomingWebhook,
  isTest = false,
): Promise<WebhookResult | HandshakeResponse> {
  const baseEntry = { deployment: id, isTest, atMs: Date.now() }
  let isUnverified = true
  const onAdmitted = () => {
    isUnverified = false
  }
  try {
    const outcome = await installation().deliver(id, { ...incoming, onAdmitted })
    if ('run' in outcome) {
      const { run, repeated, skipped } = outcome
      addRequestFacts({ run })
      recordArrival({ ...baseEntry, outcome: repeated ? 'repeated' : skipped ? 'skipped' : 'started', run })
    } else recordArrival({ ...baseEntry, outcome: 'greeted', reason: outcome.what })
    return outcome
  } catch (error) {
    const { code, message: reason, remedy } = Fault.from(error)
    if (!UNLOGGED_CODES.has(code)) recordArrival({ ...baseEntry, outcome: 'refused', code, reason, remedy, isUnverified })
    throw error
  }
}

/** Lists the newest messages of a deployment, and says why any are missing. */
export async function listMessages({
  params: { id },
}: RouteCall<typeof routes.listMessages>): Promise<RouteResult<typeof routes.listMessages>> {
  const db = database()
  const unwritten = await tryFlushArrivals(db)
  const rows = await db.receivedMessage.findMany({ where: { deploymentId: id }, orderBy: [{ atMs: 'desc' }, { key: 'asc' }] })
  const tooOld = [true, false].flatMap((isRefused) => rows.filter(({ outcome }) => (outcome === 'refused') === isRefused).slice(MAX_LISTED))
  const messages = rows.filter((row) => !tooOld.includes(row)).map((row) => ({ ...row, atMs: Number(row.atMs) }))
  const missing = [...(unwritten.has(id) ? ['unwritten'] : []), ...(tooOld.length > 0 ? ['older'] : [])]
  return routes.listMessages.reply.parse({ messages, ...(missing.length > 0 && { missing }) })
}

/** Sends the sample of a deployment’s trigger as its sender would. @throws {Fault} */
export async function sendTestMessage(
  { params: { id } }: RouteCall<typeof routes.sendTestMessage>,
  request: Request,
): Promise<RouteResult<typeof routes.sendTestMessage>> {
  const owner = await requireOwnerOfRuns(request)
  const { ownerKey, bundle } = await findDeployment(database(), id)
  if (ownerKey !== owner)
    throw new Refusal('act_foreign', 'The deployment belongs to another owner.', 'Sign in with the account that deployed it.')
  const found = deliveryOf(loadBundle(bundle.text, catalogue, bundle.cid).content)
  if (!found) throw new Refusal('no_hook', 'This deployment has no webhook trigger.', 'Give its workflow a trigger such as Webhook.')
  const { delivery, config } = found
  const name = delivery.secret(config)
  const [secret] = name === undefined ? [] : await installation().openSecrets(owner, [name])
  if (name !== undefined && !secret)
    throw new Refusal(
      'secret_missing',
      `There is no secret ${name}.`,
      'Add it under Settings, Secrets, or with “phat secrets set”: it is needed to verify webhook signatures.',
    )
  const message = delivery.signSample?.(config, { atMs: Date.now(), id: `test_${randomBytes(8).toString('hex')}`, secret: secret?.value })
  if (!message)
    throw new Refusal(
      'sender_signs',
      'Only the sender has the key that signs these messages.',
      'Send one with the command on the deployment’s page.',
    )
  const outcome = await takeMessage(id, message, true)
  if ('run' in outcome) return replyOf(id, outcome)
  throw new Error('The sample was treated as a handshake.')
}

/** Anybody can disconnect during an upload, so that must not be logged as an internal error with its stack. */
function refuseCutOffBody(error: unknown): never {
  throw error instanceof Fault ? error : new Refusal('bad_request', 'The connection ended before the body was complete.', 'Send it again.')
}

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

function textOf(bytes: Uint8Array): string {
  try {
    return utf8.decode(bytes)
  } catch {
    throw new Refusal('not_json', 'The message is not UTF-8 text.', 'Send JSON in UTF-8.')
  }
}
