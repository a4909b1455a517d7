'use client'
import { useState } from 'react'
import type { Location } from '@/bricks/kit/confirmed/source'
import { type Combination, mergeChoices, type SourceChoices } from '@/engine/workflow/source'
import { type PickMode, pickColumn, pickField, pickRows } from './pick'
import type { RowRole } from './response/marks'
import { type GuardEdits, readGuardForm } from './settings/guard-form'
import { withTotalRow } from './settings/row-settings'
import { sourceTexts } from './texts'
import { useProposal } from './use-proposal'

/** Where the step starts from. */
export interface StepOptions {
  choices?: SourceChoices | ((response: string) => SourceChoices) | undefined
  combine?: Combination | undefined
  /** The value is final only when a field has a text, so the user must choose that field. */
  asksCondition?: boolean | undefined
  /** What the workflow already has after the reader, so that the step does not offer it again. */
  present?: { age: boolean; range: boolean; combination: boolean } | undefined
}

/** Holds what the user has decided about a response, and the proposal that follows from it. */
export function useStep(text: string, { choices: initial = {}, asksCondition = false, present, ...options }: StepOptions) {
  const [choices, setChoices] = useState(() => (typeof initial === 'function' ? initial(text) : initial))
  const [combine, setCombine] = useState(options.combine ?? 'sum')
  const [mode, setMode] = useState<PickMode>(asksCondition && choices.value !== undefined && !choices.when ? 'when' : 'value')
  const [guardEdits, setGuardEdits] = useState<GuardEdits>({})
  const { response, proposal, isPending } = useProposal(text, choices, combine)
  // A choice that fails leaves no settings. The last ones stay in the form, so that the user can take the choice back.
  const [last, setLast] = useState(proposal)
  if (proposal.confirmed && proposal !== last) setLast(proposal)
  const { confirmed } = last
  const choosing = { choices, confirmed }
  const choose = (change: SourceChoices) => setChoices(mergeChoices(choices, change))
  const lacksCondition = asksCondition && Object.keys(choices.when ?? {}).length === 0
  const proposedGuards = {
    maxAgeMs: present?.age ? undefined : proposal.guards.maxAgeMs,
    range: present?.range ? undefined : proposal.guards.range,
  }
  const guardForm = readGuardForm(proposedGuards, guardEdits, proposal.result?.value)

  /** A range that was typed for one value does not apply to another. */
  function chooseValue(next: SourceChoices) {
    setChoices(next)
    setGuardEdits(({ range: _, ...others }) => others)
  }

  function pick(location: Location) {
    if (!response) return
    const next = pickField(choosing, mode, response.source, location)
    if (mode === 'value') chooseValue(next)
    else setChoices(next)
    if (mode === 'value' && lacksCondition) setMode('when')
    else if (mode !== 'time' && mode !== 'when') setMode('value')
  }

  const { blocked } = sourceTexts
  const reasons: [unknown, string][] = [
    [isPending, blocked.pending],
    [!proposal.result && !proposal.confirmed?.when, blocked.noResult],
    [!proposal.result, blocked.awaited],
    [proposal.questions.length > 0, blocked.question],
    [lacksCondition, blocked.condition],
    [guardForm.ageError ?? guardForm.rangeError, blocked.guards],
  ]
  return {
    ...choosing,
    response,
    proposal,
    /** The proposal to highlight. If the rows’ roles contradict each other, it is the last one, whose roles can be corrected. */
    shown: proposal.fault?.code === 'bad_confirmation' && last.rows.length > 0 ? last : proposal,
    isPending,
    mode,
    lacksCondition,
    guardForm,
    combine: present?.combination ? undefined : combine,
    blockedReason: reasons.find(([applies]) => applies)?.[1],
    choose,
    pick,
    startPicking: setMode,
    editGuards: (edits: GuardEdits) => setGuardEdits({ ...guardEdits, ...edits }),
    startOver: () => chooseValue({}),
    pickColumn(list: Location, row: number, column: Location) {
      if (mode !== 'value') return pick([...list, row, ...column])
      chooseValue(pickColumn(choosing, list, column))
    },
    readRows(take: NonNullable<SourceChoices['take']>, combination?: Combination) {
      chooseValue(take === confirmed?.rows?.take ? { ...choices, take } : pickRows(choosing, take, proposal.result?.valuePaths[0]))
      if (combination) setCombine(combination)
    },
    setRole: ({ label }: RowRole, role: Exclude<RowRole['role'], 'blank'>) =>
      choose(role === 'total' ? withTotalRow(last.rows, label) : { roles: { [label]: role } }),
  }
}

export type Step = ReturnType<typeof useStep>
