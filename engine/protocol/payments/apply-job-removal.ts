import type { Hex } from 'viem'
import { isInFlight, type Payment, withOwnItem } from './payment'
import { jobRemoved } from './texts'

/** Drops the unpaid rows of a job that the newest version lacks. A row keeps the stored item that stands for it, if it has one. */
export function applyJobRemoval(stored: readonly Payment[], activeRuns: ReadonlySet<Hex>, atMs: number): Payment[] {
  return stored.map((row) => {
    const isOwed = row.state === 'held' || (row.state === 'due' && !isInFlight(row, activeRuns))
    if (!isOwed) return row
    const dropped: Payment = { ...row, ...jobRemoved(row), state: 'dropped' }
    const needsItem = row.itemRunId === null && row.dismissedMs === null
    return needsItem ? withOwnItem(dropped, atMs) : dropped
  })
}
