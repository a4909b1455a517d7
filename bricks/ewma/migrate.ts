import type { Migrate } from '../kit/definition/migration'

const CHANGE = 'After a chain trigger, it measures time by blocks instead of runs, so a spike within one block has no weight by half-life.'

/** Version 1 always used the time of the run. */
export const migrate: Migrate = ({ settings, isChainTriggered }) =>
  isChainTriggered === false ? { verdict: 'same', settings } : { verdict: 'corrected', change: CHANGE, settings }
