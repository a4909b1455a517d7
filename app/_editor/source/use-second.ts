'use client'
import { useMemo } from 'react'
import { useAnswer } from '@/app/_client/reload/use-kept-state'
import { mergeChoices, type SourceChoices } from '@/engine/workflow/source'
import { type GuardEdits, readGuardForm } from './settings/guard-form'
import { useProposal } from './use-proposal'

/** Holds the second number of a final result, which is read from the same response as the first, under the same condition. */
export function useSecond(text: string, { format, delimiter, table, headerRow, when, time, dateOrder, timeZone }: SourceChoices) {
  const [own, setOwn] = useAnswer<SourceChoices | undefined>('second', undefined)
  const [guardEdits, setGuardEdits] = useAnswer<GuardEdits>('second-guards', {})
  const choices = useMemo(
    () => ({ time, dateOrder, timeZone, ...own, format, delimiter, table, headerRow, when, final: true }),
    [own, format, delimiter, table, headerRow, when, time, dateOrder, timeZone],
  )
  const { proposal, isPending } = useProposal(own ? text : '', choices, 'sum')
  const second = own && {
    path: own.value,
    proposal,
    isPending,
    guardForm: readGuardForm({ range: proposal.guards.range }, guardEdits, proposal.result?.value),
    choose: (change: SourceChoices) => setOwn(mergeChoices(own, change)),
    editGuards: (edits: GuardEdits) => setGuardEdits({ ...guardEdits, ...edits }),
  }
  function pickSecond(path: string | undefined) {
    setOwn(path === undefined ? undefined : { value: path })
    setGuardEdits({})
  }
  return { second, pickSecond }
}
