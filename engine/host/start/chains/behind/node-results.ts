import * as z from 'zod'
import type { Json } from '../../../../../bricks/kit'
import { MAX_BYTES, tooLarge } from '../../../../adapters/evm/rpc/post-rpc'

const responseSchema = z.object({ result: z.json() })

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
