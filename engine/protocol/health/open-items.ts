import { UNKNOWN_CAUSE } from '../record/lost-work'

/** Health counts a deployment’s queued triggers and open items only up to this number, because it is assessed for all deployments. */
export const MAX_COUNTED = 1_000

/** How the subjects of alerts about open items start. They cannot collide with those of data sources, which start with a brick’s id. */
export const OPEN_ITEMS_PREFIX = '(open items)'

/** Returns the subject of the alert about the open items that have one cause. */
export const openItemsSubjectOf = (cause: string): string => `${OPEN_ITEMS_PREFIX} ${cause}`

/** Returns the cause in such a subject. The alerts of releases up to 0.5.0 name none. */
export const itemCauseOfSubject = (subject: string): string => subject.slice(openItemsSubjectOf('').length) || UNKNOWN_CAUSE

/** Formats a count that stops at `MAX_COUNTED`. */
export const formatCapped = (count: number): string => `${count.toLocaleString('en-US')}${count >= MAX_COUNTED ? ' or more' : ''}`

/** One sentence about `count` open items, with the `total` if other causes have items too. It quotes no reason, so it may be public. */
export function describeOpenItems(count: number, total?: number): string {
  const share = total === undefined ? '' : ` for this cause, and ${formatCapped(total)} in all`
  return `Accepted work was not carried out: ${formatCapped(count)} ${count === 1 ? 'item is' : 'items are'} open${share}.`
}

/** The key of the open item that tells senders to repeat their messages. */
export const MESSAGES_LOST = 'messages_lost'

/** The key of the open item that holds a deployment’s calls. */
export const FENCE_KEY = 'fence'

/** The key of the open item about a recovered deployment’s settings. No work is lost, so health counts it as a finding of its own. */
export const SETTINGS_LOST = 'settings_lost'
