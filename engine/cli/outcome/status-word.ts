import type { RunSummary } from '../follow-runs'

const MESSAGE_WORDS: Partial<Record<RunSummary['status'], string>> = { settling: 'sending', settled: 'sent', partly_settled: 'partly sent' }

/** Returns the word for a run’s state that the app’s pages use, in lower case. */
export function statusWord({
  status,
  queued,
  retryingSinceMs,
  offChain,
  messageOnly,
}: Pick<RunSummary, 'status' | 'queued' | 'retryingSinceMs' | 'offChain' | 'messageOnly'>): string {
  if (queued) return 'queued'
  if (retryingSinceMs !== undefined) return 'retrying a message'
  if (offChain) return 'sent'
  return (messageOnly && MESSAGE_WORDS[status]) || status.replace('_', ' ')
}
