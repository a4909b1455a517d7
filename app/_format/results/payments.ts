import type { RunPayment } from '@/app/_schemas'
import { shortenId } from '@/app/_ui/format'
import { formatNumber } from '@/app/_ui/format-number'
import { nameUnit } from '@/bricks/kit/safe/unit'

/** A payment of a run, or one that a dry run would make. */
export type PaymentRow = Omit<RunPayment, 'state'> & { state: RunPayment['state'] | 'would' | 'would_fail' }

type Asset = Pick<PaymentRow, 'token' | 'symbol' | 'coin'>

/** Returns one of the rows for each token among them. */
export const tokensOf = (rows: readonly Asset[]): (Asset & { token: string })[] => [
  ...new Map(rows.flatMap(({ token, symbol, coin }) => (token === undefined ? [] : [[token, { token, symbol, coin }] as const]))).values(),
]

/** Names an asset. A token’s address is added if its symbol, or the lack of one, does not tell it from the coin and the other `tokens`. */
export function unitOf({ token, symbol, coin }: Asset, tokens: readonly Asset[]): string {
  if (token === undefined) return coin
  if (symbol === undefined)
    return tokens.some((other) => other.token !== undefined && other.token !== token) ? `of token ${shortenId(token, 6, 4)}` : 'tokens'
  const symbols = new Map(tokens.flatMap((other) => (other.token && other.symbol ? [[other.token, other.symbol] as const] : [])))
  return nameUnit(token, coin, symbols.set(token, symbol), shortenId(token, 6, 4))
}

/** Adds up the amounts of each asset exactly: “0.4 ETH and 12 USDC”. */
export function totalOf(rows: readonly PaymentRow[], tokens: readonly Asset[] = tokensOf(rows)): string {
  const assets = new Map(rows.flatMap((row) => (row.amount === undefined ? [] : [[row.token ?? row.coin, row] as const])))
  return [...assets]
    .map(([asset, sample]) => {
      const amounts = rows.flatMap(({ token, coin, amount }) => ((token ?? coin) === asset ? (amount ?? []) : []))
      return `${formatNumber(sumOf(amounts))} ${unitOf(sample, tokens)}`
    })
    .join(' and ')
}

function sumOf(amounts: readonly string[]): string {
  const parts = amounts.map((amount) => amount.split('.'))
  const scale = parts.reduce((longest, [, fraction = '']) => Math.max(longest, fraction.length), 1)
  const sum = parts.reduce((total, [whole, fraction = '']) => total + BigInt(`${whole}${fraction.padEnd(scale, '0')}`), 0n)
  const digits = String(sum).padStart(scale + 1, '0')
  return `${digits.slice(0, -scale)}.${digits.slice(-scale)}`
}

/** How Safe calls describes a token transfer. It cannot read a symbol, so it gives the token’s address. */
const TRANSFER = /^Send (\S+) of the token (0x[0-9a-fA-F]{40}) to /

/** Names the token in a transfer’s description as the table of payments does, if the payments agree on its symbol. */
export const withTokenSymbol = (call: string, payments: readonly Asset[]): string =>
  call.replace(TRANSFER, (unchanged, amount: string, address: string) => {
    const [first, ...others] = payments.filter(({ token }) => token?.toLowerCase() === address.toLowerCase())
    const isKnown = first?.symbol !== undefined && others.every(({ symbol }) => symbol === first.symbol)
    return isKnown ? `Send ${amount} ${unitOf(first, tokensOf(payments))} to ` : unchanged
  })
