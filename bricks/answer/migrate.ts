import type { Migrate } from '../kit'

/** Version 1 guessed a typed value’s type, and refused the upper half of a `uint256`. */
export const migrate: Migrate = ({ settings }) => ({ verdict: 'same', guessedInputTypes: true, settings })
