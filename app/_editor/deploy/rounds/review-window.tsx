'use client'
import { useState } from 'react'
import type { Deployment } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Checkbox } from '@/app/_ui/controls/checkbox'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { Window } from '@/app/_ui/overlays/window'
import type { TypedValue } from '@/bricks/kit/types/form-field'
import type { JobRounds } from '@/engine/core'
import { proposalTexts } from '../approvers/proposal-texts'
import { deployTexts } from '../texts'
import { RoundRows } from './round-rows'
import { roundTexts as texts } from './texts'
import { useRounds } from './use-rounds'

interface Props {
  deployment: Pick<Deployment, 'id' | 'approvers'>
  values: TypedValue[]
  onBack: () => void
  onClose: () => void
  onConfirm: () => void
}

function signLabelOf(jobs: readonly JobRounds[]): string {
  if (jobs.length === 0 || jobs.some(({ reading }) => !reading)) return deployTexts.signAndRun
  return jobs.every(({ reading }) => reading?.isStarted) ? texts.sign.continue : texts.sign.start
}

/** Shows what a round would pay. Rows that equal an earlier round’s, or that cannot be shown, must be confirmed with a checkbox. */
export function ReviewWindow({ deployment: { id, approvers }, values, onBack, onClose, onConfirm }: Props) {
  const { jobs = [], problem } = useRounds(id, values)
  const [isConfirmed, setConfirmed] = useState(false)
  const isLoading = jobs.length === 0 && !problem
  const isUnseen = problem !== undefined || jobs.some(({ reading }) => !reading)
  const equalWarnings = [...new Set(jobs.flatMap(({ reading }) => reading?.equals.slice(0, 1).map(texts.equals) ?? []))]
  const asks = isUnseen || equalWarnings.length > 0
  const unconfirmed = asks && !isConfirmed ? texts.needsConfirmation : undefined
  return (
    <Window wide title={texts.reviewTitle} text={approvers ? proposalTexts.note(approvers) : undefined} onClose={onClose}>
      {isLoading && <SkeletonRows rows={4} />}
      {problem && <ErrorState title={texts.readFailed} what={problem.detail} remedy={problem.remedy} code={problem.code} />}
      {jobs.map(({ job, reading, failure = '' }, at) =>
        reading ? (
          // biome-ignore lint/suspicious/noArrayIndexKey: two Safes may have jobs of one name, and the jobs never move.
          <RoundRows key={at} reading={reading} job={jobs.length > 1 ? job : undefined} />
        ) : (
          // biome-ignore lint/suspicious/noArrayIndexKey: as above.
          <ErrorState key={at} title={texts.readFailed} what={failure} />
        ),
      )}
      {asks && (
        <div role="alert" className="wrap-anywhere rounded-3 bg-warn-soft px-3 py-2 text-sm">
          {equalWarnings.map((warning) => (
            <p key={warning}>{warning}</p>
          ))}
          <Checkbox label={isUnseen ? texts.confirmUnseen : texts.confirmEqual} checked={isConfirmed} onCheckedChange={setConfirmed} />
        </div>
      )}
      <p className="text-ink-2 text-xs">{texts.readAgain}</p>
      <div className="flex flex-wrap justify-end gap-2">
        <Button variant="ghost" onClick={onBack}>
          {texts.back}
        </Button>
        <Button variant="primary" disabledReason={isLoading ? texts.reading : unconfirmed} onClick={onConfirm}>
          {approvers ? proposalTexts.propose : signLabelOf(jobs)}
        </Button>
      </div>
    </Window>
  )
}
