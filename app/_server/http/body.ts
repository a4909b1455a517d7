import { Fault, readPlainJson } from '@/bricks/kit'
import { Refusal } from './problem'

/** The size limit of a request’s body: the largest graph and its signature, with some margin. */
export const MAX_BODY_BYTES = 1_200_000

/** Reads a JSON body, and stops reading as soon as it is too long. @throws `too_large`, `not_json`, `not_json_type`. */
export async function readJson(request: Request, maxBytes = MAX_BODY_BYTES): Promise<unknown> {
  const type = request.headers.get('content-type') ?? ''
  // CSRF protection: another site’s form can send text/plain without a CORS preflight, but not JSON.
  if (!/^application\/json\b/i.test(type))
    throw new Refusal(
      'not_json_type',
      `The body is ${type || 'missing its content type'}.`,
      'Send it with “content-type: application/json”.',
    )
  const text = await readText(request, maxBytes)
  try {
    return JSON.parse(text)
  } catch {
    throw notJson(text)
  }
}

async function readText(request: Request, maxBytes: number): Promise<string> {
  const limitText = maxBytes < 1_000_000 ? `${maxBytes / 1000} kB` : `${maxBytes / 1_000_000} MB`
  const remedy = maxBytes < MAX_BODY_BYTES ? 'Send a smaller body.' : 'Send a smaller body: a workflow can be at most 1 MB.'
  const tooLong = () => new Refusal('too_large', `The body is larger than ${limitText}, the limit.`, remedy)
  const bytes = await joinChunks(chunksOf(request), maxBytes, tooLong)
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes)
  } catch {
    throw new Refusal('not_json', 'The body is not valid UTF-8.', 'Send JSON in UTF-8.')
  }
}

/** Builds the error for a body that is not strict JSON. The API rejects extensions that files may use, such as comments. */
function notJson(text: string): Refusal {
  try {
    readPlainJson(text)
    return new Refusal('not_json', 'The body is not strict JSON.', 'Send one JSON object, without comments and trailing commas.')
  } catch (error) {
    const { message, remedy } = Fault.from(error)
    return new Refusal('not_json', `The body is not JSON. ${message}`, remedy)
  }
}

/** Reads a whole body, and stops as soon as it is too long. @throws the error that `tooLong` returns. */
export async function joinChunks(chunks: AsyncIterable<Uint8Array>, maxBytes: number, tooLong: () => Error): Promise<Uint8Array> {
  const parts: Uint8Array[] = []
  let size = 0
  for await (const chunk of chunks) {
    size += chunk.byteLength
    if (size > maxBytes) throw tooLong()
    parts.push(chunk)
  }
  return Buffer.concat(parts)
}

/** Yields the chunks of a request’s body as they arrive. */
export async function* chunksOf(request: Request): AsyncGenerator<Uint8Array> {
  const reader = request.body?.getReader()
  if (!reader) return
  try {
    for (;;) {
      const { done, value } = await reader.read()
      if (done) return
      yield value
    }
  } finally {
    await reader.cancel().catch(() => {})
  }
}
