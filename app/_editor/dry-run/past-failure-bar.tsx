'use client'
import { CircleAlert, X } from 'lucide-react'
import { useState } from 'react'
import { capitaliseReason } from '@/app/_features/runs/reason-text'
import { describeEnding } from '@/app/_features/runs/status-labels'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { TextLink } from '@/app/_ui/controls/text-link'
import { formatCount } from '@/app/_ui/format'
import { useEditor } from '../state/context'
import type { DryRun } from '../state/dry-run'
import type { PastFailure } from './open-run'

const texts = {
  label: 'Opened run',
  title: ({ run, status }: PastFailure) => `Run ${formatCount(run.number)} ${describeEnding([status], 1)}.`,
  notReplayed: 'Its responses are not available, so it cannot be replayed.',
  run: 'View the run',
  draft: 'Replay in the current workflow',
  close: 'Dismiss',
}

function outcomeOf(replay: DryRun) {
  if (replay.state === 'none' || replay.state === 'running') return undefined
  return replay.state === 'done' && !replay.result.ok ? 'repeated' : 'not_repeated'
}

/** Says why the run that the editor has opened did not succeed. It is left out if the replay shows the same in the workflow itself. */
export function PastFailureBar({ failure }: { failure: PastFailure }) {
  const [isDismissed, setDismissed] = useState(false)
  const { run, isReplayed, hasNewerDraft } = failure
  // Only the first replay counts, because later ones may follow the user’s fix.
  const outcome = useEditor(({ dry }) => outcomeOf(dry.run))
  const [firstOutcome, setFirstOutcome] = useState(outcome)
  if (firstOutcome === undefined && outcome !== undefined) setFirstOutcome(outcome)
  if (isDismissed || (isReplayed && !hasNewerDraft && firstOutcome !== 'not_repeated')) return null
  return (
    <section aria-label={texts.label} className="flex shrink-0 items-start gap-2 border-line border-b bg-bad-soft py-1 pr-1 pl-3 text-xs">
      <CircleAlert size={14} aria-hidden="true" className="mt-1.25 shrink-0 text-bad" />
      <div className="flex min-w-0 flex-1 flex-wrap items-start gap-x-4">
        <p className="wrap-anywhere my-0.75 line-clamp-3 min-w-0 flex-1 max-md:basis-full" title={run.reason}>
          <span className="font-strong text-bad">{texts.title(failure)}</span> {capitaliseReason(run.titledReason ?? run.reason)}
        </p>
        {!isReplayed && <p className="py-0.75 text-ink-2">{texts.notReplayed}</p>}
        {hasNewerDraft && (
          <TextLink href={`/w/new?run=${run.id}&draft=1`} className="py-0.75">
            {texts.draft}
          </TextLink>
        )}
        <TextLink href={`/runs/${run.id}`} className="py-0.75">
          {texts.run}
        </TextLink>
      </div>
      <IconButton size="sm" label={texts.close} icon={<X size={14} aria-hidden="true" />} onClick={() => setDismissed(true)} />
    </section>
  )
}
