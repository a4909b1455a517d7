import type { Migrate } from '../kit/definition/migration'

export const migrate: Migrate = ({ settings }) => ({
  verdict: 'corrected',
  change: 'The average restarts after a long gap between runs, and uses the time of the block after a chain trigger.',
  settings,
})
