'use client'
import { useMemo, useState } from 'react'
import type { Tone } from '@/app/_ui/display/badge'
import { bricks } from '@/bricks'
import { catalogueOf, compile, dependsOnOneSource, type Graph } from '@/engine/core'
import { stressTexts } from '../../stress/texts'
import { type StressState, useStressTest } from '../../stress/use-stress-test'
import { Check, CheckNote } from './check'
import { checkTexts as texts } from './texts'
import { unsafeMethodOf } from './unsafe-method'

const catalogue = catalogueOf(bricks)

const TONES = { safe: 'ok', reached: 'warn', inconclusive: 'warn', incomplete: 'neutral', 'no-sources': 'neutral' } as const

interface StressCheckProps {
  graph: Graph
  onOpen: (() => void) | undefined
}

/** The stress test runs when the sheet opens, unless its clean run would send a request that may have side effects. It then waits for a click. */
export function StressCheck({ graph, onOpen }: StressCheckProps) {
  const [requested, setRequested] = useState<Graph>()
  const unsafeMethod = requested === graph ? undefined : unsafeMethodOf(graph)
  const hasOneSource = useMemo(() => {
    const { compiled } = compile(graph, catalogue)
    return compiled !== undefined && dependsOnOneSource(compiled, catalogue)
  }, [graph])
  return (
    <>
      {unsafeMethod === undefined ? (
        <RunningCheck graph={graph} onOpen={onOpen} />
      ) : (
        <>
          <Check tone="neutral" label={stressTexts.run} onClick={() => setRequested(graph)} />
          <CheckNote>{texts.stressWaits(unsafeMethod)}</CheckNote>
        </>
      )}
      {hasOneSource && <CheckNote>{stressTexts.oneSourceRisk}</CheckNote>}
    </>
  )
}

function RunningCheck({ graph, onOpen }: StressCheckProps) {
  const { tone, status, sentence, note } = describeStress(useStressTest(graph).test, onOpen !== undefined)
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
  /** What was found or left out. A missing result has a note only if its reason cannot be opened. */
  note?: string | undefined
}

/** The state of a stress test in a few words, and its outcome in a sentence. */
export function describeStress(test: StressState, canOpen: boolean): StressStatus {
  if (test.state === 'running') return { tone: 'run', status: texts.running }
  if (test.state === 'failed') {
    const sentence = `${stressTexts.failed}. ${test.problem.detail}`
    return { tone: 'warn', status: texts.stressIs.inconclusive, sentence, note: canOpen ? undefined : sentence }
  }
  const { verdict, incomplete, summary, untested } = test.result
  const outcome = verdict === 'safe' && incomplete ? 'incomplete' : verdict
  const notes: Partial<Record<typeof outcome, string | undefined>> = {
    reached: canOpen ? `${summary} ${texts.addGuard}` : summary,
    incomplete: untested && texts.untested(untested),
    inconclusive: canOpen ? undefined : summary,
  }
  return { tone: TONES[outcome], status: texts.stressIs[outcome], sentence: summary, note: notes[outcome] }
}
