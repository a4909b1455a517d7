'use client'
import { useEffect, useMemo, useState } from 'react'
import { Fault } from '@/bricks/kit'
import { type Combination, type OpenResponse, openResponse, type SourceChoices } from '@/engine/workflow/source'
import { type Proposal, type ProposeJob, runProposeJob } from './propose-job'
import { sourceTexts } from './texts'

/** The proposal for a longer response is made in a worker thread, because it can take seconds. */
const MAX_INLINE_CHARS = 50_000
const DEBOUNCE_MS = 150
const NO_PROPOSAL: Proposal = { suggestions: [], questions: [], doubts: [], rows: [], guards: {}, isFinal: false, optionalQuestions: [] }

/** Parses a response, or returns undefined if that fails. The proposal says why. */
function tryOpen(text: string, layout: SourceChoices): OpenResponse | undefined {
  try {
    return openResponse(text, layout, { nowMs: Date.now() })
  } catch (error) {
    if (error instanceof Fault) return undefined
    throw error
  }
}

/** Proposes how to read a response. `isPending` says that the proposal does not yet reflect the latest choices. */
export function useProposal(
  text: string,
  choices: SourceChoices,
  combine: Combination,
  { openingHours, siblingMaxAgeMs, ignoresAnnounced }: Omit<ProposeJob, 'text' | 'choices' | 'combine'> = {},
) {
  const { format, delimiter, table, headerRow, dateLine } = choices
  // The value can decide which table of a page is open.
  const value = table === undefined && /<table/i.test(text) ? choices.value : undefined
  const response = useMemo(
    () => tryOpen(text, { format, delimiter, table, headerRow, dateLine, value }),
    [text, format, delimiter, table, headerRow, dateLine, value],
  )
  const job = useMemo(
    () => ({ text, choices, combine, openingHours, siblingMaxAgeMs, ignoresAnnounced }),
    [text, choices, combine, openingHours, siblingMaxAgeMs, ignoresAnnounced],
  )
  const inline = useMemo(() => (job.text.length <= MAX_INLINE_CHARS ? runProposeJob(job) : undefined), [job])
  const [done, setDone] = useState<{ job: ProposeJob; proposal: Proposal }>()
  useEffect(() => {
    if (inline) return
    // Each job has a worker of its own, so that a newer choice stops the older job at once.
    let worker: Worker | undefined
    const timer = setTimeout(() => {
      worker = new Worker(new URL('./propose.worker.ts', import.meta.url), { type: 'module' })
      worker.addEventListener('message', ({ data }: MessageEvent<Proposal>) => setDone({ job, proposal: data }))
      worker.addEventListener('error', () => setDone({ job, proposal: { ...NO_PROPOSAL, fault: sourceTexts.summary.workerFailed } }))
      worker.postMessage(job)
    }, DEBOUNCE_MS)
    return () => {
      clearTimeout(timer)
      worker?.terminate()
    }
  }, [job, inline])
  return { response, proposal: inline ?? done?.proposal ?? NO_PROPOSAL, isPending: !inline && done?.job !== job }
}
