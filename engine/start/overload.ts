import type { Overload } from '../runtime/world'

const overMs = 500
/** A thread that works for more of its time than this keeps answers waiting. */
const fullAt = 0.7
const longWaitMs = 500

/**
 * Tells what a process is short of. `activeMs`: for each kind of thread, how long it has had something to do; that includes waiting for a
 * processor that others have. `waitMs`: how long a request waits for its turn at a host.
 */
export function watchOverload(
  activeMs: readonly (() => number)[],
  waitMs: () => number,
  nowMs: () => number = () => performance.now(),
): () => Overload | undefined {
  const read = () => ({ atMs: nowMs(), active: activeMs.map((of) => of()) })
  let last = read()
  let isFull = false
  return () => {
    if (nowMs() - last.atMs >= overMs) {
      const now = read()
      isFull = now.active.some((ms, place) => ms - (last.active[place] ?? 0) > fullAt * (now.atMs - last.atMs))
      last = now
    }
    if (waitMs() > longWaitMs) return 'turns'
    return isFull ? 'processor' : undefined
  }
}
