// What the earlier versions of Sources and Price oracle tell their owners about the price rule.

import { countProviders, MIN_PROVIDERS_APART, type Vote } from './compare'
import { DEFAULT_SPREAD_LIMIT, PRICE_SPREAD_LIMIT } from './limits'

type Settings = Readonly<Record<string, unknown>>

/** Joins the risks of a version into one sentence. Each is a clause that starts with a verb. */
export function describeRisks(clauses: readonly (string | false | undefined)[]): string | undefined {
  const risks = clauses.filter(Boolean)
  return risks.length > 0 ? `This version ${risks.join(', and ')}.` : undefined
}

/** Names the spread at which the former default of “Spread limit” stops a price. A limit that the owner chose stops every version. */
export function spreadRiskOf(
  { maxSpread = '0', spreadLimit }: { maxSpread?: string | undefined; spreadLimit?: string | undefined },
  voters: readonly Pick<Vote, 'source'>[],
): string | undefined {
  const limit = Math.max(Number(maxSpread), Number(DEFAULT_SPREAD_LIMIT))
  const isAtRisk = spreadLimit === DEFAULT_SPREAD_LIMIT && limit < Number(PRICE_SPREAD_LIMIT)
  if (!isAtRisk || countProviders(voters) < MIN_PROVIDERS_APART) return undefined
  return `gives no price while markets are more than ${limit}\u00a0% apart, as real markets are in a crash`
}

/** Names a stablecoin in which several sources quote beside one in dollars. `coins` has each source’s unconverted stablecoin, if any. */
export function stablecoinRiskOf(coins: readonly (string | undefined)[]): string | undefined {
  const repeated = coins.find((coin, at) => coin !== undefined && coins.indexOf(coin) < at)
  if (repeated === undefined || !coins.includes(undefined)) return undefined
  return `lets markets in ${repeated} outvote those in dollars if that coin loses its peg`
}

const FORMER_DEFAULTS = {
  spreadLimit: { value: DEFAULT_SPREAD_LIMIT, title: '“Spread limit”', risk: 'a crash can still stop the price' },
  minSources: { value: 3, title: '“Min sources”', risk: 'one market that is far off still stops the price while only three answer' },
}

/**
 * Offers to clear those of the settings `keys` that hold their former default. Templates and graphs restored from a bundle store such
 * values, and nothing tells them from typed ones, so a plain upgrade keeps them.
 */
export function askToClearDefaults(upgraded: Settings, keys: readonly (keyof typeof FORMER_DEFAULTS)[]) {
  const stored = keys.filter((key) => upgraded[key] === FORMER_DEFAULTS[key].value)
  if (stored.length === 0) return undefined
  const kept = stored.map((key) => FORMER_DEFAULTS[key])
  const titles = kept.map(({ title }) => title).join(' and ')
  const risks = kept.map(({ title, value, risk }) => `The upgrade keeps ${title} at ${value}, so ${risk}.`)
  return {
    question: `${risks.join(' ')} Clear ${titles}, unless you want that.`,
    keep: `Upgrade, keep ${titles}`,
    loosen: `Upgrade, clear ${titles}`,
    settings: Object.fromEntries(Object.entries(upgraded).filter(([key]) => !stored.some((one) => one === key))),
  }
}
