import type { Tone } from '@/app/_ui/display/badge'
import { ToneText } from '@/app/_ui/display/tone-text'
import type { StressResult } from '@/engine/core'
import { stressTexts } from './texts'
import type { StressState } from './use-stress-test'

const TONES: Record<StressResult['verdict'], Tone> = { safe: 'ok', reached: 'bad', inconclusive: 'warn', 'no-sources': 'neutral' }

/** The state or the outcome of a stress test, in words. */
export function StressVerdict({ test }: { test: StressState }) {
  if (test.state === 'running') return <ToneText tone="run">{stressTexts.running}</ToneText>
  if (test.state === 'failed') return <ToneText tone="warn">{`${stressTexts.failed}. ${test.problem.detail}`}</ToneText>
  const { verdict, incomplete, summary, events } = test.result
  const hasDoubts = incomplete || events.some(({ outcome }) => outcome === 'missed' || outcome === 'held')
  return <ToneText tone={verdict === 'safe' && hasDoubts ? 'warn' : TONES[verdict]}>{summary}</ToneText>
}
