import { OctagonAlert, TriangleAlert } from 'lucide-react'
import { Button } from '@/app/_ui/controls/button'
import { TextLink } from '@/app/_ui/controls/text-link'
import { cx } from '@/app/_ui/cx'
import { consequenceKey } from '@/engine/analysis/consequences'
import { ConsequenceItem, type Editing, RepeatedConsequences } from '../consequences/consequences-section'
import { confirmationOf } from '../consequences/list-consequences'
import type { StepId } from './answers'
import { isGrave, type Risk } from './list-risks'
import { goLiveTexts as texts } from './texts'

interface RiskListProps extends Editing {
  risks: readonly Risk[]
  /** Absent once there is nothing left to decide. */
  onStep: ((step: StepId) => void) | undefined
}

/** One line and one warning sign for each risk. Only those that must be accepted show their explanation at once. */
export function RiskList({ risks, onStep, ...editing }: RiskListProps) {
  return (
    <ul aria-label={texts.review.risks} className="divide-y divide-line overflow-hidden rounded-3 border border-line-strong">
      {risks.map((risk) => {
        const { step, existing, result, cause, remedy, code, fix, repeats = [] } = risk
        const Icon = isGrave(risk) ? OctagonAlert : TriangleAlert
        const mustAccept = confirmationOf(risk) !== undefined
        const isExplained = mustAccept || Boolean(cause || remedy || code || fix)
        return (
          <li
            key={existing ?? consequenceKey(risk)}
            className={cx('flex items-start gap-2.5 px-3 py-2.5', mustAccept && onStep && 'bg-warn-soft')}
          >
            <Icon size={14} aria-hidden="true" className={cx('mt-0.5 shrink-0', isGrave(risk) ? 'text-bad' : 'text-warn')} />
            <div className="min-w-0 flex-1">
              {isExplained ? <ConsequenceItem {...editing} consequence={risk} mayFold /> : <p className="font-medium">{result}</p>}
              <RepeatedConsequences {...editing} repeats={repeats} />
            </div>
            {existing && <TextLink href={`/deployments/${existing}`}>{texts.openExisting}</TextLink>}
            {step && onStep && (
              <Button size="sm" className="-my-0.5" aria-label={texts.review.fixIn(texts.titles[step])} onClick={() => onStep(step)}>
                {texts.review.fix}
              </Button>
            )}
          </li>
        )
      })}
    </ul>
  )
}
