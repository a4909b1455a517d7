import { isUtf8 } from 'node:buffer'
import { brotliDecompressSync, gunzipSync, inflateRawSync, inflateSync } from 'node:zlib'
import { Fault, type HttpRequest } from '../../../bricks/kit'
import { declaredXmlEncoding } from '../../../bricks/kit/http/xml-declaration'
import { decodeText } from '../../../bricks/kit/standards/encoding/decode-text'
import type { SentRequest } from './send-request'

type Decoding = Pick<HttpRequest, 'readXmlDeclaration' | 'readMetaCharset'>

/**
 * Reads a response body, as text and as its decompressed bytes. `maxBytes` applies both before and after decompression. Set `isBodiless`
 * for a HEAD response, whose Content-Length describes a body that is not sent.
 * @throws {Fault} `http_too_large`, `http_encoding`.
 */
export async function readBody(
  receive: SentRequest['body'],
  headers: Readonly<Record<string, string>>,
  { maxBytes, bytesOnly, ...decoding }: Pick<HttpRequest, 'maxBytes' | 'bytesOnly'> & Decoding,
  isBodiless = false,
): Promise<{ text: string; bytes: Buffer }> {
  if (!isBodiless && Number(headers['content-length'] ?? 0) > maxBytes) throw tooLarge(maxBytes)
  const received = await receive(maxBytes)
  if (!received) throw tooLarge(maxBytes)
  const bytes = inflate(received, headers['content-encoding'] ?? '', maxBytes)
  return { text: bytesOnly ? '' : await decode(bytes, headers['content-type'] ?? '', decoding), bytes }
}

/** The content codings in IANA’s registry. Other Content-Encoding values, such as a charset, a media type or “none”, are ignored. */
const CODINGS = new Set(['gzip', 'x-gzip', 'deflate', 'br', 'compress', 'x-compress', 'zstd', 'dcb', 'dcz', 'exi', 'pack200-gzip'])

const codingOf = (header: string): string =>
  header
    .toLowerCase()
    .split(',')
    .map((each) => each.trim())
    .filter((each) => CODINGS.has(each))
    .join(', ')

/** The content codings that `inflate` can decompress. */
const SUPPORTED_CODINGS = new Set(['gzip', 'x-gzip', 'deflate', 'br', 'identity'])

/** Removes unsupported codings from an Accept-Encoding header, except those that it forbids with `q=0`. Returns gzip if none is left. */
export function readableCodings(header: string): string {
  const codings = header.split(',').map((each) => each.trim())
  const readable = codings.filter((each) => {
    const [name = '', weight = ''] = each.toLowerCase().split(/\s*;\s*/)
    return name === '' || SUPPORTED_CODINGS.has(name) || /^q=0(?:\.0*)?$/.test(weight)
  })
  return readable.length === codings.length ? header : readable.join(', ') || 'gzip'
}

function inflate(bytes: Buffer, header: string, maxBytes: number): Buffer {
  // A HEAD response has a Content-Encoding header but no body.
  if (bytes.length === 0 || header === '') return bytes
  const limit = { maxOutputLength: maxBytes }
  const encoding = codingOf(header)
  try {
    switch (encoding) {
      case '':
        return bytes
      case 'gzip':
      case 'x-gzip':
        // A body without gzip’s magic bytes is treated as uncompressed, regardless of the header.
        return bytes[0] === 0x1f && bytes[1] === 0x8b ? gunzipSync(bytes, limit) : bytes
      case 'deflate':
        // The standard requires a zlib stream, but some servers send raw deflate. The first byte distinguishes the two.
        return ((bytes[0] ?? 8) & 0x0f) === 8 ? inflateSync(bytes, limit) : inflateRawSync(bytes, limit)
      case 'br':
        return brotliDecompressSync(bytes, limit)
    }
  } catch (cause) {
    if (cause instanceof RangeError) throw tooLarge(maxBytes)
    throw badEncoding(`The response has the encoding ${encoding}, but cannot be decompressed.`, true, cause)
  }
  throw badEncoding(`The response is encoded as “${encoding}”, which is not supported.`)
}

/**
 * Decodes text in the charset of its byte-order mark, else that of the Content-Type header, else that of its XML declaration if the request
 * asks for it, else UTF-8. This is the order of RFC 7303. The mark is removed.
 */
async function decode(bytes: Buffer, contentType: string, { readXmlDeclaration, readMetaCharset }: Decoding): Promise<string> {
  const named = charsetFromBom(bytes) ?? charsetOf(contentType)
  const declared = readXmlDeclaration ? charsetFromXml(bytes) : undefined
  const charset = named ?? declared ?? (readMetaCharset && !isUtf8(bytes) ? charsetFromMeta(bytes) : undefined) ?? 'utf-8'
  try {
    return await decodeText(bytes, charset)
  } catch (cause) {
    if (named === undefined && declared !== undefined && cause instanceof RangeError)
      throw badEncoding(`The response’s XML declaration names the encoding ${charset}, which is not supported.`, false, cause)
    throw badEncoding(`The response is not valid ${charset} text.`, false, cause)
  }
}

const MAX_DECLARATION_BYTES = 1024

/** UTF-16 without a byte-order mark is recognised by the declaration’s first two characters, as in appendix F of the XML standard. */
function charsetFromXml(bytes: Buffer): string | undefined {
  const start = bytes.toString('latin1', 0, MAX_DECLARATION_BYTES)
  if (start.startsWith('<\0?\0')) return 'utf-16le'
  return start.startsWith('\0<\0?') ? 'utf-16be' : declaredXmlEncoding(start)
}

/** The HTML standard wants the tag in the first 1,024 bytes, but browsers also follow a later one. */
const MAX_HEAD_BYTES = 16_384

function charsetFromMeta(bytes: Buffer): string | undefined {
  const head = bytes.toString('latin1', 0, MAX_HEAD_BYTES).replace(/<!--.*?(?:-->|$)/gs, '')
  return /<meta\s[^<>]*?\bcharset\s*=\s*["']?(?!utf-?16)([\w:.-]{1,40})/i.exec(head)?.[1]
}

function charsetFromBom(bytes: Buffer): string | undefined {
  if (bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf) return 'utf-8'
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le'
  return bytes[0] === 0xfe && bytes[1] === 0xff ? 'utf-16be' : undefined
}

const badEncoding = (message: string, retry = false, cause?: unknown): Fault =>
  new Fault('http_encoding', message, { remedy: 'Ask the source for plain UTF-8 JSON, or use another source.', retry, cause })

const tooLarge = (maxBytes: number): Fault =>
  new Fault('http_too_large', `The response is larger than ${maxBytes.toLocaleString('en-US')} bytes.`, {
    remedy: 'Request less, for example with a query, or raise “Max response size” if the brick has that setting.',
  })

/** Returns the charset that a Content-Type header names. */
const charsetOf = (contentType = ''): string | undefined => /;\s*charset\s*=\s*["']?([^"';\s]+)/i.exec(contentType)?.[1]
