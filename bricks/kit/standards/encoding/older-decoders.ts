import type { HttpReply, HttpRequest } from '../../host'
import { declaredXmlEncoding } from '../../http/xml-declaration'

const WINDOWS_1252 = /1252|819|ascii|ansi|^l1$|latin1$|8859-?1\b|ir-100/i

/** The labels of an encoding, and the characters that Node.js 20 or 22 refused or decoded differently. */
const DIFFERENCES: readonly (readonly [labels: RegExp, characters: RegExp])[] = [
  [WINDOWS_1252, /[\u0100-\uffff]/],
  [/8859-16|user-defined/i, /^/],
  [/koi8-r?u/i, /[ўЎ]/],
  [/1255/, /\u05ba/],
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these three were swapped
  [/866/, /[\x1a\x1c\x7f]/],
  [/gbk|2312|chinese|ir-58/i, /[\x80-\xa3\xa5€ǹḿ\u2e80-\u2fff\u303e\u3400-\u4dff\u9fa6-\udfff\ufe10-\ufe19]/],
]

/** Returns the charset that a Content-Type header names. */
export const charsetOf = (contentType = ''): string | undefined => /;\s*charset\s*=\s*["']?([^"';\s]+)/i.exec(contentType)?.[1]

/** Returns a response’s charset if releases up to 0.3.0 decoded its text differently on some versions of Node.js. */
export function charsetThatDependedOnHost(
  { readXmlDeclaration, bytesOnly }: HttpRequest,
  { headers, body }: HttpReply,
): string | undefined {
  const charset = charsetOf(headers['content-type']) ?? (readXmlDeclaration ? declaredXmlEncoding(body) : undefined)
  // The versions that read XML declarations already avoided the fault in Node’s windows-1252.
  if (!charset || bytesOnly || (readXmlDeclaration && WINDOWS_1252.test(charset))) return undefined
  return DIFFERENCES.some(([labels, characters]) => labels.test(charset) && characters.test(body)) ? charset : undefined
}
