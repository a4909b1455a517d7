import { type Attempts, oneByOne, tidy } from './reading'

/** Names that a path may write after a point: JSONPath keeps the dollar sign for itself. */
const SHORT = /^[A-Za-z_]\w*$/

/** Keys and indices as JSONPath (RFC 9535). */
export const pathText = (keys: readonly (string | number)[]): string =>
  `$${keys.map((key) => (typeof key === 'number' ? `[${key}]` : SHORT.test(key) ? `.${key}` : `[${quote(key)}]`)).join('')}`

const STEPS = /\.(?<name>[A-Za-z_]\w*)|\[(?<index>\d{1,15})\]|\[(?:'(?<single>[^'\\]*)'|"(?<double>[^"\\]*)")\]/gy

/** The keys and indices of a path that leads to one place; undefined for every other. */
export function keysOfPath(path: string): (string | number)[] | undefined {
  const rest = path.slice(1)
  const steps = [...rest.matchAll(STEPS)]
  if (steps.reduce((length, [step]) => length + step.length, 0) !== rest.length) return undefined
  return steps.map(({ groups: { name, index, single, double } = {} }) =>
    index === undefined ? (name ?? single ?? double ?? '') : Number(index),
  )
}

const quote = (key: string): string => `'${JSON.stringify(key).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`

/** JSONPaths for a path as other tools write it: dotted, with commas, as a JSON Pointer, for jq or in double braces. */
export function readingsOfPath(written: string): Attempts {
  const text = tidy(written)
  const bare = text.replace(/^=?\s*\{\{\s*/, '').replace(/\s*\}\}$/, '')
  return oneByOne(written, [pointer(bare) ?? commas(bare) ?? steps(bare)])
}

/** RFC 6901: `/data/0/price`, also as a fragment `#/data`. */
function pointer(text: string): string | undefined {
  if (!/^#?\/[^/]/.test(text)) return undefined
  const keys = text.slice(text.indexOf('/') + 1).split('/')
  return pathText(keys.map((key) => keyOf(key.replaceAll('~1', '/').replaceAll('~0', '~'))))
}

/** `RAW,ETH,USD`, as Chainlink’s jobs write a path: a point belongs to its key. */
const commas = (text: string): string | undefined =>
  /^[^,[\]"'$]+(?:,[^,[\]"'$]+)+$/.test(text) ? pathText(text.split(',').map((key) => keyOf(key.trim()))) : undefined

const keyOf = (key: string): string | number => (/^(?:0|[1-9]\d{0,14})$/.test(key) ? Number(key) : key)

// What stands before the first key: the root of JSONPath, jq, n8n and of scripts.
const ROOT = /^(?:\$node\[[^\]]*\]\.json|\$\('[^']*'\)\.(?:item|first\(\))\.json|\$json|\$input\.item\.json|\$)?/
const STEP = /\.\.|\.|\[(?<inside>(?:"(?:[^"\\]|\\.)*"?|'(?:[^'\\]|\\.)*'?|[^\]"'])*)\]?|(?<name>[^.[\]]+)/gy

/** Dotted steps, with or without a root, read as leniently as they can be without guessing. */
function steps(text: string): string | undefined {
  const root = ROOT.exec(text)?.[0] ?? ''
  const rest = text
    .slice(root.length)
    .replaceAll('?.', '.')
    .replace(/\s*\|\s*(?=\.)/g, '')
    .replace(/[.\s?]+$/, '')
  let path = '$'
  let deep = false
  let end = 0
  for (const { 0: step, groups, index } of rest.matchAll(STEP)) {
    end = index + step.length
    if (step === '..') deep = true
    if (step === '..' || step === '.') continue
    const written = groups?.name === undefined ? inBrackets(groups?.inside ?? '') : nameStep(groups.name)
    if (written === undefined) return undefined
    path += deep ? `..${written.replace(/^\./, '')}` : written
    deep = false
  }
  return end === rest.length ? path : undefined
}

function nameStep(name: string): string | undefined {
  const key = name.trim()
  if (key === '*') return '.*'
  const bare = /^(["'])(.*?)\1?$/.exec(key)?.[2] ?? key
  return bare === '' ? undefined : pathText([keyOf(bare)]).slice(1)
}

function inBrackets(inside: string): string | undefined {
  const text = inside.trim()
  if (text === '' || text === '*') return '[*]'
  const last = /^\(\s*@\.length\s*-\s*(\d+)\s*\)$/.exec(text)?.[1]
  if (last !== undefined) return `[-${last}]`
  const quoted = /^(["'])((?:[^\\]|\\.)*?)\1?$/.exec(text)
  if (quoted && !text.includes(',')) return `[${quoted[1]}${quoted[2]}${quoted[1]}]`
  // Filters, slices, several keys and places from the end are JSONPath already.
  if (/^[?'"]|[:,]|^-?\d+$/.test(text)) return `[${text}]`
  return pathText([text]).slice(1)
}
