import type { Migrate } from '../kit/definition/migration'

/** Version 1 stored the same state. It had no signal, and could send a message again if a call of the same run failed. */
export const migrate: Migrate = ({ settings }) => ({ verdict: 'same', settings })
