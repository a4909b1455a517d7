import { decodeAbiParameters, getAddress, size, toHex } from 'viem'
import { currencySetting, type Exact, Fault, type Host, truncate, writeDecimal } from '../../../../bricks/kit'
import { type BlockContext, callOptional } from '../../../../bricks/kit/feeds/optional-call'
import { toSignificant } from '../../../../bricks/kit/numbers/significant'
import { callWords } from '../../../../bricks/kit/onchain/reading'
import { symbolOf } from '../../../../bricks/kit/pairs/match-pair'
import type { PriceEntry } from '../../../../bricks/kit/sources/price-entries'
import type { ListedSource } from '../../../../bricks/kit/sources/schema'
import { bytes32Text } from '../../../../bricks/kit/types/same-value'
import type { AddressQuery, AddressQuestion } from './candidate'
import type { KnownChain } from './known-chains'

/** What every step of one probe shares. */
export interface Probe {
  query: AddressQuery
  /** The checksummed address. */
  address: string
  at: BlockContext
  http: Host['http']
  nowMs: number
  known: KnownChain
  /** The pair of the query or of the list, if there is one yet. */
  pair: string | undefined
  /** The entries of the list that the source would join, except URLs. */
  listed: readonly PriceEntry[]
  listedUrls: readonly ListedSource[]
}

/** A source that a probe has found. Its amounts are in `currency`. */
export interface Found {
  entry: PriceEntry
  title: string
  price: Exact
  /** The symbols in which its price is shown. */
  symbols: [base: string, quote: string]
  currency: string
  /** For a pool: the trade that moves it by 2 %. */
  depth?: Exact
  /** Continues the summary. */
  detail?: string
  assumptions: string[]
  warnings: string[]
  /** Set if a warning should keep it from being proposed. */
  isDoubtful?: boolean
}

/** What an address turned out to be. */
export interface ProbedAddress {
  summary: string
  /** The currency that is priced, and the quote to propose if it must not be USD. */
  base: string
  quote?: string | undefined
  found: Found[]
  questions: AddressQuestion[]
  notes: string[]
}

export interface Token {
  address: string
  decimals: number
  symbol: string
}

/** Returns the address that a view function gives, if it gives one. */
export async function callAddress({ at }: Probe, to: string, signature: string, ...args: (bigint | string)[]): Promise<string | undefined> {
  const [word] = (await callWords(at, to, signature, ...args)) ?? []
  return word && word < 1n << 160n ? getAddress(toHex(word, { size: 20 })) : undefined
}

/** Returns the text that a view function gives as a string or a `bytes32`. Anyone chooses such a text, so only printable ASCII is kept. */
export async function callText({ at }: Probe, to: string, signature: string, maxLength: number): Promise<string> {
  const result = await callOptional(at, to, signature)
  if (!result) return ''
  try {
    const text = size(result) === 32 ? (bytes32Text(result.toLowerCase()) ?? '') : decodeAbiParameters([{ type: 'string' }], result)[0]
    return truncate(
      text
        .replace(/\0+$/, '')
        .replace(/[^ -~]/gu, '?')
        .trim(),
      maxLength,
    )
  } catch {
    // A fallback function can return anything.
    return ''
  }
}

/**
 * Reads a token’s decimals and symbol. A main coin keeps its usual symbol, whatever its contract says, such as USD₮0 for USDT. Returns
 * undefined if the address is no token.
 */
export async function readToken(probe: Probe, address: string): Promise<Token | undefined> {
  const coin = probe.known.coins.find((each) => isSameAddress(each.address, address))
  const [[decimals] = [], balance, symbol] = await Promise.all([
    callWords(probe.at, address, 'decimals()'),
    callWords(probe.at, address, 'balanceOf(address)', address),
    coin?.symbol ?? callText(probe, address, 'symbol()', 20),
  ])
  return decimals !== undefined && decimals <= 36n && balance
    ? { address, decimals: Number(decimals), symbol: symbol || 'TOKEN' }
    : undefined
}

export const isSameAddress = (a: string | undefined, b: string | undefined): boolean =>
  a !== undefined && a.toLowerCase() === b?.toLowerCase()

/** Returns a symbol as a pair can hold it. */
export const toCurrency = (symbol: string): string => currencySetting().safeParse(symbolOf(symbol).slice(0, 20)).data ?? 'TOKEN'

/** Writes an amount for people, such as 2,400.5. */
export function showNumber(amount: Exact, digits = 6): string {
  const [whole = '', fraction] = writeDecimal(toSignificant(amount, digits)).split('.')
  return whole.replace(/\B(?=(?:\d{3})+$)/g, ',') + (fraction ? `.${fraction}` : '')
}

/** Builds the refusal of an address. */
export const unsupported = (message: string, remedy = WHAT_WORKS): Fault => new Fault('address_unsupported', message, { remedy })

const WHAT_WORKS =
  'Enter the address of a token, a pool of Uniswap v3’s kind, a Curve stable pool, a vault, a staking contract, or another oracle’s feed.'
