import type { Migrate } from '../kit'

/** Version 1 took fewer spellings of a value, and each of those means the same today. */
export const migrate: Migrate = ({ settings }) => ({ verdict: 'same', settings })
