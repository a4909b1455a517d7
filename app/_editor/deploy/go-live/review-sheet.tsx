'use client'
import { ArrowLeft, ChevronRight } from 'lucide-react'
import { type ComponentProps, type ReactNode, useState } from 'react'
import type { DeploymentSummary } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Badge } from '@/app/_ui/display/badge'
import { Sheet, SheetSection } from '@/app/_ui/overlays/sheet'
import type { Consequence } from '@/engine/analysis/consequences'
import type { Graph } from '@/engine/core'
import type { StressState } from '../../stress/use-stress-test'
import { needsAttention } from '../advanced/fold'
import type { LastDryRun } from '../checks/dry-run-check'
import { consequenceTexts } from '../consequences/texts'
import { deployTexts } from '../texts'
import type { StepId } from './answers'
import { listTrials } from './close-trial'
import { isGrave, listRisks } from './list-risks'
import { RiskList } from './risk-list'
import type { StepProps } from './step-form'
import { goLiveTexts as texts } from './texts'
import { TrialOffer } from './trial-offer'
import { useSteps } from './use-steps'

interface ReviewSheetProps extends Pick<StepProps, 'goLive' | 'deploying' | 'context'> {
  graph: Graph
  onEdit: ((graph: Graph) => void) | undefined
  name: string
  /** What it shares with an ordinary deploy sheet, such as the cost, the text to sign and the button. */
  frame: Omit<ComponentProps<typeof Sheet>, 'title' | 'badge' | 'facts'>
  consequences: readonly Consequence[]
  lastDryRun: LastDryRun
  stress: StressState | undefined
  /** The workflow’s deployments that were not closed before the signature. */
  deployments: readonly DeploymentSummary[]
  /** Why the deployment could not be prepared. */
  error: ReactNode
  /** What is signed, if there is no second column for it. */
  signing: ReactNode
  /** The sections that say what the signature allows, and that no step has shown. */
  terms: ReactNode
  /** The checks, and the settings that a step has asked for or that have a default. */
  details: ReactNode
}

/** The last step of Go live: what is still at risk, and what is signed. Afterwards, it offers to close the trial. */
export function ReviewSheet(props: ReviewSheetProps) {
  const { goLive, deploying, context, name, frame, consequences, lastDryRun, stress, deployments, graph, onEdit } = props
  const { form, change, quote, stage } = deploying
  const steps = useSteps(deploying, context, quote?.warnings)
  const targets = Object.values(form.targets).flat()
  const chains = context.chains.filter(({ id }) => targets.some(({ chain }) => chain === id))
  const startsAtOnce = quote?.watch?.isBeyond === true
  const risks = listRisks({ consequences, lastDryRun, startsAtOnce, stress, steps, deployments, chains })
  const isStressing = stress?.state === 'running'
  const isDone = stage.phase === 'done'
  const onStep = isDone ? undefined : (step: StepId) => goLive.update({ step })
  const back = onStep && (
    <Button
      size="sm"
      variant="ghost"
      className="-my-2 -mr-2"
      icon={<ArrowLeft size={12} aria-hidden="true" />}
      onClick={() => onStep('gas')}
    >
      {texts.review.back}
    </Button>
  )
  return (
    <Sheet
      {...frame}
      title={<span className="whitespace-normal break-words">{texts.title(name)}</span>}
      badge={risks.length > 0 && <Badge tone={risks.some(isGrave) ? 'bad' : 'warn'}>{deployTexts.warnings(risks.length)}</Badge>}
      facts={
        <>
          {isDone && listTrials(deployments, context.chains).map((trial) => <TrialOffer key={trial.id} trial={trial} />)}
          <fieldset disabled={frame.isLocked} className="contents">
            {props.error}
            <SheetSection title={isDone ? consequenceTexts.signedTitle : consequenceTexts.title} hint={back}>
              <div className="flex flex-col gap-2 text-xs [overflow-wrap:anywhere]">
                {risks.length > 0 && <RiskList risks={risks} form={form} change={change} graph={graph} onEdit={onEdit} onStep={onStep} />}
                {risks.length === 0 && <p className="text-ink-2">{texts.review.noRisks}</p>}
                {isStressing && <p className="text-ink-3">{consequenceTexts.stillChecking(true, false)}</p>}
                {!isDone && risks.some(({ step }) => step) && <p className="text-ink-3">{texts.review.later}</p>}
              </div>
            </SheetSection>
          </fieldset>
          {/* The signed text stays outside the fieldsets, so that it can be copied while the wallet asks for the signature. */}
          <div className="border-line border-t bg-panel empty:hidden">{props.signing}</div>
          <fieldset disabled={frame.isLocked} className="min-w-0 border-line border-t [&>:first-child]:border-t-0">
            {props.terms}
            {!isDone && <Details mustBeOpen={needsAttention(form, quote, context)}>{props.details}</Details>}
          </fieldset>
        </>
      }
    />
  )
}

/** It opens by itself when one of its settings needs attention, and only the user closes it. */
function Details({ mustBeOpen, children }: { mustBeOpen: boolean; children: ReactNode }) {
  const [isOpen, setOpen] = useState(mustBeOpen)
  if (mustBeOpen && !isOpen) setOpen(true)
  return (
    <details open={isOpen} className="border-line border-t" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary className="flex cursor-pointer list-none items-center gap-2 px-4 py-4 font-strong text-sm hover:bg-hover md:px-6 [&::-webkit-details-marker]:hidden">
        <ChevronRight size={14} aria-hidden="true" className={`shrink-0 text-ink-3 ${isOpen ? 'rotate-90' : ''}`} />
        {texts.review.details}
      </summary>
      {children}
    </details>
  )
}
