import type { Hex } from 'viem'
import { createMinuteCounts, restOfMinuteMs } from './minute-counts'
import { type RunGate, type Starter, tooManyMessages } from './run-gate'

/** Messages that are looked at for each run that may start: enough that a stranger’s noise does not stop the sender at once. */
const looksPerRun = 10

/** Messages that are looked at although no run may start any more, at the least: one may be a repeat, which is told its run. */
const fewestLateLooks = 10

/** Which messages are looked at, counted in this process. */
export interface MessageGate {
  /** Counts a message before anything of it is read. @throws {Fault} `too_many_messages`, `too_many_runs`. */
  look(sender: Starter & { messagesPerMinute: number }, atMs: number): void
}

export function createMessageGate(runs: Pick<RunGate, 'refusal'>): MessageGate {
  const counts = createMinuteCounts()
  const take = (kind: 'look' | 'late', deployment: Hex, most: number, atMs: number) => {
    const key = `${kind}/${deployment}`
    const isFree = counts.of(key, atMs) < most
    if (isFree) counts.add(key, atMs)
    return isFree
  }
  return {
    look(sender, atMs) {
      const { deployment, messagesPerMinute: most } = sender
      const full = runs.refusal(sender, atMs)
      if (full && !take('late', deployment, Math.max(most, fewestLateLooks), atMs)) throw full
      if (!full && !take('look', deployment, most * looksPerRun, atMs)) throw tooManyMessages(most, restOfMinuteMs(atMs))
    },
  }
}
