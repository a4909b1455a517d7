import { accountsCheck } from './accounts'
import { answerGasCheck } from './answer-gas'
import { backupsCheck } from './backups'
import { changedBricksCheck } from './changed-bricks'
import type { Check } from './check'
import { committeeCheck } from './committee'
import { enclavesCheck } from './enclaves'
import { forkCheck } from './fork'
import { fundsCheck } from './funds'
import { lostSettingsCheck } from './lost-settings'
import { reachCheck } from './reach'
import { safeFundsCheck } from './safe-funds'
import { safeExcessCheck } from './safe-watch'
import { safeGrantsCheck } from './safes'
import { skippedEventsCheck } from './skipped-events'
import { sourcesCheck } from './sources'
import { transactionsCheck } from './transactions'
import { groupsCheck, writersCheck } from './writers'

/** The checks that every request repeats, because their cost does not grow with the number of deployments. */
export const CHAIN_CHECKS: readonly Check[] = [reachCheck, fundsCheck, accountsCheck]

/** The checks that pages repeat, so that they show a freeze, a grant or a corrected version at once. */
export const PAGE_CHECKS: readonly Check[] = [
  ...CHAIN_CHECKS,
  groupsCheck,
  writersCheck,
  safeGrantsCheck,
  safeFundsCheck,
  lostSettingsCheck,
  changedBricksCheck,
]

const MAX_PAGE_DEPLOYMENTS = 50

/** Returns the checks of a request for the deployments `ids`, or for all. */
export const checksOfRequest = (ids?: readonly string[]) => (ids && ids.length <= MAX_PAGE_DEPLOYMENTS ? PAGE_CHECKS : CHAIN_CHECKS)

/** The checks that an engine runs every minute. It stores their problems for all other readers. */
export const ALL_CHECKS: readonly Check[] = [
  ...PAGE_CHECKS,
  safeExcessCheck,
  enclavesCheck,
  sourcesCheck,
  committeeCheck,
  transactionsCheck,
  skippedEventsCheck,
  forkCheck,
  answerGasCheck,
  backupsCheck,
]
