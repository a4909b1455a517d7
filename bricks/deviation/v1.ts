import { deviationAt } from './definition'

/** Version 1 compares its input with every feed that it guards, whatever is written to that feed. */
export default {
  ...deviationAt(1, { clock: ({ nowMs }) => nowMs, compareFeeds: (feeds) => ({ baselines: feeds }) }),
  replaced: {
    differs: ({ direction = 'either' }: { direction?: string | undefined }) =>
      direction === 'either'
        ? 'Deviation compares its input with the feed even if a Formula or another brick changes the value in between, and can then skip a real move; later versions compare like with like.'
        : 'After a chain trigger, Deviation measures the heartbeat by the time of the run; later versions use the time of the block.',
  },
}
