import type { Hex } from 'viem'
import { TRIGGER_SLOT } from '../chain-watch/event-retry'
import { type Payment, withOwnItem } from './payment'
import { runEnded } from './texts'

/** A run that has ended without a signed report, and the open item of its trigger, if it has had one. */
interface EndedRun {
  run: { id: Hex; number: number; reason: string }
  item: { closedAs: string | null } | null
  atMs: number
}

/** Holds the rows that such a run had chosen. They share the fate of its item, or else become items of their own. */
export function applyAbandoned(stored: readonly Payment[], { run, item, atMs }: EndedRun): Payment[] {
  return stored.map((row) => {
    if (row.state !== 'due' || row.runId !== run.id || row.itemRunId !== null) return row
    const held: Payment = { ...row, ...runEnded(row, run), state: 'held' }
    if (item?.closedAs === 'dismissed') return { ...held, dismissedMs: atMs }
    if (item?.closedAs !== null) return withOwnItem(held, atMs)
    return { ...held, itemRunId: run.id, itemRunNumber: run.number, itemSlot: TRIGGER_SLOT, openedMs: atMs }
  })
}
