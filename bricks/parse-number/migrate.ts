import type { Migrate } from '../kit'

/** Version 1 read 0,125 as 125 if the comma separated thousands. Such a number is now refused. */
export const migrate: Migrate = ({ settings }) => ({ verdict: 'same', settings })
