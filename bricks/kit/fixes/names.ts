import { nearest } from './nearest'
import { type Attempts, oneByOne, tidy } from './reading'

const QUOTES = ['USDT', 'USDC', 'USD', 'EUR', 'GBP', 'CHF', 'JPY', 'BTC', 'ETH']

/** `ETH/USD` for a pair as exchanges write it: `eth-usd`, `ETH_USD`, `ETHUSD`. */
export function readingsOfPair(written: string): Attempts {
  const text = tidy(written).toUpperCase()
  const [base = '', quote, ...more] = text.split(/\s*[-_/:|\s]\s*/)
  if (quote !== undefined) return more.length === 0 ? oneByOne(written, [`${base}/${quote}`]) : []
  const end = QUOTES.find((one) => text.endsWith(one) && text.length > one.length + 1)
  return end === undefined ? [] : oneByOne(written, [`${text.slice(0, -end.length)}/${end}`])
}

/** One of a fixed set of choices, by its code or the name that people read, misspelled or in another case. */
export function readingsOfChoice(written: string, choices: readonly string[], names: Readonly<Record<string, string>> = {}): Attempts {
  const text = tidy(written)
  const called = Object.entries(names).find(([, name]) => name.toLowerCase() === text.toLowerCase())?.[0]
  return oneByOne(written, [called ?? nearest(text, choices)])
}

/** What other languages call the types of wires. */
const TYPES: Readonly<Record<string, string>> = {
  string: 'text',
  str: 'text',
  number: 'decimal',
  float: 'decimal',
  double: 'decimal',
  int: 'decimal',
  integer: 'decimal',
  uint256: 'decimal',
  int256: 'decimal',
  boolean: 'bool',
  object: 'json',
  any: 'json',
  date: 'time',
  datetime: 'time',
  timestamp: 'time',
  address: 'address(evm)',
  bytes32: 'bytes(32)',
}
const KINDS = ['decimal', 'text', 'json', 'bool', 'time', 'bytes', 'price']

/** A wire type for one of another language, a misspelled one, or `decimal[]`. */
export function readingsOfType(written: string): Attempts {
  const text = tidy(written).replaceAll(' ', '')
  const item = /^(?:array<(.+)>|(.+)\[\])$/i.exec(text)
  const one = (name: string): string | undefined => TYPES[name.toLowerCase()] ?? nearest(name, KINDS)
  if (!item) return oneByOne(written, [text, one(text)])
  const inside = item[1] ?? item[2] ?? ''
  return oneByOne(written, [`list<${inside}>`, `list<${one(inside)}>`])
}

/** A chain’s CAIP-2 id for its number. */
export const readingsOfChain = (written: string | number): Attempts => {
  const number = /^(?:eip155[:\s-]*)?(0x[0-9a-f]+|\d+)$/i.exec(tidy(String(written)))?.[1]
  return number === undefined ? [] : oneByOne(written, [`eip155:${BigInt(number)}`])
}

/** An address of a contract, out of a link of an explorer or without its 0x. */
export function readingsOfAddress(written: string): Attempts {
  const found = /(?:0x)?([0-9a-f]{40})(?![0-9a-f])/i.exec(tidy(written))?.[1]
  return found === undefined ? [] : oneByOne(written, [`0x${found}`])
}

/** A full address for one without its scheme. */
export function readingsOfUrl(written: string): Attempts {
  const text = tidy(written).replace(/^[<"']+|[>"']+$/g, '')
  return oneByOne(written, [text, /^[\w-]+(?:\.[\w-]+)+(?::\d+)?(?:[/?#].*)?$/.test(text) ? `https://${text}` : undefined])
}
