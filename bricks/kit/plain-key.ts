import type { ConfigIssue } from './brick'
import { namesSecret } from './secret'

/** Where a key stands in a text, in characters. */
interface KeyPlace {
  from: number
  to: number
}

/** Names of fields that hold a key, in small letters and digits alone. */
const PRIVATE =
  /authorization$|^cookie$|(?:api|access|auth|secret|private|client|subscription)key$|(?:api|access|auth)token$|secret$|password$/
/** Names that a key may have, and a coin or a page as well: the value decides. */
const DOUBTFUL = /key$|token$|^(?:auth|appid|signature|sig|pass|pwd)$/
/** Keys that services give out so that they are known by their look. */
const KNOWN =
  /\b(?:[srp]k[-_](?:live|test|proj|ant)[-_][\w-]{8,}|gh[pousr]_\w{30,}|xox[abeprs]-[\w-]{10,}|AIza[\w-]{35}|AKIA[0-9A-Z]{16}|(?<!-)eyJ[\w-]{8,}\.eyJ[\w-]{8,}\.[\w-]+)/
/** Nodes, indexers and bots have theirs as a part of the path. */
const IN_PATH = /(?:\/(?:api|v\d+)\/|\/bot(?=\d+:))([\w:-]{24,})(?=[/?#]|$)/
const SCHEME = /^\s*(?:(?:Bearer|Basic|Token|ApiKey)\s+)?/i

/** Letters and digits in disorder, and no address or hash of a chain. */
const looksRandom = (value: string): boolean => /^(?!0x)(?=.*\d)(?=.*[a-z])[\w+/=~-]{16,}$/i.test(value)

/** The key in the value of a header or field; undefined when there is none. A scheme such as Bearer is no part of it. */
export function keyIn(name: string, value: string, isHeader = false): KeyPlace | undefined {
  if (value.trim() === '' || namesSecret(value)) return undefined
  const known = KNOWN.exec(value)
  if (known) return { from: known.index, to: known.index + known[0].length }
  const plain = name.toLowerCase().replace(/[^a-z0-9]/g, '')
  const isPrivate = PRIVATE.test(plain) || (isHeader && plain.endsWith('token')) || (DOUBTFUL.test(plain) && looksRandom(value))
  return isPrivate ? { from: SCHEME.exec(value)?.[0].length ?? 0, to: value.trimEnd().length } : undefined
}

/** The warning of a key that stands in the setting `path`, for everyone to read. Without its place it is named only: no secret may stand there. */
export const plainKey = (path: string, place: KeyPlace | undefined, name = 'API_KEY'): ConfigIssue => ({
  code: 'plain_key',
  severity: 'warning',
  path,
  message: place
    ? 'Everyone can read this key in the bundle. Keep it as a secret, and write {secret:NAME} in its place.'
    : 'Everyone can read this key in the bundle. Ask another source, or read this one with a brick that takes secrets, such as HTTP fetch.',
  ...(place ? { fix: { title: 'Keep it as a secret', path, secret: { ...place, name } } } : {}),
})

/** Warnings of keys in the address that the setting `path` holds; `takesSecrets` says whether a secret may stand there. */
export function keysInUrl(address: string, path: string, takesSecrets = true): ConfigIssue[] {
  const places: KeyPlace[] = []
  const inPath = IN_PATH.exec(address.split(/[?#]/)[0] ?? '')
  const part = inPath?.[1] ?? ''
  // An id in a path is small letters, or no hexadecimal of 16 bytes.
  if (inPath && (/^[\da-f]{32}$/.test(part) || (/\d/.test(part) && /[a-z]/.test(part) && /[A-Z]/.test(part))))
    places.push({ from: inPath.index + inPath[0].length - part.length, to: inPath.index + inPath[0].length })
  for (const { index, 0: field, 1: name = '', 2: value = '' } of (address.split('#')[0] ?? '').matchAll(/[?&]([^=&]*)=([^&]*)/g)) {
    const key = keyIn(name, value)
    const from = index + field.length - value.length
    if (key) places.push({ from: from + key.from, to: from + key.to })
  }
  return places.map((place) => plainKey(path, takesSecrets ? place : undefined))
}

/** Warnings of keys among the named values of the setting `path`. */
export const keysInFields = (fields: Readonly<Record<string, string>>, path: string, isHeader = false): ConfigIssue[] =>
  Object.entries(fields).flatMap(([name, value]) => {
    const key = keyIn(name, value, isHeader)
    return key ? [plainKey(`${path}.${name}`, key)] : []
  })

/** Warnings of keys in the JSON text that the setting `path` holds. */
export const keysInJson = (text: string, path: string): ConfigIssue[] =>
  [...text.matchAll(/"([^"\\]+)"\s*:\s*"([^"\\]*)"/g)].flatMap(({ index, 0: field, 1: name = '', 2: value = '' }) => {
    const key = keyIn(name, value)
    const from = index + field.length - value.length - 1
    return key ? [plainKey(path, { from: from + key.from, to: from + key.to })] : []
  })
