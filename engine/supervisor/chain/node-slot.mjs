import { stopGroup } from '../processes.mjs'
import { startNode } from './anvil.mjs'

/**
 * Room for one chain beside the one that answers everybody.
 * @param {{ dir: string, log: string, note: (pid: number | undefined) => void, isStopping: () => boolean }} options
 */
export function openAside({ dir, log, note, isStopping }) {
  /** @type {number | undefined} */
  let pid
  /** The end of those before it. */
  let ended = Promise.resolve()
  /** Ends it, whatever it is at; done once none is left, also of those that somebody else is ending. */
  function end() {
    const last = pid
    pid = undefined
    if (last !== undefined)
      ended = Promise.all([ended, stopGroup(last)]).then(() => {
        if (pid === undefined) note(undefined)
      })
    return ended
  }
  return {
    end,
    /** Puts a running chain there instead. @param {number | undefined} other */
    hold(other) {
      pid = other
      note(other)
    },
    /** @type {import('./storage.mjs').Launch} */
    launch: (options) =>
      startNode({
        ...options,
        log,
        cwd: dir,
        note(started) {
          pid = started
          note(started)
          if (isStopping()) void end()
        },
      }),
  }
}
