import { ChevronRight, OctagonAlert, TriangleAlert } from 'lucide-react'
import { Button } from '@/app/_ui/controls/button'
import { Checkbox } from '@/app/_ui/controls/checkbox'
import { TextLink } from '@/app/_ui/controls/text-link'
import { cx } from '@/app/_ui/cx'
import { Badge } from '@/app/_ui/display/badge'
import { docsHref } from '@/app/_ui/docs-href'
import { type Consequence, consequenceKey } from '@/engine/analysis/consequences'
import { type Graph, HARM_TITLES, HARMS, isSevere } from '@/engine/core'
import { SafeFileFix } from '../safe/lazy'
import { CarryStateButton } from '../sections/carry-state-button'
import { Folded } from '../sections/folded'
import type { PolicyProps } from '../sections/policy-sections'
import { substrateTexts } from '../substrate/substrate-texts'
import { deployTexts } from '../texts'
import { groupRepeats } from './group-repeats'
import { confirmationOf } from './list-consequences'
import { consequenceTexts as texts } from './texts'

/** A longer list folds the explanations of the items that need no confirmation, so that every result fits on a phone’s first screen. */
const MAX_UNFOLDED = 3

/** The number of consequences, for the sheet’s header. */
export function ConsequenceCount({ consequences }: { consequences: readonly Consequence[] }) {
  if (consequences.length === 0) return null
  return <Badge tone={consequences.some(({ harm }) => isSevere(harm)) ? 'bad' : 'warn'}>{deployTexts.warnings(consequences.length)}</Badge>
}

/** What a consequence’s checkbox and its fix change. */
export interface Editing extends Omit<PolicyProps, 'quote'> {
  graph: Graph
  onEdit?: ((graph: Graph) => void) | undefined
}

interface ConsequencesProps extends Editing {
  consequences: readonly Consequence[]
  isStressing?: boolean
  isRehearsing?: boolean
  /** The warnings still apply, but there is nothing left to decide. */
  isSigned?: boolean
}

/** The sheet’s first section: every consequence, grouped by its harm. Renders nothing if there are none and no check may add one. */
export function ConsequencesSection({
  consequences,
  isStressing = false,
  isRehearsing = false,
  isSigned = false,
  ...editing
}: ConsequencesProps) {
  const isChecking = isStressing || isRehearsing
  if (consequences.length === 0 && !isChecking) return null
  const title = isSigned ? texts.signedTitle : texts.title
  return (
    <section aria-label={title} className="flex flex-col gap-2 px-4 py-3 text-xs [overflow-wrap:anywhere] md:px-6 md:py-5">
      <div className="flex items-baseline justify-between gap-4">
        <h3 className="font-strong text-sm">{title}</h3>
        {!isSigned && consequences.length > 0 && !consequences.some(confirmationOf) && (
          <p className="text-right text-ink-3">{texts.notBlocking}</p>
        )}
      </div>
      {HARMS.map((harm) => {
        const items = consequences.filter((consequence) => consequence.harm === harm)
        const Icon = isSevere(harm) ? OctagonAlert : TriangleAlert
        if (items.length === 0) return null
        return (
          <div key={harm} className={cx('rounded-3 px-3 pt-2', isSevere(harm) ? 'bg-bad-soft' : 'border border-line-strong')}>
            <h4 className={cx('flex items-center gap-1.5 font-medium', isSevere(harm) ? 'text-bad' : 'text-warn')}>
              <Icon size={14} aria-hidden="true" className="shrink-0" />
              {HARM_TITLES[harm]}
            </h4>
            <ul aria-label={HARM_TITLES[harm]} className="divide-y divide-line">
              {groupRepeats(items).map(({ first, repeats }) => (
                <li key={consequenceKey(first)} className="py-2 first:pt-1">
                  <ConsequenceItem {...editing} consequence={first} mayFold={consequences.length > MAX_UNFOLDED} />
                  <RepeatedConsequences {...editing} repeats={repeats} />
                </li>
              ))}
            </ul>
          </div>
        )
      })}
      {isChecking && <p className="text-ink-3">{texts.stillChecking(isStressing, isRehearsing)}</p>}
    </section>
  )
}

/** The further warnings of one kind, folded under their number. Renders nothing if there are none. */
export function RepeatedConsequences({ repeats, ...editing }: Editing & { repeats: readonly Consequence[] }) {
  if (repeats.length === 0) return null
  return (
    <Folded summary={texts.repeats(repeats.length)}>
      {repeats.map((repeat) => (
        <ConsequenceItem key={consequenceKey(repeat)} {...editing} consequence={repeat} mayFold={false} />
      ))}
    </Folded>
  )
}

/** A consequence with its explanation, its fix and its checkbox. With `mayFold`, one that needs no confirmation takes one line. */
export function ConsequenceItem({ consequence, mayFold, ...editing }: Editing & { consequence: Consequence; mayFold: boolean }) {
  const { harm, result, cause, remedy, code } = consequence
  const { form, change } = editing
  const confirmation = confirmationOf(consequence)
  const key = consequenceKey(consequence)
  const explanation = (
    <>
      <p className="mt-0.5 text-ink-2 empty:hidden">
        {[cause, remedy].filter(Boolean).join(' ')}
        {code && (
          <>
            {' '}
            <TextLink href={docsHref(code)} target="_blank" className="figures font-normal text-2xs underline">
              {code}
            </TextLink>
          </>
        )}
      </p>
      <Fix {...editing} fix={consequence.fix} />
    </>
  )
  if (mayFold && !confirmation)
    return (
      <details className="group">
        <summary className="-my-1 flex cursor-pointer list-none items-start gap-2 py-1 font-medium [&::-webkit-details-marker]:hidden">
          <span className="flex-1">{result}</span>
          <ChevronRight size={14} aria-hidden="true" className="mt-0.5 shrink-0 text-ink-3 group-open:rotate-90" />
        </summary>
        {explanation}
      </details>
    )
  return (
    <>
      <p className={isSevere(harm) ? 'font-strong text-sm' : 'font-medium'}>{result}</p>
      {explanation}
      {confirmation && (
        <Checkbox
          className="mt-1"
          label={
            <span className="font-medium text-xs">
              {confirmation.label}
              {isSevere(harm) && <span className="sr-only">: {result}</span>}
            </span>
          }
          checked={form.confirmed.includes(key)}
          onCheckedChange={(isOn) => change({ confirmed: isOn ? [...form.confirmed, key] : form.confirmed.filter((one) => one !== key) })}
        />
      )}
    </>
  )
}

function Fix({ fix, graph, onEdit, change }: Editing & { fix: Consequence['fix'] }) {
  switch (fix?.kind) {
    case 'carry-state':
      return onEdit && <CarryStateButton graph={graph} rename={fix.rename} onEdit={onEdit} />
    case 'validity':
      return (
        <Button size="sm" className="mt-1.5 flex" onClick={() => change({ validityMinutes: fix.minutes })}>
          {substrateTexts.setValidity(fix.minutes)}
        </Button>
      )
    case 'secrets':
      return (
        <TextLink href="/settings" target="_blank">
          {deployTexts.toSettings}
        </TextLink>
      )
    case 'safe-file':
      return <SafeFileFix file={fix.file} />
    default:
      return null
  }
}
