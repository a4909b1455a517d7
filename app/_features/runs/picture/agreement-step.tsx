import { Signature } from 'lucide-react'
import { WorkerSquares } from '@/app/_graph/marks/worker-squares'
import { cx } from '@/app/_ui/cx'
import { largeValueClass, NumberValue } from '@/app/_ui/display/number-value'
import { Fold } from '@/app/_ui/layout/fold'
import { lazyComponent } from '@/app/_ui/lazy-component'
import type { RunView } from '@/engine/core'
import { amountFieldName, firstNumber, type PortFormat, type Ports, priceUnit } from '../figures'
import { agreeBricksOf, countResponses, labelOfStage, memberMarkers } from '../run-labels'
import { runTexts } from '../texts'
import { type Progress, progressOf } from './progress'
import { Step } from './step'
import { Strands } from './strands'
import { structureOf, summarisePorts } from './summarise-ports'
import { pictureTexts } from './texts'

const BrickSelect = lazyComponent(() => import('./brick-select').then(({ BrickSelect }) => BrickSelect), { rare: true })

const texts = runTexts.agreed

interface Props {
  view: RunView
  brick: string | undefined
  format: PortFormat
  /** Whether the value went on to a chain or a message. */
  isSent: boolean
  onBrickChange: (brick: string) => void
}

/** The agreed value, the committee compared with its quorum, and how many members signed. */
export function AgreementStep({ view, brick, format, isSent, onBrickChange }: Props) {
  const { agreement, refusal, committee, members } = view
  const ports = brick === undefined ? undefined : agreement?.values[brick]
  const hasValue = Object.keys(ports ?? {}).length > 0
  const unit = priceUnit(ports) ?? amountFieldName(ports, format)
  const hasSeveral = agreeBricksOf(view).length > 1
  const isLeftOut = hasSeveral && agreement !== undefined && !hasValue
  const isUnverified = brick !== undefined && agreement?.unverified?.includes(brick)
  const inliers = members.filter(({ sight }) => sight.state === 'in').length
  const count = committee && (isUnverified ? texts.answered : texts.squares)(inliers, committee.q)
  const frame = refusal ? 'border-bad-fill bg-bad-soft' : 'border-line-strong border-dashed'
  const progress: Progress = agreement && !committee ? { state: 'done' } : progressOf(view, ['agree', 'attest'])
  // Nobody has compared one worker’s value, so it gets no check mark.
  const state = isUnverified && progress.state === 'done' ? 'spared' : progress.state
  return (
    <Step
      title={pictureTexts.agreement.title}
      summary={committee && !isLeftOut && labelOfStage('agree', view, brick)}
      progress={{ ...progress, state }}
      className="xl:mr-10 xl:flex-[25]"
    >
      <div className={cx('flex flex-col gap-3 rounded-3 border p-4', agreement ? 'border-zone-agreed-line bg-zone-agreed' : frame)}>
        {hasSeveral && <BrickSelect view={view} brick={brick} onChange={onBrickChange} />}
        {hasValue ? (
          <div>
            <p className="mb-1 text-ink-2 text-xs">
              {isUnverified ? texts.unverified : texts.title}
              {unit !== undefined && `, ${unit}`}
            </p>
            <Value ports={ports} format={format} />
          </div>
        ) : (
          <p className={cx('font-strong text-lg', refusal && 'text-bad', !agreement && !refusal && 'text-ink-3')}>{noValueReason(view)}</p>
        )}
        {committee && count && !isLeftOut && (
          <WorkerSquares
            workers={memberMarkers(view, brick)}
            q={committee.q}
            label={count}
            agreeCaption={agreement || refusal ? count : texts.open(countResponses(view), committee.q)}
            spareCaption={texts.spare(committee.f)}
          />
        )}
        {members.some(({ attestations }) => attestations.length > 0) && (
          <p className="flex items-center gap-1.5 border-line border-t pt-2.5 text-ink-2 text-xs">
            <Signature size={14} aria-hidden="true" className="shrink-0 text-ink-3" />
            {labelOfStage('attest', view)}
          </p>
        )}
      </div>
      <Strands side="right" rows={[isSent ? 'agreed' : 'idle']} className="w-10" />
    </Step>
  )
}

function Value({ ports, format }: { ports: Ports | undefined; format: PortFormat }) {
  const number = firstNumber(ports, format)
  const text = summarisePorts(ports, format) ?? ''
  const structure = structureOf(ports, format)
  return (
    <>
      {/* The size follows the column’s width, so that a price stays on one line. */}
      <div className="@container">
        <p data-agreed="" className="@max-[13rem]:[--text-2xl:1.75rem]">
          {number ? (
            <NumberValue large {...number} />
          ) : (
            <span title={text} className={cx('line-clamp-6', largeValueClass(text))}>
              {text}
            </span>
          )}
        </p>
      </div>
      {structure && (
        <Fold title={pictureTexts.agreement.raw}>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long value scrolls, and a keyboard must be able to scroll it */}
          <pre tabIndex={0} className="figures max-h-48 overflow-auto text-2xs">
            {JSON.stringify(structure, null, 1)}
          </pre>
        </Fold>
      )}
    </>
  )
}

/** Explains why no agreed value is shown. For example, a workflow that only uses its trigger’s data has no value to agree on. */
function noValueReason({ agreement, refusal, status }: RunView): string {
  if (refusal) return texts.none
  if ('code' in status && status.code === 'no_response') return texts.noValue
  if (agreement) return Object.keys(agreement.values).length > 0 ? texts.noValue : texts.trigger
  return status.kind === 'ended' ? texts.none : texts.waiting
}
