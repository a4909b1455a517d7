import { Fault } from '../../../bricks/kit'
import type { Signer } from '../../interfaces'
import { cleanText, MAX_TASK_BYTES, type NodePath, POLL_WAIT_MS, refusalSchema, signRequest } from './protocol'
import { MAX_REPLY_DEPTH, parseJson, readBounded } from './read-json'

type Path = NodePath | 'invitation' | 'join'

const TIMEOUT_MS: Record<Path, number> = { poll: POLL_WAIT_MS + 15_000, answer: 60_000, invitation: 30_000, join: 30_000 }
const MAX_REFUSAL_BYTES = 16_000
const MAX_REPLY_BYTES: Record<Path, number> = {
  poll: MAX_TASK_BYTES + 64_000,
  answer: MAX_REFUSAL_BYTES,
  invitation: 300_000,
  join: MAX_REFUSAL_BYTES,
}

/** The outcome of a node’s request: the reply, or a fault together with the time that the installation reported. */
export type PostResult =
  | { ok: true; json: unknown; bytes: number }
  | { ok: false; fault: Fault; nowMs?: number | undefined; minTimeMs?: number | undefined }

interface Post {
  /** The installation’s URL, with its base path. */
  at: string
  path: Path
  headers: Record<string, string>
  body: string
  signal: AbortSignal
  /** A shorter limit on the time until the reply begins. It detects a silent connection without cutting off a large reply. */
  headersTimeoutMs?: number
}

type SignedPost = Omit<Post, 'headers'> & { path: NodePath; timeMs: number; signer: Signer }

/** Signs a poll or an answer, and sends it. */
export const postSigned = ({ timeMs, signer, ...post }: SignedPost): Promise<PostResult> =>
  postToInstallation({ ...post, headers: signRequest(post.path, post.body, timeMs, (digest) => signer.sign(digest)) })

/** Sends one request to an installation. It never throws, never follows a redirect, and bounds the reply’s size and time. */
export async function postToInstallation({ at, path, headers, body, signal, headersTimeoutMs }: Post): Promise<PostResult> {
  const base = at.replace(/\/+$/, '')
  const request = new AbortController()
  const abort = () => request.abort()
  const abortAfter = (ms: number) => setTimeout(() => request.abort(new Error(`no response within ${ms / 1000} s`)), ms)
  const timer = abortAfter(TIMEOUT_MS[path])
  const headersTimer = headersTimeoutMs === undefined ? undefined : abortAfter(headersTimeoutMs)
  signal.addEventListener('abort', abort)
  try {
    signal.throwIfAborted()
    const response = await fetch(`${base}/api/v1/nodes/${path}`, {
      method: 'POST',
      headers,
      body,
      redirect: 'manual',
      signal: request.signal,
    })
    clearTimeout(headersTimer)
    return await readReply(response, base, path)
  } catch (error) {
    const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error
    return {
      ok: false,
      fault: unreachable(`${base} did not respond: ${cleanText(Fault.from(cause).message || 'connection failed', 200)}.`),
    }
  } finally {
    clearTimeout(timer)
    clearTimeout(headersTimer)
    signal.removeEventListener('abort', abort)
    // Closes the connection if the body was not read to its end.
    abort()
  }
}

async function readReply(response: Response, base: string, path: Path): Promise<PostResult> {
  const { status, ok } = response
  if (status >= 300 && status < 400) {
    const location = cleanText(response.headers.get('location') ?? 'another URL', 200)
    return { ok: false, fault: invalidReply(`${base} redirects to ${location}, and a node follows no redirects.`) }
  }
  const maxBytes = ok ? MAX_REPLY_BYTES[path] : MAX_REFUSAL_BYTES
  const bytes = response.body ? await readBounded(response.body, maxBytes) : Buffer.alloc(0)
  const json = bytes ? parseJson(bytes.toString(), MAX_REPLY_DEPTH) : undefined
  if (ok && !bytes) return { ok: false, fault: invalidReply(`The reply of ${base} is larger than ${maxBytes} bytes.`) }
  if (ok && bytes && json !== undefined) return { ok, json, bytes: bytes.length }
  if (ok) return { ok: false, fault: invalidReply(`The reply of ${base} is not JSON.`) }
  const refusal = refusalSchema.safeParse(json).data
  if (refusal) {
    const { code, detail, remedy, retry, nowMs, minTimeMs } = refusal
    return { ok, fault: new Fault(code, detail, { remedy, retry }), nowMs, minTimeMs }
  }
  if (status === 413) {
    const remedy = 'Ask the installation’s admin to raise the proxy’s limit for request bodies.'
    return { ok, fault: new Fault('node_message_too_large', `A proxy in front of ${base} rejected the request as too large.`, { remedy }) }
  }
  const message = `${base} responded with HTTP ${status}.`
  return { ok, fault: status >= 500 || status === 408 || status === 429 ? unreachable(message) : invalidReply(message) }
}

const unreachable = (message: string): Fault =>
  new Fault('installation_unreachable', message, { remedy: 'The node keeps trying. Check the URL and the network.', retry: true })

/** Builds the fault for a reply that does not follow the node protocol. */
export const invalidReply = (message: string): Fault =>
  new Fault('installation_reply_invalid', message, { remedy: 'Check that --at is the installation’s URL, with https and any base path.' })
