import { OctagonAlert, TriangleAlert } from 'lucide-react'
import type { ProposalDetails } from '@/app/_schemas'
import { Checkbox } from '@/app/_ui/controls/checkbox'
import { cx } from '@/app/_ui/cx'
import { Card } from '@/app/_ui/layout/card'
import { HARM_TITLES, HARMS, isSevere } from '@/engine/core'
import { approvalTexts as texts } from './texts'

type Consequence = NonNullable<ProposalDetails['consequences']>[number]

interface Props {
  consequences: readonly Consequence[]
  accepted: readonly string[]
  /** Undefined once the proposal takes no more approvals. */
  onAccept: ((accepted: string[]) => void) | undefined
}

const keyOf = ({ result, cause }: Consequence): string => `${result}\n${cause}`

export const isAllAccepted = (consequences: readonly Consequence[], accepted: readonly string[]): boolean =>
  consequences.every((one) => !one.needsAcceptance || accepted.includes(keyOf(one)))

/** What a proposed version brings about, grouped by harm as in the owner’s deploy sheet. */
export function ConsequencesCard({ consequences, accepted, onAccept }: Props) {
  return (
    <Card title={texts.consequences}>
      <div className="wrap-anywhere flex flex-col gap-2 pt-1 text-xs">
        {HARMS.filter((harm) => consequences.some((one) => one.harm === harm)).map((harm) => {
          const Icon = isSevere(harm) ? OctagonAlert : TriangleAlert
          return (
            <div key={harm} className={cx('rounded-3 px-3 pt-2', isSevere(harm) ? 'bg-bad-soft' : 'border border-line-strong')}>
              <h3 className={cx('flex items-center gap-1.5 font-medium', isSevere(harm) ? 'text-bad' : 'text-warn')}>
                <Icon size={14} aria-hidden="true" className="shrink-0" />
                {HARM_TITLES[harm]}
              </h3>
              <ul aria-label={HARM_TITLES[harm]} className="divide-y divide-line">
                {consequences
                  .filter((one) => one.harm === harm)
                  .map((one) => (
                    <Item key={keyOf(one)} consequence={one} accepted={accepted} onAccept={onAccept} />
                  ))}
              </ul>
            </div>
          )
        })}
      </div>
    </Card>
  )
}

function Item({ consequence, accepted, onAccept }: Omit<Props, 'consequences'> & { consequence: Consequence }) {
  const { harm, result, cause, needsAcceptance } = consequence
  const key = keyOf(consequence)
  return (
    <li className="py-2 first:pt-1">
      <p className={isSevere(harm) ? 'font-strong text-sm' : 'font-medium'}>{result}</p>
      {cause && <p className="mt-0.5 text-ink-2">{cause}</p>}
      {needsAcceptance && onAccept && (
        <Checkbox
          className="mt-1"
          label={
            <span className="font-medium text-xs">
              {texts.accept}
              <span className="sr-only">: {result}</span>
            </span>
          }
          checked={accepted.includes(key)}
          onCheckedChange={(isOn) => onAccept(isOn ? [...accepted, key] : accepted.filter((other) => other !== key))}
        />
      )}
    </li>
  )
}
