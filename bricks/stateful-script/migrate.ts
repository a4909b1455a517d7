import type { Migrate } from '../kit'

/** Version 1 read a returned time in Unix seconds as milliseconds, which is now refused. Its state and its code are unchanged. */
export const migrate: Migrate = ({ settings }) => ({ verdict: 'same', settings })
