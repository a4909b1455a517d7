import { formatUnits, parseUnits } from 'viem'
import type { OpenItem } from '@/app/_schemas'
import { lowerHex } from '@/bricks/kit/safe/payload'
import { shortfallRemedy, splitShortfall } from '@/engine/server'

type Shortfall = Omit<NonNullable<OpenItem['shortfall']>, 'mayRepeatWork' | 'chain'> & { chain: string }

/** What has happened since an item found its Safe short. */
export interface ShortfallFacts {
  /** Whether the item is a list’s row that a later run has found payable. */
  isTaken: boolean
  /** Whether a later run is making this item’s payment, and has not ended. */
  isPaying: boolean
  /** The Safe’s balance in base units. It is absent if it is unknown, or if other payments are about to leave it. */
  holding?: { balance: bigint; decimals: number } | undefined
}

const PAYING = 'A later run is paying from the Safe. Send no more funds until that payment is final.'
const FUNDED = 'The Safe has been funded since. Do not send the amount again.'

/** Brings an item’s shortfall and remedy up to date. They are stored at the last attempt, and stay until a payment is final. */
export function updateShortfall(
  stored: { shortfall: Shortfall; remedy: string },
  { isTaken, isPaying, holding }: ShortfallFacts,
): { shortfall: Shortfall | undefined; remedy: string } {
  const { shortfall } = stored
  const { needed, advice } = splitShortfall(stored.remedy)
  const before = (sentence: string) => `${sentence} ${advice}`.trim()
  if (isPaying) return { shortfall: { ...shortfall, state: 'paying' }, remedy: before(PAYING) }
  if (isTaken) return { shortfall: undefined, remedy: advice }
  if (!needed || !holding) return stored
  const missing = parseUnits(needed.amount, holding.decimals) - holding.balance
  if (missing <= 0n) return { shortfall: { ...shortfall, state: 'funded' }, remedy: before(FUNDED) }
  const amount = shortfall.amount.replace(/[\d.]+/, formatUnits(missing, holding.decimals))
  return { shortfall: { ...shortfall, amount, state: 'short' }, remedy: before(shortfallRemedy(amount, lowerHex(shortfall.safe), needed)) }
}
