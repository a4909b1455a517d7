import { ChevronRight } from 'lucide-react'
import { TextLink } from '@/app/_ui/controls/text-link'
import { cx } from '@/app/_ui/cx'
import { Badge } from '@/app/_ui/display/badge'
import { NumberValue } from '@/app/_ui/display/number-value'
import { formatUtc, shortenId } from '@/app/_ui/format'
import { type DifferentRun, describeOutcome, type RunEnding } from '@/engine/core'
import { rehearsalTexts as texts } from './texts'

const COLUMNS = 'grid grid-cols-2 divide-x divide-line *:min-w-0 *:first:pr-3 *:last:pl-3'

/** One run that would have ended differently. It opens to show both endings side by side. */
export function RunComparison({ run, isOpenAtFirst }: { run: DifferentRun; isOpenAtFirst: boolean }) {
  const step = run.firstDifference
  const among = [...run.before.actions, ...run.after.actions].flatMap(({ kind, text }) => (kind === 'write' ? text : []))
  return (
    <details open={isOpenAtFirst} className="group">
      <summary className="flex cursor-pointer list-none flex-wrap items-center gap-x-2 py-2 [&::-webkit-details-marker]:hidden">
        <ChevronRight size={14} aria-hidden="true" className="shrink-0 text-ink-3 group-open:rotate-90" />
        <span className="font-medium">{texts.run(run.number)}</span>
        <span className="text-ink-2">{run.reason}</span>
        <span className="figures ml-auto text-ink-3">{formatUtc(run.dueMs)}</span>
      </summary>
      <div className="flex flex-col gap-3 pb-3 md:pl-5.5">
        <div className={COLUMNS}>
          <RunOutcome title={texts.before} ending={run.before} stepText={step?.before} among={among} />
          <RunOutcome title={texts.after} ending={run.after} stepText={step?.after} among={among} />
        </div>
        {step && (
          <div>
            <p className="mb-1 text-ink-3">
              {texts.firstStep}: <span className="font-medium text-ink">{step.title}</span> <span className="figures">{step.node}</span>
            </p>
            <div className={cx(COLUMNS, 'text-ink-2')}>
              <p>{step.before ?? texts.noStep}</p>
              <p>{step.after ?? texts.noStep}</p>
            </div>
          </div>
        )}
        {/* The run opens in another tab, so that the form is not lost. */}
        <TextLink href={`/runs/${run.id}`} target="_blank" className="self-start">
          {texts.openRun(run.number)}
        </TextLink>
      </div>
    </details>
  )
}

interface OutcomeProps {
  title: string
  ending: RunEnding
  stepText: string | null | undefined
  /** What either version writes. */
  among: readonly string[]
}

/** The reason is left out if it only repeats `stepText`, which is shown below it. */
function RunOutcome({ title, ending, stepText, among }: OutcomeProps) {
  const hasFailed = ending.hasFailure || ending.outcome === 'fail' || ending.outcome === 'refusal'
  return (
    <div className="flex flex-col items-start gap-1.5">
      <h5 className="text-ink-3">{title}</h5>
      <Badge tone={hasFailed ? 'bad' : 'neutral'}>{describeOutcome(ending)}</Badge>
      {ending.actions.map(({ kind, node, target, text, isChanged }) => (
        <div key={`${node} ${target}`}>
          <p className={cx(kind === 'write' && 'figures', isChanged ? 'font-medium' : 'text-ink-3')}>
            {kind === 'write' ? <NumberValue value={text} among={among} /> : text}
          </p>
          <p className="text-ink-3" title={target}>
            {[texts.to(target.replace(/^0x[0-9a-f]{40,}/, (address) => shortenId(address))), ...(isChanged ? [] : [texts.unchanged])].join(
              ', ',
            )}
          </p>
        </div>
      ))}
      {ending.reason !== stepText && <p className="text-ink-2">{ending.reason}</p>}
    </div>
  )
}
