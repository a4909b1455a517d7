/** Health counts a deployment’s queued triggers and open items only up to this number, because it is assessed for all deployments. */
export const MAX_COUNTED = 1_000

/** The subject of the alert about open items. It cannot collide with that of a data source, which starts with a brick’s id. */
export const OPEN_ITEMS_SUBJECT = '(open items)'

/** Formats a count that stops at `MAX_COUNTED`. */
export const formatCapped = (count: number): string => `${count.toLocaleString('en-US')}${count >= MAX_COUNTED ? ' or more' : ''}`

/** One sentence about a deployment’s open items. It does not quote their reasons, so it may be public. */
export const describeOpenItems = (count: number): string =>
  `Accepted work was not carried out: ${formatCapped(count)} ${count === 1 ? 'item is' : 'items are'} open.`

/** The key of the open item that tells senders to repeat their messages. */
export const MESSAGES_LOST = 'messages_lost'

/** The key of the open item that holds a deployment’s calls. */
export const FENCE_KEY = 'fence'

/** The key of the open item about a recovered deployment’s settings. No work is lost, so health counts it as a finding of its own. */
export const SETTINGS_LOST = 'settings_lost'
