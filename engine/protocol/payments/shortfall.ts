import { formatUnits, type Hex } from 'viem'
import { askForFunds } from '../settle/safe-batch/short-of-funds'
import type { Bounds } from './funding'

/** What a Safe holds and lacks of one asset. `unit` follows an amount in a sentence, as “ETH” does. */
export interface AssetFunds {
  unit: string
  decimals: number | undefined
  balance: bigint | undefined
  missing: Bounds
}

/** Whether a Safe can make its unpaid payments. */
export interface Shortfall {
  /** Undefined if the balance may or may not be enough. */
  state: 'short' | 'funded' | undefined
  /** What is missing, in words: “0.2 ETH and 12 USDC”. It starts with “at least” or “up to” unless it is exact. */
  amount: string
  /** What the Safe holds. It is set only without a `state`, and only if it could be read. */
  balance?: string
}

export const UNKNOWN_AMOUNT = 'an unknown amount'

const withUnit = (amount: bigint, { unit, decimals }: AssetFunds): string =>
  `${decimals === undefined ? `${amount} base units` : formatUnits(amount, decimals)} ${unit}`

/** Sums up the assets of one Safe. It is `funded` only if it surely has enough of each. */
export function shortfallOf(assets: readonly AssetFunds[]): Shortfall {
  if (assets.length === 0) return { state: undefined, amount: UNKNOWN_AMOUNT }
  const lacking = assets.filter(({ missing }) => missing.most !== 0n)
  if (lacking.length === 0) return { state: 'funded', amount: assets.map((funds) => withUnit(0n, funds)).join(' and ') }
  const short = lacking.filter(({ missing }) => missing.least > 0n)
  const isExact = lacking.every(({ missing }) => missing.least === missing.most)
  if (short.length > 0) {
    const amount = short.map((funds) => withUnit(funds.missing.least, funds)).join(' and ')
    return { state: 'short', amount: isExact ? amount : `at least ${amount}` }
  }
  const limits = lacking.flatMap((funds) => (funds.missing.most === undefined ? [] : withUnit(funds.missing.most, funds)))
  const amount = limits.length === lacking.length ? `up to ${limits.join(' and ')}` : UNKNOWN_AMOUNT
  const balances = lacking.flatMap((funds) => (funds.balance === undefined ? [] : withUnit(funds.balance, funds)))
  return { state: undefined, amount, ...(balances.length === lacking.length && { balance: balances.join(' and ') }) }
}

/** Tells the owner what to send. */
export function describeShortfall({ state, amount, balance }: Shortfall, safe: Hex): string {
  if (state === 'funded') return 'The Safe has been funded since. Do not send the amount again.'
  if (state === 'short') return askForFunds(amount, safe)
  const holding = balance === undefined ? 'Its balance could not be read.' : `It holds ${balance}.`
  return `The Safe may lack ${amount}. ${holding} Send anything that is still missing to ${safe}.`
}

/** Replaces that advice for an item whose payment is on its way. */
export const BEING_PAID = 'A later run is making this payment. Send no more funds for it.'
