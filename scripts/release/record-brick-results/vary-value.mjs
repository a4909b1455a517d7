// Seeded changes to single values, which favour boundaries.

/**
 * @typedef {object} Material what a change may draw on
 * @property {() => number} random
 * @property {string[]} words the string literals of the brick’s source and tests
 * @property {string[]} numbers the numbers in the input and in its result
 * @property {[any, any][]} compared the operands of the comparisons that the input led to
 */

export const NUMBER = /-?\d+(?:\.\d+)?/g
const NUMBERS = [
  ...[
    '0',
    '1',
    '-1',
    '2',
    '10',
    '100',
    '255',
    '256',
    '-999',
    '0.5',
    '1.5',
    '2.5',
    '-0.5',
    '-2.5',
    '0.125',
    '1.005',
    '33.335',
    '0.000000015',
  ],
  ...['0.0000000000000000005', '9007199254740993', `${2n ** 64n}`, `${2n ** 255n}`, `${2n ** 256n - 1n}`, `-${2n ** 255n}`],
]
const MARKS = [
  ' ',
  '  ',
  '\t',
  '\n',
  '\r\n',
  '\u00a0',
  '\ufeff',
  'é',
  '€',
  '😀',
  '−',
  '0',
  '00',
  '0x',
  'e3',
  ...'"\'\\,;.:-+%&=?#/<>()[]{}_*@',
]
const AWKWARD = [null, true, false, 0, -1, 1.5, '', ' ', '0', 'text', [], {}, [null], [1, 2], { a: 1 }]
const STATUSES = [
  199, 200, 201, 202, 204, 206, 299, 300, 301, 304, 307, 399, 400, 401, 403, 404, 408, 409, 410, 413, 425, 429, 451, 499, 500, 503,
]

/** @template T @param {Pick<Material, 'random'>} material @param {readonly T[]} items @returns {T} */
export const pick = ({ random }, items) => /** @type {T} */ (items[Math.floor(random() * items.length)])

/** @param {any} operand */
const toNumber = (operand) =>
  typeof operand?.coefficient === 'bigint'
    ? Number(`${operand.coefficient}e${-operand.scale}`)
    : typeof operand === 'object'
      ? Number.NaN
      : Number(operand)

/** Moves a number by the gap between the operands of a comparison, so that they may become equal. @param {number} value @param {Material} material */
function closeGap(value, material) {
  const pairs = material.compared.map((pair) => pair.map(toNumber)).filter((pair) => pair.every(Number.isFinite))
  const own = pairs.filter((pair) => pair.includes(value))
  const isOwn = own.length > 0 && material.random() < 0.8
  const [a = 0, b = 1] = pick(material, isOwn ? own : pairs) ?? []
  const moved = isOwn ? (a === value ? b : a) : value + (b - a) * pick(material, [1, -1, 1, -1, 1000, -1000])
  return Number((moved + pick(material, [0, 0, 0, 1, -1])).toPrecision(15))
}

/** @param {string} text @param {Material} material */
function varyNumber(text, material) {
  const value = Number(text)
  const other = Number(pick(material, material.numbers) ?? 1)
  const changed = pick(material, [
    () => pick(material, NUMBERS),
    () => pick(material, material.numbers) ?? text,
    () => closeGap(value, material),
    () => closeGap(value, material),
    () => value + pick(material, [1, -1]),
    () => Number(pick(material, [-value, value * 10, value / 10, value + other, value - other, value * (1 + other / 100)]).toPrecision(15)),
    () => (text.includes('.') ? `${text}5` : `${text}.5`),
  ])()
  return String(changed)
}

/** Replaces one match of a pattern. @param {string} text @param {RegExp} pattern @param {Material} material @param {(match: string) => string} change */
function replaceOne(text, pattern, material, change) {
  const match = pick(material, [...text.matchAll(pattern)])
  return match ? text.slice(0, match.index) + change(match[0]) + text.slice(match.index + match[0].length) : text
}

/** @param {number} length @param {Material} material */
const varyLength = (length, material) => Math.max(0, Math.min(Math.round(closeGap(length, material)), 20_000))

/** @param {string} text @param {Material} material @returns {string} */
function varyText(text, material) {
  const { random, words } = material
  if (/^-?\d+(\.\d+)?$/.test(text) && random() < 0.8) return varyNumber(text, material)
  if (/^0x([\da-f]{64})+$/.test(text) && random() < 0.8)
    return replaceOne(text, /[\da-f]{64}/g, material, (word) => {
      const value = BigInt(/^-?\d+/.exec(varyNumber(`${BigInt(`0x${word}`)}`, material))?.[0] ?? 0)
      return BigInt.asUintN(256, value).toString(16).padStart(64, '0')
    })
  if (/^\s*[[{]/.test(text) && random() < 0.6) {
    try {
      return JSON.stringify(varyValue(JSON.parse(text), material, true))
    } catch {
      // The text only looks like JSON, and is changed as text.
    }
  }
  const mark = pick(material, MARKS)
  const word = pick(material, words) ?? ''
  const recase = (/** @type {string} */ part) => (part === part.toLowerCase() ? part.toUpperCase() : part.toLowerCase())
  const [from, to] = pick(
    material,
    material.compared.filter(([a]) => typeof a === 'string' && a !== '' && text.includes(a)),
  ) ?? ['', word]
  return pick(material, [
    () => pick(material, [` ${text}`, `${text} `, ` ${text} `, mark + text, text + mark, recase(text), '']),
    () => word,
    () => text.replace(from, () => to),
    () => replaceOne(text, NUMBER, material, (number) => varyNumber(number, material)),
    () => replaceOne(text, /\d+/g, material, (digits) => varyNumber(digits, material).padStart(digits.length, '0')),
    () => replaceOne(text, /[^\n\t,;<>"]+/g, material, (part) => pick(material, [word, word, '', ` ${part} `, part + mark, mark + part])),
    () => replaceOne(text, /\p{L}+/gu, material, (part) => pick(material, [word, recase(part), ` ${part} `])),
    () => replaceOne(text, /[\s\S]/gu, material, (character) => pick(material, ['', mark, character + mark, character + character])),
    () => replaceOne(text, /.*\n/g, material, (line) => pick(material, ['', line + line, `${line}\n`])),
    () => ((length) => text.slice(0, length).padEnd(length, text.at(-1) ?? 'x'))(varyLength(text.length, material)),
  ])()
}

/** The fields that identify a run or describe its wires. A change would make an input that the engine never gives. */
const FIXED = new Set(['inputTypes', 'deployment', 'bundle', 'run', 'ids', 'worker', 'state', 'failures'])
/** The fields whose values come from outside, and so may have any shape. */
const FREE = new Set(['inputs', 'headers', 'query', 'trigger'])

/**
 * Returns a copy of a stored value with one change.
 * @param {any} value @param {Material} material @param {boolean} [isFree] whether its shape may change @returns {any}
 */
export function varyValue(value, material, isFree = false) {
  const { random } = material
  if (isFree && random() < 0.06) return pick(material, AWKWARD)
  if (typeof value === 'string') return varyText(value, material)
  if (typeof value === 'boolean') return !value
  if (typeof value === 'number') {
    const changed = Number(varyNumber(String(value), material))
    return (isFree ? Number.isFinite(changed) : Number.isSafeInteger(changed)) ? changed + 0 : value + 1
  }
  if (value === null || value === undefined || value.$ !== undefined) return value ?? null
  if (Array.isArray(value) && value.length > 0) {
    const at = Math.floor(random() * value.length)
    if (!isFree || random() < 0.7) return value.with(at, varyValue(value[at], material, isFree))
    const resized = () =>
      Array.from({ length: Math.min(varyLength(value.length, material), 1100) }, (_, index) => value[index % value.length])
    return pick(material, [() => value.toSpliced(at, 1), () => [...value, value[at]], () => value.toReversed(), resized])()
  }
  const key = pick(
    material,
    Object.keys(value).flatMap((name) => (FIXED.has(name) && !isFree ? [] : FREE.has(name) || name === 'body' ? [name, name, name] : name)),
  )
  if (isFree && !Array.isArray(value) && (key === undefined || random() < 0.12)) {
    const { [key ?? '']: moved = '1', ...rest } = value
    return pick(material, [
      rest,
      {
        ...pick(material, [rest, value]),
        [pick(
          material,
          material.words.filter((word) => /^[\w-]+$/.test(word)),
        )]: moved,
      },
    ])
  }
  if (key === undefined) return value
  return {
    ...value,
    [key]: key === 'status' && !isFree ? pick(material, STATUSES) : varyValue(value[key], material, isFree || FREE.has(key)),
  }
}
