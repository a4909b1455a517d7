'use client'
import { useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { Badge } from '@/app/_ui/display/badge'
import { RehearsalReport } from './rehearsal-report'
import { RehearsalVerdict } from './rehearsal-verdict'
import { rehearsalTexts as texts } from './texts'
import type { RehearsalState } from './use-rehearsal'

/** How the new version would have ended the deployment’s last runs. It informs, and does not prevent signing. */
export function RehearsalLine({ status, retry }: { status: RehearsalState; retry?: () => void }) {
  const [isOpen, setOpen] = useState(false)
  const rehearsal = status.state === 'done' ? status.rehearsal : undefined
  const hasDetails = rehearsal !== undefined && (rehearsal.counts.same < rehearsal.counts.total || rehearsal.notes.length > 0)
  return (
    <section aria-label={texts.title} className="border-line border-t px-4 py-3 text-xs first:border-t-0 md:px-6">
      <div className="flex items-center gap-3">
        <div aria-live="polite" className="flex min-w-0 flex-1 flex-wrap items-center gap-x-3 gap-y-1 [overflow-wrap:anywhere]">
          <h3 className="font-strong text-sm">{texts.title}</h3>
          <RehearsalVerdict status={status} />
          {rehearsal && rehearsal.notes.length > 0 && <Badge tone="warn">{texts.noteCount(rehearsal.notes.length)}</Badge>}
        </div>
        {status.state === 'failed' && (
          <Button size="sm" variant="ghost" className="shrink-0" onClick={retry}>
            {texts.retry}
          </Button>
        )}
        {hasDetails && (
          <Button size="sm" variant="ghost" className="shrink-0" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {isOpen ? texts.hide : rehearsal.counts.different > 0 ? texts.compare : texts.details}
          </Button>
        )}
      </div>
      {hasDetails && isOpen && <RehearsalReport rehearsal={rehearsal} />}
    </section>
  )
}
