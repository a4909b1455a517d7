// Pages import this list, so its module must not load zod.

import type { RunStatus } from './statuses'

/** The statuses in which an owner may cancel a run, because nothing has been sent to a chain and no effect is due. */
export const CANCELLABLE: readonly RunStatus[] = ['due', 'observing', 'attesting']
