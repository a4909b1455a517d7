import { FUNDED_DAYS, MIN_GAS_DAYS, roundUp } from '@/engine/server'

/** What is known about one deployment’s daily spending on a chain. */
export interface DailySpending {
  /** Null until its current version has run for a whole day (UTC). */
  measured: bigint | null
  /** What its schedule or its heartbeats guarantee. */
  atLeast: bigint
  /** The cost if every scheduled run writes. Null without a schedule, or without prices. */
  atMost: bigint | null
}

/** How long a balance lasts. Amounts are in the chain’s smallest unit. */
export interface Runway {
  /** The expected spending of the deployments for which it is known. */
  perDay: bigint
  /** Whether `perDay` assumes that every run of a new deployment writes, although some may be skipped. */
  isUpperBound: boolean
  /** Null if the balance or a deployment’s spending is unknown, unless the known spending already makes it short. Infinite if nothing is spent. */
  daysLeft: number | null
  /** What the balance lacks for 30 days of `perDay`, rounded up. Null if the balance is unknown. */
  toSend: bigint | null
}

/** Computes a runway. A deployment that has spent nothing may have been unable to write, so it is estimated like a new one. */
export function runwayOf(balance: bigint | null, deployments: readonly DailySpending[]): Runway {
  const expected = deployments.map(({ measured, atLeast, atMost }) => (measured ? (measured > atLeast ? measured : atLeast) : atMost))
  const perDay = expected.reduce((sum: bigint, amount) => sum + (amount ?? 0n), 0n)
  const isUpperBound = deployments.some(({ measured, atLeast, atMost }) => !measured && atMost !== null && atMost > atLeast)
  if (balance === null) return { perDay, isUpperBound, daysLeft: null, toSend: null }
  const days = perDay === 0n ? Number.POSITIVE_INFINITY : Number(balance) / Number(perDay)
  const missing = FUNDED_DAYS * perDay - balance
  return {
    ...{ perDay, isUpperBound },
    daysLeft: !expected.includes(null) || days < MIN_GAS_DAYS ? days : balance === 0n ? 0 : null,
    toSend: missing > 0n ? roundUp(missing) : 0n,
  }
}
