import * as z from 'zod'
import type { Json } from '../../../../../bricks/kit'
import { MAX_BYTES, tooLarge } from '../../../../adapters/evm/rpc/post-rpc'

/** How Geth, and clients that follow the execution API’s specification, say that they have no block at a tag. Others return null. */
const noBlockSchema = z.union([
  z.object({ message: z.string().regex(/(finalized|safe) block not found/) }),
  z.object({ code: z.literal(-39_001) }),
])
const responseSchema = z.union([z.object({ result: z.json() }), z.object({ error: noBlockSchema }).transform(() => ({ result: null }))])

/**
 * Reads a JSON-RPC response. Returns its result, if it has one, and a copy of the response whose body can be read again.
 * @throws {Fault} `http_too_large`.
 */
export async function readResult(response: Response, chain: string): Promise<{ result: Json | undefined; copy: Response }> {
  const chunks: Uint8Array[] = []
  let bytes = 0
  for await (const chunk of response.body ?? []) {
    bytes += chunk.length
    if (bytes > MAX_BYTES) throw tooLarge(chain, MAX_BYTES)
    chunks.push(chunk)
  }
  const text = new TextDecoder().decode(Buffer.concat(chunks))
  const copy = new Response(text || null, { status: response.status, headers: response.headers })
  try {
    return { result: responseSchema.parse(JSON.parse(text)).result, copy }
  } catch {
    return { result: undefined, copy }
  }
}
