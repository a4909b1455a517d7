/** The most sources of one Sources brick. */
export const MAX_SOURCES = 8

/** The max length of the name of a source or a value, which is also that of a feed’s description. */
export const MAX_NAME_LENGTH = 64

/** The default of “Max spread”, in percent. */
export const DEFAULT_MAX_SPREAD = '5'

/** The default of “Spread limit” for a number that is not a price, in percent. */
export const DEFAULT_SPREAD_LIMIT = '25'

/** The default of “Spread limit” for a price: a factor of three. In the crash of 10 October 2025, the two closest markets were up to a factor of two apart. */
export const PRICE_SPREAD_LIMIT = '200'

/** Unless the owner types a minimum, this many sources are enough for a price. */
export const MAX_DEFAULT_MIN_PRICES = 3

/** The default number of sources that must answer: more than half. */
export const defaultMinSources = (count: number): number => Math.floor(count / 2) + 1

/** The max length of opening hours, which is enough for many years of holidays. */
export const MAX_HOURS_LENGTH = 4000

/** The default time over which a pool’s price is averaged. */
export const DEFAULT_WINDOW_MS = 1_800_000

/** With a shorter window, a few blocks would decide a pool’s average. */
export const MIN_WINDOW_MS = 600_000
