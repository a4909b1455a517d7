import { Hourglass } from 'lucide-react'
import type { Run } from '@/app/_schemas'
import { awaitsUpload } from './cards/held-reports'
import { runTexts } from './texts'

interface Props {
  run: Pick<Run, 'status' | 'reason' | 'queued' | 'bundle' | 'effects' | 'retryingSinceMs'>
  /** Whether the run has signed reports, but no transaction yet. */
  isUnsent: boolean
}

/** What a run waits for: before it starts, such as its turn or its operators’ registration, or while it settles, such as funds, an RPC node or an upload. */
export function WaitNotice({ run, isUnsent }: Props) {
  const status = run.queued ? 'due' : run.status
  const reason = run.reason || (run.queued ? runTexts.queued : '')
  if ((status !== 'settling' && status !== 'due') || reason === '') return null
  const title = status === 'due' ? runTexts.notStarted : settlingTitleOf({ run, isUnsent })
  return (
    <section role="status" className="flex gap-3 rounded-3 border border-line bg-panel px-4 py-3">
      <Hourglass size={16} aria-hidden="true" className="mt-px shrink-0 text-warn" />
      <p className="min-w-0 flex-1 break-words text-sm">
        <span className="font-strong text-warn">{title}</span> {reason}
      </p>
    </section>
  )
}

function settlingTitleOf({ run, isUnsent }: Props): string {
  const { waits, waitsToSend, waitsForUpload } = runTexts.settlement
  if (awaitsUpload(run)) return waitsForUpload
  return isUnsent ? waitsToSend : waits
}
