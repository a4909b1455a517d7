import type { Migrate } from '../kit/definition/migration'

const CHANGE =
  'After a chain trigger, it counts by the time of the block, so events that are caught up after downtime are no longer dropped.'

/** Version 1 always used the time of the run. Its stored times are no earlier than their blocks, so they still count. */
export const migrate: Migrate = ({ settings, isChainTriggered }) =>
  isChainTriggered === false ? { verdict: 'same', settings } : { verdict: 'corrected', change: CHANGE, settings }
