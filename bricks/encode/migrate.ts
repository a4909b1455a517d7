import type { Migrate } from '../kit'

/** Versions 1 and 2 ran with their example, and guessed a typed value’s type. Version 1 encoded a number that rounding distorts. */
export const migrate: Migrate = ({ settings }) => {
  const { format = 'abi' } = settings
  const hasTypes = format === 'abi' || format === 'scale'
  return { verdict: 'same', guessedInputTypes: true, settings: hasTypes ? { types: 'uint256 value', ...settings } : settings }
}
