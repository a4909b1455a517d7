import { WorkerSquares } from '@/app/_graph/marks/worker-squares'
import { ZoneMark } from '@/app/_graph/marks/zone-mark'
import { cx } from '@/app/_ui/cx'
import { largeValueClass, NumberValue } from '@/app/_ui/display/number-value'
import { lazyComponent } from '@/app/_ui/lazy-component'
import type { RunView } from '@/engine/core'
import { amountFieldName, firstNumber, formatPorts, type PortFormat, priceUnit } from '../figures'
import { LongReason } from '../long-reason'
import { operatorTexts } from '../operator-texts'
import { agreeBricksOf, memberMarkers } from '../run-labels'
import { runTexts } from '../texts'

const BrickSelect = lazyComponent(() => import('./brick-select').then(({ BrickSelect }) => BrickSelect), { rare: true })

/** The agreed value, why it was or was not written, and the committee compared with its quorum. */
export function AgreedCard({
  view,
  brick,
  format,
  hasOperators,
  onBrickChange,
}: {
  view: RunView
  brick: string | undefined
  format: PortFormat
  hasOperators: boolean
  onBrickChange: (brick: string) => void
}) {
  const { agreement, refusal, committee, status } = view
  const ports = brick === undefined ? undefined : agreement?.values[brick]
  const valueText = formatPorts(ports, format)
  const number = firstNumber(ports, format)
  const unit = priceUnit(ports) ?? amountFieldName(ports, format)
  const reason = status.kind === 'ended' || status.kind === 'gapped' ? status.reason : undefined
  const hasSeveral = agreeBricksOf(view).length > 1
  const isLeftOut = hasSeveral && agreement !== undefined && valueText === undefined
  // Below one of several values, the run’s reason would seem to be about that value.
  const isExplainedAbove = status.kind === 'ended' && (status.end === 'refused' || (hasSeveral && status.end !== 'settled'))
  const isUnverified = brick !== undefined && agreement?.unverified?.includes(brick)
  const describeCount = isUnverified ? runTexts.agreed.answered : runTexts.agreed.squares
  return (
    <div className="flex min-w-0 flex-col gap-3 p-4 xl:h-full">
      <p className="flex items-center gap-2 text-ink-3 text-xs">
        <ZoneMark zone="agreed" />
        {isUnverified ? runTexts.agreed.unverified : runTexts.agreed.title}
        {unit !== undefined && `, ${unit}`}
      </p>
      {hasSeveral && <BrickSelect view={view} brick={brick} onChange={onBrickChange} />}
      <div className="min-w-0">
        {valueText === undefined ? (
          <p className={cx('font-strong text-lg', refusal ? 'text-bad' : 'text-ink-3')}>
            {isLeftOut ? runTexts.agreed.noValue : noValueReason(view, hasOperators)}
          </p>
        ) : (
          <p data-agreed="">
            {number ? <NumberValue large {...number} /> : <span className={largeValueClass(valueText)}>{valueText}</span>}
          </p>
        )}
        {!isExplainedAbove && (
          <p className="wrap-anywhere mt-1.5 text-ink-2 text-xs">
            <LongReason reason={reason ?? describeProgress(view, hasOperators)} />
          </p>
        )}
      </div>
      {committee && !isLeftOut && (
        <WorkerSquares
          className="mt-auto pt-2"
          workers={memberMarkers(view, brick)}
          q={committee.q}
          label={describeCount(countInAgreedSet(view), committee.q)}
          agreeCaption={
            agreement || refusal
              ? describeCount(countInAgreedSet(view), committee.q)
              : runTexts.agreed.open(countResponses(view), committee.q)
          }
          spareCaption={runTexts.agreed.spare(committee.f)}
        />
      )}
    </div>
  )
}

/** Explains why no agreed value is shown. For example, a workflow that only uses its trigger’s data has no value to agree on. */
function noValueReason({ agreement, refusal, committee, status }: RunView, hasOperators: boolean): string {
  if (refusal) return runTexts.agreed.none
  if ('code' in status && status.code === 'no_response') return runTexts.agreed.noValue
  if (agreement) return Object.keys(agreement.values).length > 0 ? runTexts.agreed.noValue : runTexts.agreed.trigger
  return status.kind === 'ended' && !committee ? (hasOperators ? operatorTexts : runTexts.agreed).unasked : runTexts.agreed.waiting
}

const countInAgreedSet = ({ members }: RunView): number => members.filter(({ sight }) => sight.state === 'in').length
const countResponses = ({ members }: RunView): number =>
  members.filter(({ sight }) => 'observation' in sight && sight.observation !== undefined).length

function describeProgress(view: RunView, hasOperators: boolean): string {
  if (!view.committee) return hasOperators ? operatorTexts.pending : runTexts.agreed.drawing
  return view.agreement ? '' : (hasOperators ? operatorTexts : runTexts.agreed).heard(countResponses(view), view.committee.n)
}
