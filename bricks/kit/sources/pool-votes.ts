import { absolute, compareDecimals, type Exact, medianOf, readDecimal, subtract, writeDecimal } from '..'
import type { Vote } from './compare'
import { isWithinSpread, type Spread } from './majority'

/** A vote that may be a pool’s. A pool’s `amount` is its average, and it has shown every price from there to `latest`. */
export interface PoolVote extends Vote {
  latest?: string | undefined
}

/** A source’s answer, and the amount that it votes for. */
export interface CastVote<Each> extends Vote {
  answer: Each
}

export const isPool = ({ latest }: PoolVote): boolean => latest !== undefined

/** Returns the price nearest to `target` that a source has shown. */
export function nearestShown({ amount, latest = amount }: PoolVote, target: Exact): Exact {
  return medianOf([readDecimal(amount), readDecimal(latest), target], 'lower') ?? target
}

/** Whether a source has shown a price, give or take the spread. */
export const hasShown = (source: PoolVote, price: Exact, spread: Spread): boolean =>
  isWithinSpread(nearestShown(source, price), price, spread)

/** Whether a pool has not reached a price yet, but has covered at least half of the way there from its average. */
export function isCatchingUp(source: PoolVote, price: Exact, spread: Spread): boolean {
  const reached = nearestShown(source, price)
  const [covered, left] = [distance(reached, readDecimal(source.amount)), distance(reached, price)]
  return !hasShown(source, price, spread) && compareDecimals(covered, left) >= 0
}

const distance = (a: Exact, b: Exact): Exact => absolute(subtract(a, b))

/**
 * Gives each source one amount. A pool takes the exchange that is nearest to its latest price, and comes as close to it as the prices that
 * it has shown allow. Without an exchange, the pools’ averages take that role, so a latest price alone never moves the result.
 */
export function castVotes<Each extends PoolVote>(answers: readonly Each[]): CastVote<Each>[] {
  const exchanges = answers.filter((answer) => !isPool(answer))
  const targets = (exchanges.length > 0 ? exchanges : answers).map(({ amount }) => readDecimal(amount))
  return answers.map((answer) => {
    const { source, amount, latest } = answer
    if (latest === undefined) return { source, amount, answer }
    const distanceOf = (target: Exact) => distance(target, readDecimal(latest))
    const [target] = targets.toSorted((a, b) => compareDecimals(distanceOf(a), distanceOf(b)) || compareDecimals(a, b))
    return { source, amount: target ? writeDecimal(nearestShown(answer, target)) : amount, answer }
  })
}
