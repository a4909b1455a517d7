'use client'
import { useState } from 'react'
import type { Tone } from '@/app/_ui/display/badge'
import { type Graph, groupEvents, NOTHING_HAPPENS, unsafeMethodOf } from '@/engine/core'
import { stressTexts } from '../../stress/texts'
import { type StressState, useStressTest } from '../../stress/use-stress-test'
import { Check, CheckNote } from './check'
import { checkTexts as texts } from './texts'

const TONES = { safe: 'ok', reached: 'warn', missed: 'warn', inconclusive: 'warn', incomplete: 'neutral', 'no-sources': 'neutral' } as const

/** The sheet’s stress test. `test` is undefined while it waits for `start`, because the workflow uses `unsafeMethod`. */
export type StressControl = { test: StressState } | { test?: undefined; unsafeMethod: string; start: () => void }

/** The stress test runs when the sheet opens, unless its clean run would send a request that may have side effects. It then waits for a click. */
export function useStressCheck(graph: Graph): StressControl {
  const [requested, setRequested] = useState<Graph>()
  const unsafeMethod = requested === graph ? undefined : unsafeMethodOf(graph)
  const { test } = useStressTest(graph, undefined, unsafeMethod === undefined)
  return unsafeMethod === undefined ? { test } : { unsafeMethod, start: () => setRequested(graph) }
}

/** The state of the stress test. What gets through is in the list of consequences. */
export function StressCheck({ stress, onOpen }: { stress: StressControl; onOpen: (() => void) | undefined }) {
  if (!stress.test)
    return (
      <>
        <Check tone="neutral" label={stressTexts.run} onClick={stress.start} />
        <CheckNote>{texts.stressWaits(stress.unsafeMethod)}</CheckNote>
      </>
    )
  const { tone, status, sentence, note } = describeStress(stress.test, onOpen !== undefined)
  return (
    <>
      <Check tone={tone} label={texts.stress(status)} title={sentence} onClick={onOpen} />
      {note && <CheckNote>{note}</CheckNote>}
    </>
  )
}

interface StressStatus {
  tone: Tone
  status: string
  sentence?: string
  /** Which true events are not followed, and what was left out. For a missing result, it has the reason. */
  note?: string | undefined
}

/** The state of a stress test in a few words, and its outcome in a sentence. */
export function describeStress(test: StressState, canOpen: boolean): StressStatus {
  if (test.state === 'running') return { tone: 'run', status: texts.running }
  if (test.state === 'failed') {
    const sentence = `${stressTexts.failed}. ${test.problem.detail}`
    return { tone: 'warn', status: texts.stressIs.inconclusive, sentence, note: canOpen ? undefined : sentence }
  }
  const { verdict, incomplete, summary, untested, events, reason } = test.result
  if (reason === NOTHING_HAPPENS) return { tone: 'neutral', status: texts.stressIs.idle, sentence: summary, note: texts.stressIdle }
  // Holding what only one provider shows is the intended guard, so it gets a note and no warning.
  const isMissing = events.some(({ outcome, providers }) => outcome === 'missed' || (outcome === 'held' && providers > 1))
  const outcome = verdict !== 'safe' ? verdict : isMissing ? 'missed' : incomplete ? 'incomplete' : verdict
  const notes: Partial<Record<typeof outcome, string | undefined>> = {
    incomplete: untested && texts.untested(untested),
    missed: untested && texts.untested(untested),
    inconclusive: reason ?? summary,
  }
  const [first] = groupEvents(events)
  const note = [first && `${first.rows[0]?.effect} ${first.title}. ${first.remedy}`, notes[outcome]].filter(Boolean).join(' ')
  return { tone: TONES[outcome], status: texts.stressIs[outcome], sentence: summary, note: note || undefined }
}
