import type { Tone } from '@/app/_ui/display/badge'
import { runTexts } from '../texts'
import type { RunChecks } from './member-checks'
import type { Verified } from './use-verified'

const texts = runTexts.verified.verdicts

/** Sums up the replay of the evidence and the checks of the signatures. A run is verified only once both have passed. */
export function verdictOf(verified: Verified, checks: RunChecks | undefined): { text: string; tone: Tone } {
  const hasFailed = verified.state === 'done' && !verified.verdict.ok && !verified.verdict.notReplayed
  if (checks?.invalid || hasFailed) return { text: texts.invalid, tone: 'bad' }
  if (verified.state === 'checking' || (verified.state === 'done' && !checks)) return { text: texts.checking, tone: 'run' }
  if (verified.state !== 'done') return { text: texts.unchecked, tone: 'idle' }
  const { notReplayed, warnings = [] } = verified.verdict
  if (notReplayed) return { text: texts.notReplayed, tone: 'warn' }
  return warnings.length > 0 ? { text: texts.warned, tone: 'warn' } : { text: texts.valid, tone: 'ok' }
}
