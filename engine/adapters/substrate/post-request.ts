import * as z from 'zod'
import type { Json } from '../../../bricks/kit'
import { NotANode } from '../json-rpc/network-errors'
import { isClientRejectedStatus, isRateLimitError } from '../json-rpc/node-limits'
import { postToNode } from '../json-rpc/post-to-node'

/** The largest response. Metadata and the events of a full block need a few megabytes as hex. */
const MAX_RESPONSE_BYTES = 16_777_216
const MAX_MESSAGE_LENGTH = 400
/** A Substrate node’s own codes for “RPC rate limit exceeded” and “Server is busy”, which it sends with HTTP status 200. */
const BUSY_CODES = [-32_999, -32_009, -32_604]

/** A JSON-RPC error. Its `data`, in which Substrate nodes give the reason, is part of the message. */
export interface RpcError {
  code: number
  message: string
}

export type RpcResponse = { result: unknown } | { error: RpcError }

const responseSchema = z.union([
  z.object({ error: z.object({ code: z.number(), message: z.string(), data: z.unknown().optional() }) }),
  z.object({ result: z.unknown() }).refine(({ result }) => result !== undefined),
])

/** Sends one JSON-RPC request to one node. @throws {NotANode} if the node does not serve it. Errors of `fetch` are passed on. */
export async function postRequest(
  url: string,
  method: string,
  params: readonly Json[],
  signal: AbortSignal,
  fetch: typeof globalThis.fetch,
): Promise<RpcResponse> {
  const reply = await postToNode(url, { jsonrpc: '2.0', id: 1, method, params }, signal, fetch)
  const text = await readText(reply)
  const response = parseResponse(text)
  if (reply.status === 429 || (response && 'error' in response && isBusy(response.error))) throw new NotANode('is rate limiting')
  if (isClientRejectedStatus(reply.status) || (!response && !reply.ok)) throw new NotANode(`responded with HTTP status ${reply.status}`)
  if (!response) throw new NotANode(`responded with ${/^\s*</.test(text) ? 'a web page' : 'something else'}, not as an RPC node`)
  if (!('error' in response)) return response
  const { code, message, data } = response.error
  const reason = data === undefined || data === null ? '' : `: ${typeof data === 'string' ? data : JSON.stringify(data)}`
  return { error: { code, message: `${message}${reason}`.slice(0, MAX_MESSAGE_LENGTH) } }
}

const isBusy = (error: RpcError): boolean => BUSY_CODES.includes(error.code) || isRateLimitError(error)

async function readText({ body }: Response): Promise<string> {
  const chunks: Uint8Array[] = []
  let bytes = 0
  for await (const chunk of body ?? []) {
    bytes += chunk.length
    if (bytes > MAX_RESPONSE_BYTES) throw new NotANode(`responded with more than ${MAX_RESPONSE_BYTES} bytes`)
    chunks.push(chunk)
  }
  return Buffer.concat(chunks).toString()
}

function parseResponse(text: string): z.output<typeof responseSchema> | undefined {
  try {
    return responseSchema.safeParse(JSON.parse(text)).data
  } catch {
    return undefined
  }
}
