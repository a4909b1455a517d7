import { truncate } from '../truncate'

/** A summary names at most this many ids of each kind, so that it fits in a chat message. */
const MAX_NAMED_IDS = 10
const PAID = 'Paid '

/**
 * Returns the outputs of a delivered report from a Safe: the ids that it paid, those that it skipped, and a sentence about both. A skipped
 * id may be unpaid, because the owner can mark one as done to leave it out.
 *
 * @example
 * summarizeItems(['7', '8'], ['6']).summary // => 'Paid 2 items: 7, 8. Skipped 1 item that was already paid or marked as done: 6.'
 */
export function summarizeItems(paid: string[], skipped: string[]): { paid: string[]; skipped: string[]; summary: string } {
  const count = ({ length }: string[]) => `${length} ${length === 1 ? 'item' : 'items'}`
  const sentences = [
    ...(paid.length > 0 ? [`${PAID}${count(paid)}: ${listIds(paid)}.`] : []),
    ...(skipped.length > 0
      ? [`Skipped ${count(skipped)} that ${skipped.length === 1 ? 'was' : 'were'} already paid or marked as done: ${listIds(skipped)}.`]
      : []),
  ]
  return { paid, skipped, summary: sentences.join(' ') || 'All calls were made.' }
}

/** Names the first few ids, and counts the others. */
export function listIds(ids: readonly string[]): string {
  const named = ids.slice(0, MAX_NAMED_IDS).map((id) => truncate(id, 66))
  return `${named.join(', ')}${ids.length > named.length ? ` and ${ids.length - named.length} more` : ''}`
}

/**
 * Adds to such a summary what was paid in total, unless that is empty.
 * @example withTotal('Paid 2 items: 7, 8.', '400 USDC') // => 'Paid 400 USDC for 2 items: 7, 8.'
 */
export function withTotal(summary: string, total: string): string {
  if (total === '') return summary
  return summary.startsWith(PAID) ? `${PAID}${total} for ${summary.slice(PAID.length)}` : `${PAID}${total}. ${summary}`
}
