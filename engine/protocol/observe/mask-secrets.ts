import { replaceSecrets, secretReference } from '../../../bricks/kit'
import { formatQuery } from '../../../bricks/kit/standards/url/query'
import { base64, base64urlnopad } from './base64'
import { foldCase, maskParts } from './mask-parts'

/** Shorter fragments of an encoded secret would also match unrelated text. */
const MIN_FRAGMENT_LENGTH = 6

/** A value that is one plain word is matched case-sensitively, because in another case it is more likely just that word. */
const PLAIN_WORD = /^[A-Za-z][a-z]{0,11}$|^[A-Z]{1,12}$/
const REFERENCE = /(\{secret:[A-Z0-9_]+\})/

/**
 * Replaces the secrets’ values with `{secret:NAME}` in every form: plain, escaped for JSON, URLs or HTML, in hex, in base64 at any offset,
 * and in any letter case. `requestText` is the request before the values were filled in. Fragments are also masked for the secrets that it
 * sent.
 */
export function maskWith(secrets: readonly { name: string; value: string }[]): (text: string, requestText?: string) => string {
  if (secrets.length === 0) return (text) => text
  const forms = secrets
    .flatMap(({ name, value }) => formsOf(value).map((form) => ({ form, name: secretReference(name) })))
    .sort((a, b) => b.form.length - a.form.length)
  const caseInsensitiveForms = forms
    .filter(({ form }) => form.length >= 8 && !PLAIN_WORD.test(form))
    .map(({ form, name }) => ({ form: foldCase(form), name }))
  return (text, requestText = '') => {
    let masked = forms.reduce((rest, { form, name }) => (rest.includes(form) ? rest.replaceAll(form, name) : rest), text)
    const lower = foldCase(masked)
    for (const { form, name } of caseInsensitiveForms)
      if (lower.includes(form)) masked = mapOutsideReferences(masked, (rest) => replaceFolded(rest, form, name))
    const publicText = replaceSecrets(requestText, secretReference)
    for (const { name, value } of secrets) {
      const reference = secretReference(name)
      if (publicText.includes(reference)) masked = mapOutsideReferences(masked, (rest) => maskParts(rest, value, reference, publicText))
    }
    return masked
  }
}

/** References that are already in the text are skipped, because a secret’s name may contain part of a value. */
const mapOutsideReferences = (text: string, change: (rest: string) => string): string =>
  text
    .split(REFERENCE)
    .map((piece, at) => (at % 2 === 0 ? change(piece) : piece))
    .join('')

function replaceFolded(text: string, form: string, name: string): string {
  const lower = foldCase(text)
  let masked = ''
  let done = 0
  for (let at = lower.indexOf(form); at >= 0; at = lower.indexOf(form, done)) {
    masked += text.slice(done, at) + name
    done = at + form.length
  }
  return masked + text.slice(done)
}

/** Returns the distinct encodings in which a reply may contain a value. */
export function formsOf(value: string): string[] {
  const bytes = new TextEncoder().encode(value)
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
  const percent = encodeURIComponent(value)
  const json = JSON.stringify(value).slice(1, -1)
  const strict = percent.replace(/[!'()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`)
  const html = value.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;')
  const forms = [
    value,
    json,
    json.replaceAll('/', '\\/'),
    json.replace(/[\u0080-\uffff]/g, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`),
    percent,
    percent.replaceAll('%20', '+'),
    strict,
    formatQuery([['v', value]]).slice(2),
    strict.replace(/%[0-9A-F]{2}/g, (code) => code.toLowerCase()),
    percent.replace(/%[0-9A-F]{2}/g, (code) => code.toLowerCase()),
    percent.replace(/%(?:2F|3A|40)/g, decodeURIComponent),
    html,
    html.replaceAll("'", '&#39;'),
    hex,
    hex.toUpperCase(),
    ...[0, 1, 2].flatMap((offset) => insideBase64(bytes, offset)),
  ]
  return [...new Set(forms)].filter((form) => form === value || form.length >= MIN_FRAGMENT_LENGTH)
}

/** Returns the base64 characters that depend only on these bytes, if they start `offset` bytes into a three-byte group. */
function insideBase64(bytes: Uint8Array, offset: number): string[] {
  const padded = new Uint8Array(offset + bytes.length)
  padded.set(bytes, offset)
  const from = offset === 0 ? 0 : offset + 1
  const to = Math.floor((padded.length * 8) / 6)
  return [base64(padded).slice(from, to), base64urlnopad(padded).slice(from, to)]
}
