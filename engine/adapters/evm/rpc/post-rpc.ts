import { Fault } from '../../../../bricks/kit'
import { postToNode } from '../../json-rpc/post-to-node'

export const MAX_BYTES = 4_194_304

/** Sends one JSON-RPC request to one node, and reads a response of limited size. @throws {Fault} `http_too_large`. */
export async function postRpc(
  url: string,
  rpcRequest: unknown,
  maxBytes: number,
  signal: AbortSignal,
  fetch: typeof globalThis.fetch,
): Promise<{ status: number; text: string; retryAfter: string | null }> {
  const response = await postToNode(url, rpcRequest, signal, fetch)
  // The body is read whatever the status, because nodes send JSON-RPC errors with any status. A proxy’s error page fails later, when it is
  // parsed as JSON.
  const decoder = new TextDecoder()
  // The limit is at least 1 MiB, because a block arrives with its transaction list, which is only dropped afterwards.
  const limitBytes = Math.min(MAX_BYTES, Math.max(maxBytes, 1_048_576) + 1024)
  let text = ''
  let bytes = 0
  for await (const chunk of response.body ?? []) {
    bytes += chunk.length
    if (bytes > limitBytes) throw tooLarge('', limitBytes)
    text += decoder.decode(chunk, { stream: true })
  }
  return { status: response.status, text: text + decoder.decode(), retryAfter: response.headers.get('retry-after') }
}

/** The fault of a response that exceeds the request’s size limit. */
export const tooLarge = (chain: string, maxBytes: number): Fault =>
  new Fault('http_too_large', `${chain} responded with more than ${maxBytes} bytes.`, {
    remedy: 'Request less, such as fewer blocks, or raise “Max response size”.',
  })
