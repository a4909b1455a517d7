'use client'
import { useState } from 'react'
import type { Deployment } from '@/app/_schemas'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { Window } from '@/app/_ui/overlays/window'
import { canonicalRound } from '@/bricks/kit/safe/round-id'
import type { TypedValue } from '@/bricks/kit/types/form-field'
import { type FieldControl, ValuesForm } from '../actions/values-dialog'
import { ReviewWindow } from './review-window'
import { RoundField } from './round-field'
import { roundTexts as texts } from './texts'
import { useRounds } from './use-rounds'

interface Props {
  deployment: Pick<Deployment, 'id' | 'approvers' | 'form' | 'roundFields' | 'currentValues'>
  /** The values of an attempt that failed or was cancelled. */
  unsent: readonly TypedValue[] | undefined
  onClose: () => void
  onConfirm: (values: TypedValue[]) => void
}

/** Asks for the values of a Form that names a pay list’s round, and shows that round’s rows before they are signed. */
export function RoundsDialog({ deployment, unsent, onClose, onConfirm }: Props) {
  const { id, form = [], roundFields = [], currentValues } = deployment
  const { jobs, problem } = useRounds(id)
  const [values, setValues] = useState<TypedValue[]>()
  const [isReviewing, setReviewing] = useState(false)
  if (isReviewing && values)
    return (
      <ReviewWindow
        deployment={deployment}
        values={values}
        onBack={() => setReviewing(false)}
        onClose={onClose}
        onConfirm={() => onConfirm(values)}
      />
    )
  const roundFieldOf = (name: string) => ({
    check: canonicalRound,
    render: (control: FieldControl) => <RoundField {...control} jobs={jobs?.filter(({ field }) => field === name) ?? []} />,
  })
  return (
    <Window wide title={texts.title} text={texts.text} onClose={onClose}>
      {problem && <ErrorState title={texts.loadFailed} what={problem.detail} remedy={problem.remedy} code={problem.code} />}
      {jobs || problem ? (
        <ValuesForm
          fields={form}
          current={currentValues}
          unsent={values ?? unsent}
          customFields={new Map(roundFields.map((name) => [name, roundFieldOf(name)]))}
          submitLabel={texts.review}
          onConfirm={(typed) => {
            setValues(typed)
            setReviewing(true)
          }}
        />
      ) : (
        <SkeletonRows rows={3} />
      )}
    </Window>
  )
}
