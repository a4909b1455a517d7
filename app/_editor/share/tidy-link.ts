/** A line break that does not end a paragraph, with the marks that quote an e-mail’s next line. */
const LINE_WRAP = / ?\r?\n(?![ \t>]*\r?\n)[ \t>]*/g
/** A sign-in page or an e-mail’s redirect may have percent-encoded the path. */
const PAYLOAD_IN_LINK = /(?:\/|%2F)s\/?(?:\?[^\s#]{0,500})?(?:#|%23)(v\d+\.[\w-]*)/i
const BARE_PAYLOAD = /^#?(v\d+\.[\w-]{8,})$/
const ENCLOSED = /^[<("'`“‘«](.*)[>)"'`”’»][.,]?$/s
const STARTS_WITH_HOST = /^(?:localhost|[\w.-]+\.[a-z]{2,}|[\d.]{7,}|[\w.:[\]-]+:\d+)\/\S*$/i

/** Removes the quotes or brackets around a link, and restores its scheme. No link’s host is contacted, so either scheme will do. */
export function tidyLink(text: string): string {
  const link = text.trim().replace(ENCLOSED, '$1').trim()
  return STARTS_WITH_HOST.test(link) ? `https://${link}` : link
}

/**
 * Finds a share link’s payload, by itself or in a link anywhere in the text, even if an e-mail has broken it into lines. The payload is the
 * workflow, so a text that has one must not be sent to the server as a sentence. A link in a workflow’s JSON does not count.
 */
export function findSharePayload(text: string): string | undefined {
  const isJson = text.trimStart().startsWith('{') || text.includes('phat.graph/')
  if (isJson) return undefined
  const joined = text.replace(LINE_WRAP, '')
  const payload = (PAYLOAD_IN_LINK.exec(joined) ?? BARE_PAYLOAD.exec(tidyLink(joined)))?.[1]
  return payload && toValidBase64Length(payload)
}

/**
 * Joining lines also appends the first word below a link to its payload. The decoder ignores whatever follows the compressed data, but it
 * refuses base64 that ends in a group of one character. That character holds no whole byte, so it is dropped.
 */
function toValidBase64Length(payload: string): string {
  const data = payload.slice(payload.indexOf('.') + 1)
  return data.length % 4 === 1 ? payload.slice(0, -1) : payload
}
