import type { Migrate } from '../kit/definition/migration'

export const migrate: Migrate = ({ settings }) => ({
  verdict: 'corrected',
  change: 'It also reports a move away from 0, and a move after a chain event was quiet for longer than the window.',
  settings,
})
