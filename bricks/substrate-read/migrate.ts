import type { Migrate } from '../kit'
import { substrateReadConfig } from './config'

/** Version 1 read the example if no entry was chosen. It took fewer spellings of a value, and each of those means the same today. */
export const migrate: Migrate = ({ settings }) => ({
  verdict: 'same',
  guessedInputTypes: true,
  settings: { entry: substrateReadConfig.shape.entry.parse(undefined), ...settings },
})
