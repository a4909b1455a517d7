import { describeLostMessages } from '../../deploy/after-recovery'
import type { HealthFacts, Outstanding } from '../facts'
import { describeOpenItems, MAX_COUNTED, MESSAGES_LOST, openItemsSubjectOf } from '../open-items'
import { asSentence } from './as-sentence'
import type { Problem } from './finding'
import { beganTogether } from './symptoms'

/** Adds up the open items of all causes. */
export function totalOpenItems({ openItems = [] }: Pick<HealthFacts, 'openItems'>): Outstanding | null {
  if (openItems.length === 0) return null
  const count = openItems.reduce((sum, items) => sum + items.count, 0)
  return { count: Math.min(count, MAX_COUNTED), oldestMs: Math.min(...openItems.map(({ oldestMs }) => oldestMs)) }
}

const withLostMessages = (text: string, repeatFromMs: number | null | undefined): string =>
  repeatFromMs ? `${text} ${describeLostMessages(repeatFromMs)}` : text

/** Returns the public sentence about all of a deployment’s open items, whatever their causes. */
export const describeAllOpenItems = (facts: HealthFacts): string =>
  withLostMessages(describeOpenItems(totalOpenItems(facts)?.count ?? 0), facts.repeatFromMs)

/** Returns one problem for each cause of open items, the oldest first. Each has its own subject, so that an old one cannot silence the next. */
export function openItemProblems(facts: HealthFacts): Problem[] {
  const { openItems = [], failures, repeatFromMs, details } = facts
  const total = openItems.length > 1 ? totalOpenItems(facts)?.count : undefined
  const byAge = openItems.toSorted((a, b) => a.oldestMs - b.oldestMs)
  return byAge.map(({ cause: itemCause, count, oldestMs }) => {
    const headline = describeOpenItems(count, total)
    const first = details?.firstOpenItems.find(({ cause }) => cause === itemCause)
    const mayComeFromStreak = openItems.length === 1 || details?.failing?.code === itemCause
    const why = mayComeFromStreak && beganTogether(failures?.sinceMs, oldestMs) ? details?.explained : undefined
    return {
      cause: 'open_items',
      itemCause,
      subject: openItemsSubjectOf(itemCause),
      sinceMs: oldestMs,
      headline,
      harm: why?.headline,
      fix: why?.fix,
      message: itemCause === MESSAGES_LOST ? withLostMessages(headline, repeatFromMs) : headline,
      quotedRun: first?.runNumber,
      detail: first && `Run ${first.runNumber}: ${asSentence(first.reason)}`,
    }
  })
}
