'use client'
import type { ComponentType } from 'react'
import { cx } from '@/app/_ui/cx'
import { Badge } from '@/app/_ui/display/badge'
import { Sheet, SheetSection } from '@/app/_ui/overlays/sheet'
import { AlertsStep } from './alerts-step'
import { STEPS, type StepId } from './answers'
import { ChainStep } from './chain-step'
import { GasStep } from './gas-step'
import { OwnerStep } from './owner-step'
import { stepToShow } from './required-step'
import type { StepProps } from './step-form'
import { ApproversStep, ConsumerStep, OperatorsStep } from './terms-steps'
import { goLiveTexts as texts } from './texts'
import { useSteps } from './use-steps'

type Question = Exclude<StepId, 'sign'>

const COMPONENTS: Record<Question, ComponentType<StepProps>> = {
  owner: OwnerStep,
  chain: ChainStep,
  consumer: ConsumerStep,
  operators: OperatorsStep,
  approvers: ApproversStep,
  alerts: AlertsStep,
  gas: GasStep,
}

interface GoLiveSheetProps extends Omit<StepProps, 'open' | 'onNext'> {
  step: Question
  name: string
  onOpenChange: (open: boolean) => void
}

/** The questions of Go live, one at a time. The review sheet is its last step. */
export function GoLiveSheet({ step, name, onOpenChange, ...props }: GoLiveSheetProps) {
  const { goLive, deploying, context } = props
  const steps = useSteps(deploying, context)
  const Component = COMPONENTS[step]
  const at = STEPS.indexOf(step)
  const next = steps.find(({ id }) => STEPS.indexOf(id) > at)?.id ?? 'sign'
  // A step that was only repeated, as for another account, leads back to where the owner was.
  const onNext = () => goLive.update({ step: goLive.answers.step === step ? next : goLive.answers.step })
  const reachable = stepToShow({ ...goLive.answers, step: 'gas' }, deploying, context.chains, props.content)
  const isReachable = (id: StepId) => reachable === 'gas' || STEPS.indexOf(id) <= STEPS.indexOf(reachable)
  const isAnswered = (id: StepId) => id !== 'sign' && (reachable === 'gas' || STEPS.indexOf(id) < STEPS.indexOf(reachable))
  return (
    <Sheet
      open
      fitsContent
      onOpenChange={onOpenChange}
      title={<span className="whitespace-normal break-words">{texts.title(name)}</span>}
      facts={<Component {...props} open={steps.find(({ id }) => id === step)?.open ?? []} onNext={onNext} />}
      aside={
        <SheetSection title={texts.steps}>
          <ol aria-label={texts.steps} className="-mx-2 text-sm">
            {steps.map(({ id, open }) => (
              <li key={id}>
                <button
                  type="button"
                  aria-current={id === step ? 'step' : undefined}
                  disabled={!isReachable(id)}
                  className={cx(
                    'flex h-9 w-full items-center justify-between rounded-2 px-2 enabled:hover:bg-hover disabled:text-ink-3 pointer-coarse:h-11',
                    id === step && 'bg-hover font-strong',
                  )}
                  onClick={() => goLive.update({ step: id })}
                >
                  {texts.titles[id]}
                  {isAnswered(id) && (
                    <Badge tone={open.length > 0 ? 'idle' : 'ok'}>{texts.states[open.length > 0 ? 'open' : 'done']}</Badge>
                  )}
                </button>
              </li>
            ))}
          </ol>
          <p className={cx('mt-3 text-xs', goLive.isSaved ? 'text-ink-3' : 'text-warn')}>{goLive.isSaved ? texts.saved : texts.notSaved}</p>
        </SheetSection>
      }
    />
  )
}
