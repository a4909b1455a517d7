import type { AlertRecord } from '../../adapters/prisma/store'
import { NO_OPEN_ITEMS } from '../../protocol/health/findings/causes'
import { itemCauseOfSubject } from '../../protocol/health/open-items'

const isAboutItems = ({ code }: AlertRecord): boolean => code === 'open_items'
const isOpen = ({ state }: AlertRecord): boolean => state === 'new' || state === 'told'

/**
 * Words the recovery of a cause of open items, which depends on the deployment’s other alerts. Once no item is left, one recovery stands
 * for all causes. Other alerts are returned unchanged.
 */
export function withItemRecovery(alert: AlertRecord, others: readonly AlertRecord[]): AlertRecord {
  if (!isAboutItems(alert) || alert.state !== 'over') return alert
  const otherCauses = others.filter(isAboutItems)
  if (otherCauses.some(isOpen))
    return { ...alert, overText: `The items with the cause ${itemCauseOfSubject(alert.subject)} are gone. Other items are still open.` }
  const isCovered = otherCauses.some(({ state }) => state === 'over')
  return isCovered ? { ...alert, state: 'rest' } : { ...alert, overText: NO_OPEN_ITEMS }
}

/**
 * Whether another cause has appeared since a cause of open items ended. The same work may only have changed its cause, as when a chain
 * cannot be read for one run, so the recovery waits. If the first cause then returns at once, it needs no second alert.
 */
export function isReplacedCause(ended: AlertRecord, others: readonly AlertRecord[]): boolean {
  const isNewer = ({ state, toldMs }: AlertRecord) => state === 'new' || (toldMs ?? 0) >= ended.nextMs
  return others.some((other) => isAboutItems(other) && isOpen(other) && isNewer(other))
}
