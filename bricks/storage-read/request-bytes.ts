import { Fault, type Host, type HttpReply, type HttpRequest, requestWithRetries } from '../kit'
import type { StorageReadConfig } from './config'

/** Requests a file with its stored bytes. A file that is not text fails with a fix, unless only its hash is read. */
export async function requestBytes(http: Host['http'], request: HttpRequest, config: StorageReadConfig): Promise<HttpReply> {
  try {
    return await requestWithRetries(http, { ...request, ...(config.expect === 'hash' ? { bytesOnly: true } : { keepBytes: true }) }, config)
  } catch (cause) {
    // This parses the message of the HTTP client, which is frozen because released bricks fail with it.
    if (!(cause instanceof Fault) || cause.code !== 'http_encoding' || !/not valid .* text/.test(cause.message)) throw cause
    throw notTextFault(cause.message, 'For text in another charset, name the charset in the file’s Content-Type.', cause)
  }
}

/** Builds the fault for a file that cannot be decoded as text. */
export const notTextFault = (message: string, charsetRemedy: string, cause: unknown): Fault =>
  new Fault('http_encoding', message, {
    remedy: `For a binary file, set “Content” to hash only. ${charsetRemedy}`,
    fixes: [{ title: 'Read only the hash', settings: { expect: 'hash' } }],
    cause,
  })
