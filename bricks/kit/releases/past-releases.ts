/** The releases that gave some brick versions other results than today, newest first. They share version numbers, so commits name them. */
export const PAST_RELEASES = ['50df2656', '48f47810', 'ea396256', 'bcccaf7'] as const

/** One of {@link PAST_RELEASES}. */
export type PastRelease = (typeof PAST_RELEASES)[number]

const VERSIONS: Readonly<Record<PastRelease, string>> = { '50df2656': '0.2.0', '48f47810': '0.2.0', ea396256: '0.1.0', bcccaf7: '0.1.0' }

/** Names a release in messages, such as `0.2.0 (48f47810)`. */
export const describeRelease = (release: PastRelease): string => `${VERSIONS[release]} (${release})`

/** The rules that were added to brick versions after their release, each with the first release that had it. */
const ADDED_IN = {
  /** EWMA warns of a result that rounds to 0. */
  zeroAverageWarning: 'ea396256',
  /** Price oracle leaves out closed markets, maps two more symbols, and names a missing USDT rate. */
  updatedMarkets: 'ea396256',
  /** A timestamp may be a regional date, such as 20.11.2026. */
  regionalDates: '50df2656',
  /** Readers of tables and lists check for input that they may misread. */
  readerChecks: '50df2656',
} as const satisfies Record<string, PastRelease>

/**
 * Whether a past release had a rule.
 * @example hadRule('48f47810', 'readerChecks') // => false
 */
export const hadRule = (release: PastRelease, rule: keyof typeof ADDED_IN): boolean =>
  PAST_RELEASES.indexOf(release) <= PAST_RELEASES.indexOf(ADDED_IN[rule])
