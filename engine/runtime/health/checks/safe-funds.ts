import type { Hex } from 'viem'
import type { Problem } from '../../../protocol/health/findings/finding'
import { openItemsSubjectOf } from '../../../protocol/health/open-items'
import { SHORT_OF_FUNDS } from '../../../protocol/settle/safe-batch/short-of-funds'
import { readShortfalls, type SafeShortfall } from '../../runs/safe/read-shortfall'
import type { Check, HealthDeps } from './check'

/** Finds the Safes that surely hold less than their unpaid payments. It reads a chain only for deployments whose items wait for funds. */
export const safeFundsCheck: Check = {
  name: 'safe/funds',
  title: 'The Safe’s balance',
  async plan(deps, running) {
    const awaited = running.length > 0 ? await deps.store.awaitedSafes(running.map(({ id }) => id)) : []
    const ids = new Set(awaited.map(({ deployment }) => deployment))
    return [...ids].map((id) => ({ ids: [id], read: (previous) => checkFunds(deps, id, previous) }))
  },
}

async function checkFunds(deps: HealthDeps, id: Hex, previous: readonly Problem[]): Promise<readonly Problem[]> {
  const shortfalls = await readShortfalls(deps, id)
  // A chain that cannot be read is a finding of its own, and says nothing new about the Safe.
  if (shortfalls.some(({ isRead }) => !isRead) && previous.length > 0) return previous
  const short = shortfalls.filter(({ state }) => state === 'short')
  const [first] = short
  if (!first) return []
  const describeStep = ({ amount, safe, chain }: SafeShortfall) =>
    `Send ${amount} to ${safe} on ${deps.chains.get(chain)?.settings.name ?? chain}.`
  return [
    {
      cause: 'safe_short_of_funds',
      // The items that wait for funds have this subject too, so they share one alert. It ends when they are paid, and not at the top-up.
      subject: openItemsSubjectOf(SHORT_OF_FUNDS),
      message: 'A Safe holds too little for its payments.',
      headline: short.length === 1 ? `The Safe needs ${first.amount} more.` : `${short.length} Safes need more funds.`,
      remedy: short.map(describeStep).join(' '),
    },
  ]
}
