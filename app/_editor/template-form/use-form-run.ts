'use client'
import { useMemo, useState } from 'react'
import type { Graph } from '@/engine/core'
import type { LastDryRun } from '../deploy'
import { summarizeDryRun } from '../deploy/checks/summarize-dry-run'
import { type DryRunInput, useDryRun } from '../draft/use-dry-run'
import type { Runnable } from './check-form'

type Data = NonNullable<DryRunInput['data']>

/** Why a live run does not start automatically. */
type HoldReason = 'viewer' | 'consent' | 'requests'

/**
 * The form’s dry run, which restarts whenever the graph changes. If a link gave the form values, every host and secret beyond the template’s
 * needs consent, also after an edit: changing the path of a URL is no consent to its host.
 */
export function useFormRun(runnable: Runnable | undefined, { hasLinkValues, mayRun }: { hasLinkValues: boolean; mayRun: boolean }) {
  const [choice, setChoice] = useState<{ data: Data }>({ data: 'live' })
  const [allowed, setAllowed] = useState<readonly string[]>([])
  const [approvedGraph, setApprovedGraph] = useState<Graph>()
  const graph = runnable?.graph
  const unapproved = hasLinkValues ? (runnable?.addedReach.filter((one) => !allowed.includes(one)) ?? []) : []

  function findHoldReason(): HoldReason | undefined {
    if (!runnable || choice.data === 'sample') return undefined
    if (!mayRun) return 'viewer'
    if (unapproved.length > 0) return 'consent'
    return runnable.held.length > 0 && approvedGraph !== graph ? 'requests' : undefined
  }
  const hold = findHoldReason()
  // A new `choice` object repeats the run.
  const dryRunInput = useMemo(() => (graph && !hold ? { graph, data: choice.data } : undefined), [graph, hold, choice])
  const finished = useDryRun(dryRunInput)

  function lastDryRun(): LastDryRun {
    if (!finished?.result) return { state: 'none' }
    const { result, atMs } = finished
    return choice.data === 'sample' ? { state: 'sample', atMs } : summarizeDryRun(result, atMs)
  }

  return {
    data: choice.data,
    hold,
    unapproved,
    isRunning: dryRunInput !== undefined && finished === undefined,
    result: finished?.result,
    problem: finished?.problem,
    lastDryRun: lastDryRun(),
    start: (data: Data) => setChoice({ data }),
    allow: () => {
      setAllowed([...allowed, ...unapproved])
      if (choice.data === 'sample') setChoice({ data: 'live' })
    },
    sendHeld: () => setApprovedGraph(graph),
  }
}

export type FormRun = ReturnType<typeof useFormRun>
