import { ChevronRight } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { Badge, SimulatedBadge, type Tone } from '@/app/_ui/display/badge'
import type { RunView } from '@/engine/core'
import type { RunChecks } from '../evidence/check-run'
import type { Verified } from '../evidence/use-verified'
import { faultsOf, memberState } from '../run-labels'
import { resultTexts } from './texts'

const texts = resultTexts.proof

interface ProofProps {
  view: RunView
  verified: Verified
  checks: RunChecks | undefined
  isSimulated: boolean
  children: ReactNode
}

/** One line that sums up a run’s proof, and unfolds it. It opens by itself, and stays open, if workers disagreed, a check failed or a reorg removed a write. */
export function Proof({ view, verified, checks, isSimulated, children }: ProofProps) {
  const { text, tone } = verdictOf(verified, checks)
  const countOf = (state: string) => view.members.filter((member) => memberState(member) === state).length
  const outliers = countOf('out')
  const isAgreed = view.agreement !== undefined && !view.agreement.unverified
  const workers = [
    view.refusal ? texts.refused : isAgreed && texts.agreed(countOf('in'), view.members.length),
    outliers > 0 && texts.disagreed(outliers),
    view.settlements.some(({ state }) => state === 'included') && texts.notFinal,
  ]
  const isReorged = view.settlements.some(({ reorgs }) => reorgs > 0)
  // If no worker had a value, nobody disagreed, and the notice above already gives their error.
  const isDisputed = outliers > 0 || (view.refusal !== undefined && view.members.some((member) => faultsOf(member) === undefined))
  const needsAttention = tone === 'bad' || verified.state === 'failed' || isDisputed || isReorged
  const [hasOpened, setOpened] = useState(needsAttention)
  if (needsAttention && !hasOpened) setOpened(true)
  return (
    <details id="proof" open={hasOpened} className="group/proof">
      <summary className="flex min-h-8 w-fit cursor-pointer list-none flex-wrap items-center gap-x-2 gap-y-1 rounded-2 text-xs">
        <ChevronRight size={14} aria-hidden="true" className="text-ink-3 group-open/proof:rotate-90" />
        <span className="font-strong text-sm">{texts.title}</span>
        {view.committee && <Badge tone={tone}>{text}</Badge>}
        <span className="text-ink-2">{workers.filter(Boolean).join(', ')}</span>
        {isSimulated && <SimulatedBadge />}
      </summary>
      <div className="mt-3 flex flex-col gap-4">{children}</div>
    </details>
  )
}

function verdictOf(verified: Verified, checks: RunChecks | undefined): { text: string; tone: Tone } {
  if (checks?.invalid || (verified.state === 'done' && !verified.verdict.ok)) return { text: texts.invalid, tone: 'bad' }
  if (verified.state === 'checking' || (verified.state === 'done' && !checks)) return { text: texts.checking, tone: 'run' }
  if (verified.state !== 'done') return { text: texts.unchecked, tone: 'idle' }
  const { releases, warnings = [] } = verified.verdict
  return releases || warnings.length > 0 ? { text: texts.warned, tone: 'warn' } : { text: texts.valid, tone: 'ok' }
}
