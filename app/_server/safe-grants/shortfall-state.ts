import { formatUnits } from 'viem'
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
  /** The Safe’s balance in base units, if it is known. `owed` covers all of the deployment’s unpaid work, and is undefined in any doubt. */
  holding?: { balance: bigint; decimals: number; owed: bigint | undefined } | undefined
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
  if (!holding || shortfall.amount.includes(' base units ')) return stored
  const { balance, decimals, owed } = holding
  const withUnit = (amount: bigint) => shortfall.amount.replace(/^(at least )?[\d.]+/, formatUnits(amount, decimals))
  if (!needed || owed === undefined) {
    const holds = withUnit(balance)
    const sentence = `The Safe needed ${shortfall.amount} more at the last attempt, and now holds ${holds}. Send anything that is still missing to ${shortfall.safe}.`
    return { shortfall: { ...shortfall, balance: holds }, remedy: before(sentence) }
  }
  if (balance >= owed) return { shortfall: { ...shortfall, state: 'funded' }, remedy: before(FUNDED) }
  const amount = withUnit(owed - balance)
  const remedy = shortfallRemedy(amount, lowerHex(shortfall.safe), { ...needed, amount: formatUnits(owed, decimals) })
  return { shortfall: { ...shortfall, amount, state: 'short' }, remedy: before(remedy) }
}
