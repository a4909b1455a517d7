import type { FailureStatus, RunSummary } from '@/app/_schemas'
import type { Tone } from '@/app/_ui/display/badge'

/** The label and tone of each run status. */
export const statusLabels = {
  due: { text: 'Due', tone: 'run' },
  queued: { text: 'Queued', tone: 'idle' },
  observing: { text: 'Observing', tone: 'run' },
  attesting: { text: 'Attesting', tone: 'run' },
  settling: { text: 'Settling', tone: 'run' },
  retrying: { text: 'Retrying a message', tone: 'warn' },
  settled: { text: 'Settled', tone: 'ok' },
  sent: { text: 'Sent', tone: 'ok' },
  partly_settled: { text: 'Partly settled', tone: 'warn' },
  skipped: { text: 'Skipped', tone: 'idle' },
  refused: { text: 'Refused', tone: 'bad' },
  failed: { text: 'Failed', tone: 'bad' },
  cancelled: { text: 'Cancelled', tone: 'idle' },
} as const

/** Whether a run ended without doing all that it should have. */
export const isFailureStatus = (status: string): status is FailureStatus => ['failed', 'refused', 'partly_settled'].includes(status)

/** A run’s status as it is written inside a sentence. */
export const wordOfStatus = (status: RunSummary['status']): string => statusLabels[status].text.toLowerCase()

/**
 * Says how one or several runs ended, in the words of their statuses. Without statuses, it uses a phrase that is no status’s word.
 * @example describeEnding(['refused', 'failed'], 3) // 'were refused or failed'
 */
export function describeEnding(statuses: readonly FailureStatus[] | undefined, runs: number): string {
  const phrases = statuses?.map((status) => `${status === 'failed' ? '' : runs === 1 ? 'was ' : 'were '}${wordOfStatus(status)}`)
  return phrases?.join(' or ') || 'did not succeed'
}

/** Describes the runs that did not succeed since the last one that did: “The last 3 runs were refused”. */
export const describeStreak = (statuses: readonly FailureStatus[] | undefined, runs: number): string =>
  `The last ${runs === 1 ? 'run' : `${runs.toLocaleString('en-US')} runs`} ${describeEnding(statuses, runs)}`

/** The states that differ for a run that delivers only messages to another chain. Their arrival is not checked, so it never “settles”. */
const messageStatusLabels: Partial<Record<RunSummary['status'], { text: string; tone: Tone }>> = {
  settling: { text: 'Sending', tone: 'run' },
  settled: statusLabels.sent,
  partly_settled: { text: 'Partly sent', tone: 'warn' },
}

/** Returns the label and tone of a run’s status. */
export const labelOfStatus = (status: RunSummary['status'], messageOnly = false) =>
  (messageOnly && messageStatusLabels[status]) || statusLabels[status]

/** The state of a listed run. A run that only sent messages is “Sent”, and one that waits for a failing message is not merely settling. */
export const labelOfSummary = ({
  status,
  queued,
  retryingSinceMs,
  offChain,
  messageOnly,
}: Pick<RunSummary, 'status' | 'queued' | 'retryingSinceMs' | 'offChain' | 'messageOnly'>) => {
  if (queued) return statusLabels.queued
  return retryingSinceMs !== undefined ? statusLabels.retrying : offChain ? statusLabels.sent : labelOfStatus(status, messageOnly)
}
