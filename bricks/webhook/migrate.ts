import type { Migrate } from '../kit'

/** Version 1 had one signature format, which today’s defaults describe. Its messages keep their ids. */
export const migrate: Migrate = ({ settings }) => ({ verdict: 'same', settings })
