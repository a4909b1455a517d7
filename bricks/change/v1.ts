import { changeAt } from './definition'

/** Version 1 ignores a base of 0, and forgets a value whose event is older than the window. */
export default {
  ...changeAt(1, { fromZero: false, eventsHold: false }),
  replaced: {
    differs: () =>
      'Change over time misses a move away from 0, and a move after a chain event was quiet for longer than the window; version 2 reports both.',
  },
}
