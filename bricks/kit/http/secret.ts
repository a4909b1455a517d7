import { Fault } from '../fault'
import type { HttpRequest } from '../host'

const NAME = '[A-Z][A-Z0-9_]{0,63}'
/** Matches a valid secret name. */
export const SECRET_NAME = new RegExp(`^${NAME}$`)
/** Matches a `{secret:NAME}` reference at the start of a text. */
export const SECRET_START = new RegExp(`^\\{secret:${NAME}\\}`)
/** Matches a text that consists of exactly one secret reference. */
export const SECRET_REFERENCE = new RegExp(`^\\{secret:${NAME}\\}$`)

const PLACEHOLDER = new RegExp(`\\{secret:(${NAME})\\}`, 'g')
/** Matches a secret reference in either plain or percent-encoded form. */
const PLAIN_OR_ENCODED_PLACEHOLDER = new RegExp(`(?:\\{|%7[Bb])secret(?::|%3[Aa])(${NAME})(?:\\}|%7[Dd])`, 'g')

/** Returns the placeholder by which a setting references a secret. The worker replaces it with the secret’s value. */
export const secretReference = (name: string): string => `{secret:${name}}`

/**
 * Returns the sorted, distinct names of the secrets that `texts` reference as `{secret:NAME}`. A brick sends the reference unchanged and
 * the worker substitutes the value, so neither the brick nor a recording ever holds a secret. The worker also recognizes the
 * percent-encoded form, `%7Bsecret%3ANAME%7D`, so a brick may pass a reference through `parseUrl` and `formatQuery`.
 *
 * @example
 * secretNames(['https://api.example.com/?key={secret:API_KEY}', 'Bearer {secret:API_KEY}']) // => ['API_KEY']
 */
export const secretNames = (texts: readonly string[]): string[] =>
  [...new Set(texts.flatMap((text) => [...text.matchAll(PLACEHOLDER)].map(([, name]) => name ?? '')))].sort()

/** Whether a text contains a secret reference, plain or percent-encoded. Tabs and line breaks are ignored, as URL parsing strips them. */
export const namesSecret = (text: string): boolean => text.replace(/[\t\n\r]/g, '').search(PLAIN_OR_ENCODED_PLACEHOLDER) >= 0

/** Replaces each secret reference in a text, plain or percent-encoded, with the result of `replace`. */
export const replaceSecrets = (text: string, replace: (name: string, reference: string) => string): string =>
  text.replace(PLAIN_OR_ENCODED_PLACEHOLDER, (reference, name: string) => replace(name, reference))

/**
 * Returns the request after checking that it references only secrets that the settings (`texts`) reference. Otherwise, data from a wire or
 * a response could exfiltrate another of the owner’s secrets by naming it.
 * @throws {Fault} `bad_input`.
 */
export function onlySecretsOf(texts: readonly string[], request: HttpRequest): HttpRequest {
  const { url, headers, body = '', rawBody } = request
  const sent = [url, ...Object.values(headers), rawBody ? '' : body]
  const known = new Set(secretNames(texts))
  const foreign = sent.flatMap((text) => [...text.matchAll(PLAIN_OR_ENCODED_PLACEHOLDER)]).find(([, name = '']) => !known.has(name))
  if (!foreign) return request
  throw new Fault('bad_input', `What is wired in, or a page’s link, names the secret ${foreign[1]}, and the settings do not.`, {
    remedy: 'To send the secret, reference it in the brick’s own settings. Otherwise, check where the text comes from.',
  })
}
