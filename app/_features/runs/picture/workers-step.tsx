import { WorkerSquare } from '@/app/_graph/marks/worker-squares'
import type { WorkerState } from '@/app/_graph/marks/workers'
import { cx } from '@/app/_ui/cx'
import { SimulatedBadge } from '@/app/_ui/display/badge'
import type { MemberView, RunView } from '@/engine/core'
import { findInvalidReason, type RunChecks } from '../evidence/member-checks'
import { formatFixedPercent, type PortFormat } from '../figures'
import { MemberName } from '../member-name'
import { operatorTexts } from '../operator-texts'
import { faultsOf, labelOfStage, nameOf } from '../run-labels'
import { runTexts } from '../texts'
import { DeviationPlot, PlotLegend } from './deviation-plot'
import { progressOf } from './progress'
import { Placeholder, Step } from './step'
import { type Strand, Strands } from './strands'
import { pictureTexts } from './texts'
import { observesNonNumber, rangeOf, type WorkerRow, workerRowsOf } from './worker-rows'

const texts = pictureTexts.workers
const heads = runTexts.committee
const MAX_ROOMY_ROWS = 10
const STRANDS: Partial<Record<WorkerState, Strand>> = { in: 'counted', heard: 'plain', out: 'cut' }
const MARKS: Partial<Record<MemberView['sight']['state'], string>> = { outlier: texts.outlier, left: texts.late }
const COLOURS: Partial<Record<WorkerState, string>> = { out: 'bg-bad-soft text-bad', late: 'text-warn', none: 'text-warn' }

interface Props {
  view: RunView
  brick: string | undefined
  format: PortFormat
  /** The deviation that the agree brick tolerates, in percent. */
  limit: string | undefined
  checks: RunChecks | undefined
  hasOperators: boolean
}

/** What each member observed, and how far that is from the agreed value. Only the strands of those who count reach the agreement. */
export function WorkersStep({ view, brick, format, limit, checks, hasOperators }: Props) {
  const rows = workerRowsOf(view, brick, format)
  const outliers = rows.filter(({ member }) => member.sight.state === 'outlier').length
  const title = hasOperators ? texts.operators : texts.title
  const progress = progressOf(view, ['observe'])
  const hasOnlyErrors = progress.state === 'done' && rows.every(({ member, state }) => state === 'none' || faultsOf(member) !== undefined)
  const step = {
    title,
    badge: !hasOperators && <SimulatedBadge />,
    summary: labelOfStage('observe', view) + (outliers > 0 ? `, ${texts.outliers(outliers)}` : ''),
    progress: hasOnlyErrors ? { ...progress, state: 'failed' as const } : progress,
    className: 'xl:mr-18 xl:ml-10 xl:flex-[48]',
  }
  if (rows.length === 0)
    return (
      <Step {...step}>
        <Strands side="left" rows={['idle']} className="w-10" />
        <Placeholder>{hasOperators ? operatorTexts.pending : runTexts.saw.beforeCommittee}</Placeholder>
        <Strands side="right" rows={['idle']} className="w-18" />
      </Step>
    )
  // Equal lists or texts have a deviation of zero, which says nothing.
  const isNonNumber = observesNonNumber(view, brick, format)
  const hasPlot = rows.some(({ off }) => off !== undefined && (!isNonNumber || Number(off) !== 0))
  const plot = hasPlot ? { range: rangeOf(rows, limit), limit } : undefined
  const height = rows.length > MAX_ROOMY_ROWS ? 'h-6' : 'h-8'
  const strandsOf = (strandOf: (row: WorkerRow) => Strand | undefined) => [undefined, ...rows.map(strandOf), ...(plot ? [undefined] : [])]
  return (
    <Step {...step}>
      <Strands side="left" rows={strandsOf(({ state }) => (state === 'none' || state === 'waiting' ? 'idle' : 'plain'))} className="w-10" />
      <div className="overflow-hidden rounded-3 border border-zone-head-line bg-zone-head">
        <table aria-label={title} className="w-full table-fixed text-xs">
          <thead>
            <tr className={cx(height, 'text-2xs text-ink-3 *:font-medium')}>
              <th className="w-[42%] pl-3 text-left sm:w-[37%]">{hasOperators ? operatorTexts.column : heads.worker}</th>
              <th className={cx('text-right', !plot && 'pr-3')}>{heads.observed(undefined)}</th>
              {plot && <th className="w-[28%] pr-3 text-right sm:w-[39%]">{heads.off}</th>}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <Row
                key={row.member.address}
                row={row}
                plot={plot}
                height={height}
                isInvalid={findInvalidReason(row.member, checks) !== undefined}
              />
            ))}
          </tbody>
        </table>
        {plot && <PlotLegend className={height} limit={limit} centre={centreOf(view, brick)} />}
      </div>
      <Strands side="right" rows={strandsOf(({ state }) => STRANDS[state] ?? 'idle')} className="w-18" />
    </Step>
  )
}

/** Names the value from which the deviations are measured. */
function centreOf({ agreement }: RunView, brick: string | undefined): string {
  if (!agreement) return texts.reference
  return agreement.unverified?.some((node) => node === brick) ? texts.picked : texts.agreed
}

interface RowProps {
  row: WorkerRow
  plot: { range: number; limit: string | undefined } | undefined
  height: string
  isInvalid: boolean
}

function Row({ row: { member, state, value, note, off }, plot, height, isInvalid }: RowProps) {
  const mark = isInvalid ? runTexts.verified.invalid : state !== 'none' && MARKS[member.sight.state]
  return (
    <tr className={cx(height, COLOURS[isInvalid ? 'out' : state])}>
      <th scope="row" className="pl-3 text-left font-normal">
        <span className="flex items-center gap-2">
          <WorkerSquare state={isInvalid ? 'out' : state} />
          <span title={nameOf(member)} className="truncate">
            <MemberName member={member} />
          </span>
          {mark && <span className="font-strong text-2xs">{mark}</span>}
        </span>
      </th>
      {value === undefined ? (
        <td colSpan={plot ? 2 : 1} className="truncate pr-3 text-right">
          {note}
        </td>
      ) : (
        <td title={value} className={cx('figures truncate text-right', !plot && 'pr-3')}>
          {value}
        </td>
      )}
      {value !== undefined && plot && (
        <td className="py-0 pr-3">
          <span className={cx('flex items-center justify-end sm:pl-4', height)}>
            <DeviationPlot {...plot} off={off} isOutlier={state === 'out'} />
            <span className={cx('figures w-18 shrink-0 truncate text-right', state === 'in' && 'text-ink-3')}>
              {off !== undefined && formatFixedPercent(off, Math.abs(Number(off)) < 1 ? 4 : 1)}
            </span>
          </span>
        </td>
      )}
    </tr>
  )
}
