'use client'
import { useMemo, useState } from 'react'
import { useAnswer } from '@/app/_client/reload/use-kept-state'
import { type Location, textAt } from '@/bricks/kit/confirmed/source'
import { type Combination, type Guards, givesNumber, mergeChoices, type SourceChoices } from '@/engine/workflow/source'
import { same } from '../versions/same'
import { findMatch, type Peers } from './list/peers'
import { mayBeScore, type PickMode, pickColumn, pickField, pickRows } from './pick'
import { pathIn, type RowRole } from './response/marks'
import { editsOf, type GuardEdits, readGuardForm, readHoursForm } from './settings/guard-form'
import { withTotalRow } from './settings/row-settings'
import { sourceTexts } from './texts'
import { useProposal } from './use-proposal'
import { useSecond } from './use-second'

/** Where the step starts from. */
export interface StepOptions {
  choices?: SourceChoices | ((response: string) => SourceChoices) | undefined
  combine?: Combination | undefined
  /** The value is final only when a field has a text, so the user must choose that field. */
  asksCondition?: boolean | undefined
  /** The value is a final result, which may have a second number. */
  isResult?: boolean | undefined
  /** The other sources of the Sources brick that the value joins. */
  peers?: Peers | undefined
  /** Whether the source is inverted so far. */
  invert?: boolean | undefined
  /** The guards that the source has, which are kept instead of the proposed ones. */
  guards?: Guards | undefined
  /** What the workflow already has after the reader, so that the step does not offer it again. */
  present?: { age: boolean; range: boolean; combination: boolean } | undefined
}

/** Holds what the user has decided about a response, and the proposal that follows from it. */
export function useStep(
  text: string,
  { choices: initial, isResult, peers, guards: kept, asksCondition = false, present, ...options }: StepOptions,
) {
  const [match] = useState(() => (peers && !initial ? findMatch(text, peers) : undefined))
  const [choices, setChoices] = useAnswer<SourceChoices>('choices', () =>
    typeof initial === 'function' ? initial(text) : (initial ?? (match ? { value: match } : {})),
  )
  const final = isResult || (peers ? false : choices.final)
  const decided = useMemo(() => ({ ...choices, final }), [choices, final])
  const { second, pickSecond } = useSecond(text, choices)
  const [combine, setCombine] = useAnswer('combine', options.combine ?? 'sum')
  const [mode, setMode] = useAnswer<PickMode>('mode', asksCondition && choices.value !== undefined && !choices.when ? 'when' : 'value')
  const [guardEdits, setGuardEdits] = useAnswer<GuardEdits>('guards', kept ? editsOf(kept) : {})
  const hours = readHoursForm(guardEdits)
  const { response, proposal, isPending } = useProposal(text, decided, combine, {
    openingHours: hours.value,
    siblingMaxAgeMs: peers?.maxAgeMs,
    ignoresAnnounced: Boolean(present),
  })
  // A choice that fails leaves no settings. The last ones stay in the form, so that the user can take the choice back.
  const [last, setLast] = useState(proposal)
  if (proposal.confirmed && proposal !== last) setLast(proposal)
  const { confirmed } = last
  const choosing = { choices, confirmed }
  const choose = (change: SourceChoices) => setChoices(mergeChoices(choices, change))
  const lacksCondition = asksCondition && Object.keys(choices.when ?? {}).length === 0
  // Only Sources has opening hours and proposed ranges. With `present`, the value goes into a reader brick.
  const isForSources = !present && !final && !proposal.isFinal && confirmed && givesNumber({ confirmed, combine })
  const range = present?.range ? undefined : (kept?.proposedRange ?? proposal.guards.range ?? kept?.range)
  const proposedGuards = {
    maxAgeMs: present?.age ? undefined : (proposal.guards.maxAgeMs ?? (confirmed?.time && kept?.maxAgeMs)),
    ...(isForSources && !kept?.range ? { proposedRange: range } : { range }),
    positive: kept?.positive,
  }
  // A reader’s value may be tested by a Condition at any later time, so a guessed limit applies only if the user turns it on.
  const isAgeGuessed = proposal.optionalQuestions.some(({ choice, isAssumed }) => choice === 'publishes' && isAssumed)
  const edits = present ? { hasRange: false, hasAge: !isAgeGuessed, ...guardEdits } : guardEdits
  const guardForm = readGuardForm(proposedGuards, edits, proposal.result?.value, isForSources ? hours : undefined)

  /** A range that was typed for one value does not apply to another. A source that is confirmed again keeps its range. */
  function chooseValue(next: SourceChoices) {
    setChoices(next)
    if (!kept) setGuardEdits(({ range: _, ...others }) => others)
  }

  function pick(location: Location) {
    if (!response) return
    const path = pathIn(response.source, location)
    // A number becomes the condition only under “Only when…”.
    if (mode === 'second' && mayBeScore(textAt(response.source, location))) return pickSecond(path === second?.path ? undefined : path)
    if (path === second?.path) pickSecond(undefined)
    const next = pickField(choosing, mode === 'second' ? 'when' : mode, response.source, location)
    if (mode === 'value') chooseValue(next)
    else setChoices(next)
    if (isResult && next.value !== undefined) setMode('second')
    else if (isResult) setMode(mode === 'second' ? mode : 'value')
    else if (mode === 'value' && lacksCondition) setMode('when')
    else if (mode !== 'time' && mode !== 'when') setMode('value')
  }

  const { blocked } = sourceTexts
  const reasons: [unknown, string][] = [
    [isPending, blocked.pending],
    [!proposal.result && !proposal.confirmed?.when, blocked.noResult],
    [!proposal.result, blocked.awaited],
    [proposal.questions.length > 0, blocked.question],
    [lacksCondition, blocked.condition],
    [guardForm.ageError ?? guardForm.rangeError ?? guardForm.hours?.error, blocked.guards],
    [
      second && (second.isPending || !second.proposal.result || second.proposal.questions[0] || second.guardForm.rangeError),
      blocked.second,
    ],
  ]
  const both = second ? [proposal, second.proposal] : []
  const isSameField =
    second &&
    proposal.result?.valuePaths.join() === second.proposal.result?.valuePaths.join() &&
    same(confirmed?.rows, second.proposal.confirmed?.rows)
  const hasText = both.some((each) => each.confirmed && each.confirmed.value.as !== 'decimal')
  return {
    ...choosing,
    response,
    proposal,
    /** The proposal to highlight. If the rows’ roles contradict each other, it is the last one, whose roles can be corrected. */
    shown: proposal.fault?.code === 'bad_confirmation' && last.rows.length > 0 ? last : proposal,
    isPending,
    mode,
    lacksCondition,
    /** The optional questions that neither the workflow nor a max age of the user’s own has settled. */
    optionalQuestions: proposal.optionalQuestions.filter(({ choice }) =>
      choice === 'final'
        ? !isResult && !peers && !present
        : choice !== 'publishes' || (!present?.age && guardForm.hasAge && !guardEdits.age),
    ),
    second,
    pickSecond,
    secondProblem: hasText ? sourceTexts.second.notNumbers : isSameField ? sourceTexts.second.same : undefined,
    /** Whether the value was preselected because it is close to the other sources. */
    isMatched: match !== undefined && choices.value === match,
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
