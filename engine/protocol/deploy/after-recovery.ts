import { formatTime } from './format-time'

/** What a recovered deployment lacks, because only its installation had it. */
const LOST = [
  'Alert channels and thresholds. Until there is a channel, no alert is sent.',
  'Status pages. Their old public URLs return 404, so publish the new ones.',
  'Gas budgets. Without one, spending has no limit.',
  'Automatic archiving of bundles and evidence, and its storage.',
  'Saved workflows, and any secrets that the recovered deployments do not use.',
  'Members, API tokens and read-only links, which an admin creates.',
  'The URL in each webhook sender, if this installation has another one.',
]

/**
 * Lists what must be set up again after a recovery. An installation that had all of the recovered deployments was restored, and lacks only
 * what has changed since its backup.
 */
export const listLostSettings = (recovered: readonly { existsHere: boolean }[]): { heading: string; items: string[] } => ({
  heading: recovered.every(({ existsHere }) => existsHere)
    ? 'Nodes keep none of the following. Set up again what has changed since the backup:'
    : 'Nodes keep none of the following. Set up again what you used:',
  items: LOST,
})

/** Says from when senders must repeat after a recovery or a restore. */
export const describeLostMessages = (sinceMs: number): string =>
  `Queued messages may have been lost. Senders must repeat every message that was accepted at or after ${new Date(sinceMs).toISOString()}.`

/** What an owner must know before senders repeat their messages. */
export const REPEAT_REMEDY =
  'Some of them may have run. A repeat runs again unless its message id is known or Dedupe still remembers it, so have them sent in order, and none from earlier.'

/** Nodes keep the arrival times of this many failed messages. */
export const MAX_FAILED_MESSAGES = 20

interface RecoveryOffer {
  isStatusUnknown?: boolean
  repeatFromMs?: number
  backfillFromMs?: number
  lostSeals?: readonly string[]
}

/** Lists what the owner of one recovered deployment must know or do. */
export const listRecoveryNotes = ({ isStatusUnknown, repeatFromMs, backfillFromMs, lostSeals = [] }: RecoveryOffer): string[] => [
  ...(isStatusUnknown
    ? ['It is paused, because its nodes were offline and may have missed a pause or a close. Resume it if it should run.']
    : []),
  ...(repeatFromMs === undefined ? [] : [`${describeLostMessages(repeatFromMs)} ${REPEAT_REMEDY}`]),
  ...(backfillFromMs === undefined
    ? []
    : [`Chain events since ${formatTime(backfillFromMs)} are backfilled, within the trigger’s backfill window.`]),
  ...lostSeals.map((name) => `No node has the sealed secret ${name}. Runs are refused until you run “phat deploy FILE --seal ${name}”.`),
]
