import type { Migrate } from '../kit/definition/migration'

/** Version 1 wrote some numbers with an exponent. */
export const migrate: Migrate = ({ settings }) => ({ verdict: 'same', settings })
