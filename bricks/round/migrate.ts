import type { Migrate } from '../kit'

/** Version 1 rounded to two decimals by default. */
export const migrate: Migrate = ({ settings }) => ({
  verdict: 'same',
  settings: settings.to === 'step' ? settings : { ...settings, digits: settings.digits ?? 2 },
})
