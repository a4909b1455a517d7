import type { Hex } from 'viem'
import { writeOfSlot } from '../agree/due-rows'

/** A report that a run has signed and that is not on its chain. One that was lost, and then written by a later run, is not missing. */
export interface MissingWrite {
  runId: Hex
  slot: number
  /** When its run was created, and when that run left the queue. */
  dueMs: number
  startedMs: number
  /** When the last run before it was created that tried to read the sources. */
  previousRunMs?: number | null
  /** When it failed, or when it expires. Until then, later runs may count on it and find nothing due. Null if that is not known yet. */
  lostMs: number | null
  /** When the first run after `lostMs` began that had nothing to write in this slot. */
  idleMs: number | null
  /** Whether a later run has delivered this slot. */
  isOvertaken: boolean
  /** The other reports of its run that were delivered. */
  deliveredSlots: readonly number[]
  hasEnded: boolean
  hasReason: boolean
}

/** One target of a step that writes. A group’s report has the slot of one of its feeds. */
export interface WriteTarget {
  node: string
  slot: number
  chain: string
  /** The feed’s description, or null for a call. */
  feed: string | null
  isGrouped: boolean
  /** Whether every run writes it. */
  isUnconditional: boolean
}

/** A missing write that is still due, with the targets that its report can contain. */
export interface OwedWrite extends MissingWrite {
  target: WriteTarget
  targets: readonly WriteTarget[]
}

/** Returns the missing writes that no later run has made good. A call whose run has ended is left to the open items. */
export function owedWritesOf(missing: readonly MissingWrite[], all: readonly WriteTarget[]): OwedWrite[] {
  const calls = all.filter(({ feed }) => feed === null)
  const owed = [...new Set(missing.map(({ slot }) => slot))].flatMap((slot) => {
    const target = all.find((one) => one.slot === slot) ?? writeOfSlot(calls, slot)
    if (!target) return []
    const targets = target.isGrouped ? all.filter(({ isGrouped, chain }) => isGrouped && chain === target.chain) : [target]
    const writes = missing.filter((write) => write.slot === slot).map((write) => ({ ...write, slot: target.slot, target, targets }))
    if (target.feed === null) return writes.filter(({ hasEnded }) => !hasEnded)
    // A group’s later report may contain other feeds than the missing one.
    const isRepeated = targets.length === 1 || targets.every(({ isUnconditional }) => isUnconditional)
    const open = writes.filter(({ isOvertaken }) => !(isOvertaken && isRepeated))
    // Workers that cannot read a chain assume the step’s value on another chain, or else its last signed one. A run that finds nothing
    // due therefore proves nothing if the value has reached another chain, or if the step writes to no other.
    const elsewhere = all.filter(({ feed, chain }) => feed !== null && chain !== target.chain)
    if (elsewhere.length > 0 && !elsewhere.some(({ node }) => node === target.node)) return open
    const clearedMs = lastIdleMs(open)
    return open.filter(({ dueMs, deliveredSlots }) => dueMs > clearedMs || elsewhere.some((other) => deliveredSlots.includes(other.slot)))
  })
  return owed.sort((a, b) => a.dueMs - b.dueMs)
}

/** Returns when a run last found nothing due while no write was pending, so that it compared with the chain itself. */
function lastIdleMs(writes: readonly MissingWrite[]): number {
  const isPendingAt = (atMs: number) => writes.some(({ dueMs, lostMs }) => dueMs <= atMs && (lostMs === null || lostMs >= atMs))
  return Math.max(...writes.flatMap(({ idleMs }) => (idleMs === null || isPendingAt(idleMs) ? [] : idleMs)))
}
