import type { Migrate } from '../kit/definition/migration'

/** Version 1 had no expected range. */
export const migrate: Migrate = ({ settings }) => ({ verdict: 'same', settings })
