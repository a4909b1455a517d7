// The variants of an id’s unpaid requests. Open items of 0.5.0 were migrated with these names, so they cannot change.

import type { Hex } from 'viem'

/** A polled row whose id was paid with other calls. It is one row, however often its calls change. */
export const CHANGED = 'changed'

/** New work whose id comes from the workflow’s state, and was paid before with the same calls. That payment does not settle it. */
export const reusedVariant = (callsHash: Hex): string => `${callsHash}-reused`
