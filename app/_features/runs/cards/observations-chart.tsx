import { Fragment } from 'react'
import { cx } from '@/app/_ui/cx'
import type { MemberView, RunView } from '@/engine/core'
import { formatFixedPercent, formatPorts, type PortFormat } from '../figures'
import { MemberName } from '../member-name'
import { operatorTexts } from '../operator-texts'
import { endedWithoutCommittee, faultsOf, memberState, nameOf, orderMembers } from '../run-labels'
import { runTexts } from '../texts'
import { axisPercent, type ChartScale, chartScale } from './chart-scale'
import { ObservationsLegend } from './observations-legend'

const ROW_HEIGHT = 24
const TOP = 8
const MARKER_SIZE = 9
const TEXT_TONES: Partial<Record<ReturnType<typeof memberState>, string>> = { late: 'text-warn', none: 'text-warn', out: 'text-bad' }

interface Row {
  id: string
  member: MemberView
  state: ReturnType<typeof memberState>
  off: number | undefined
  /** The text in the row of a worker that has no position on the axis. */
  note: string | undefined
  /** Whether the note is the value that the worker observed. */
  isObservedValue: boolean
}

/** Plots each worker’s deviation from the agreed value, with outliers beyond an axis break. Non-numeric values are shown as text. */
export function ObservationsChart({
  view,
  brick,
  limit,
  format,
  hasOperators,
}: {
  view: RunView
  brick: string | undefined
  limit: string | undefined
  format: PortFormat
  hasOperators: boolean
}) {
  const rows = orderMembers(view.members).map((member) => rowOf(member, brick, view, format))
  const numeric = rows.filter(({ off }) => off !== undefined)
  if (rows.length === 0) {
    const pending = hasOperators ? operatorTexts.pending : runTexts.saw.beforeCommittee
    return <p className="py-6 text-ink-3 text-xs">{endedWithoutCommittee(view) ? runTexts.noCommittee : pending}</p>
  }
  const deviationLimit = limit === undefined ? undefined : Number(limit)
  const scale = chartScale(deviationsOf(numeric, 'in'), deviationsOf(numeric, 'out'), deviationLimit)
  const hasAxis = numeric.length > 0
  const isUnverified = view.agreement?.unverified?.some((node) => node === brick) ?? false
  const height = TOP + rows.length * ROW_HEIGHT
  return (
    <div className="min-w-0">
      <div className="mb-2 flex flex-wrap items-baseline justify-between gap-x-4 gap-y-1">
        <h2 className="font-strong text-sm">{hasOperators ? operatorTexts.values : runTexts.saw.title}</h2>
        {hasAxis && <ObservationsLegend limit={limit} isUnverified={isUnverified} />}
      </div>
      {!hasAxis && (
        <dl className="grid grid-cols-[6.25rem_minmax(0,1fr)] gap-y-1.5 text-xs max-sm:grid-cols-[5rem_minmax(0,1fr)]">
          {rows.map((row) => (
            <Fragment key={row.id}>
              <dt className="truncate text-ink-2">
                <MemberName member={row.member} />
              </dt>
              <dd className={cx('break-words', row.isObservedValue && 'figures', TEXT_TONES[row.state])}>{row.note}</dd>
            </Fragment>
          ))}
        </dl>
      )}
      {hasAxis && (
        <div className="grid grid-cols-[6.25rem_minmax(0,1fr)] max-sm:grid-cols-[5rem_minmax(0,1fr)]">
          <ul className="text-ink-2 text-xs" style={{ paddingTop: TOP }}>
            {rows.map(({ id, member }) => (
              <li key={id} className="flex items-center truncate" style={{ height: ROW_HEIGHT }}>
                <span className="truncate">
                  <MemberName member={member} />
                </span>
              </li>
            ))}
          </ul>
          <svg width="100%" height={height + 26} role="img" aria-label={describe(rows)} className="overflow-visible">
            <ChartBackground scale={scale} height={height} limit={deviationLimit} />
            {rows.map((row, index) => (
              <ObservationMarker key={row.id} row={row} scale={scale} y={TOP + index * ROW_HEIGHT + ROW_HEIGHT / 2} />
            ))}
            <Axis scale={scale} y={height} />
          </svg>
        </div>
      )}
    </div>
  )
}

function rowOf(member: MemberView, brick: string | undefined, { committee }: RunView, format: PortFormat): Row {
  const { sight, address } = member
  const off = brick !== undefined && 'off' in sight ? sight.off[brick] : undefined
  const observed = brick !== undefined && 'observation' in sight ? formatPorts(sight.observation?.values[brick], format) : undefined
  const row = { id: address, member, state: memberState(member) }
  if (typeof off === 'string') return { ...row, off: Number(off), note: undefined, isObservedValue: false }
  const note = noteOf(member, observed, committee ? committee.deadlineMs - committee.atMs : 0, brick !== undefined)
  return { ...row, off: undefined, note, isObservedValue: note === observed }
}

/** Returns the text for the row of a worker that has no position on the axis. */
function noteOf({ sight, operator }: MemberView, observed: string | undefined, waitMs: number, hasAgreeBrick: boolean): string {
  const faults = faultsOf({ sight })
  switch (sight.state) {
    case 'silent':
      // The run does not wait for an operator that is offline.
      if (operator !== undefined) return operatorTexts.silent
      return runTexts.saw.silent(`${Math.round(waitMs / 1000)}\u00a0s`)
    case 'rejected':
      // A node’s reason can be long, so the committee card shows it instead.
      return operator === undefined ? `${runTexts.saw.rejected}: ${sight.reason}` : runTexts.saw.rejected
    case 'waiting':
      return runTexts.saw.waiting
    case 'left':
      if (faults !== undefined) return runTexts.saw.faults(faults)
      return observed === undefined ? runTexts.saw.left : `${observed}, ${runTexts.saw.left}`
    default:
      return observed ?? (faults === undefined ? runTexts.saw[hasAgreeBrick ? 'fault' : 'trigger'] : runTexts.saw.faults(faults))
  }
}

const deviationsOf = (rows: readonly Row[], state: Row['state']): number[] =>
  rows.flatMap((row) => (row.state === state && row.off !== undefined ? [row.off] : []))

function ChartBackground({ scale, height, limit }: { scale: ChartScale; height: number; limit: number | undefined }) {
  const [from, to] = scale.within
  const zero = scale.positionOf(0)
  return (
    <g>
      <rect x={`${from}%`} width={`${to - from}%`} y={0} height={height} className="fill-ok-soft" />
      {scale.ticks
        .filter(({ kind, off }) => kind === 'inner' && off !== 0)
        .map(({ at, off }) => (
          <line key={off} x1={`${at}%`} x2={`${at}%`} y1={0} y2={height} className="stroke-line" />
        ))}
      {limit !== undefined &&
        scale.ticks
          .filter(({ kind }) => kind === 'limit')
          .map(({ at, off }) => (
            <line key={off} x1={`${at}%`} x2={`${at}%`} y1={0} y2={height} strokeDasharray="3 3" className="stroke-warn" />
          ))}
      <line x1={`${zero}%`} x2={`${zero}%`} y1={0} y2={height} strokeWidth={1.5} className="stroke-accent" />
    </g>
  )
}

function ObservationMarker({ row, scale, y }: { row: Row; scale: ChartScale; y: number }) {
  if (row.off === undefined) return <Note row={row} y={y} from={`${scale.positionOf(0) + 2}%`} />
  const at = scale.positionOf(row.off)
  const isOutlier = row.state === 'out'
  return (
    <g>
      <line
        x1={isOutlier ? '0%' : `${scale.positionOf(0)}%`}
        x2={`${at}%`}
        y1={y}
        y2={y}
        strokeDasharray={isOutlier ? '2 3' : undefined}
        className={isOutlier ? 'stroke-bad' : 'stroke-ok'}
      />
      <svg aria-hidden="true" x={`${at}%`} y={y} className="overflow-visible">
        <rect
          x={-MARKER_SIZE / 2}
          y={-MARKER_SIZE / 2}
          width={MARKER_SIZE}
          height={MARKER_SIZE}
          rx={1.5}
          className={isOutlier ? 'fill-bad-fill' : 'fill-ok-fill'}
        />
        {isOutlier && (
          <text y={-MARKER_SIZE} textAnchor={at > 90 ? 'end' : at < 10 ? 'start' : 'middle'} className="figures fill-bad text-2xs">
            {formatFixedPercent(String(row.off), 1)}
          </text>
        )}
      </svg>
    </g>
  )
}

/** Text instead of a marker: right of the agreed value’s line, or at the edge on a phone, where a halo keeps it legible over the lines. */
function Note({ row, y, from }: { row: Row; y: number; from: string }) {
  const tone = row.state === 'late' || row.state === 'none' ? 'fill-warn' : row.state === 'out' ? 'fill-bad' : 'fill-ink-2'
  return (
    <>
      <text x={from} y={y + 4} className={cx('text-xs max-sm:hidden', row.isObservedValue && 'figures', tone)}>
        {row.note}
      </text>
      <text x={8} y={y + 4} stroke="var(--panel)" strokeWidth={4} paintOrder="stroke" className={cx('text-xs sm:hidden', tone)}>
        {row.note}
      </text>
    </>
  )
}

function Axis({ scale, y }: { scale: ChartScale; y: number }) {
  return (
    <g>
      <line x1="0%" x2="100%" y1={y} y2={y} className="stroke-line-strong" />
      {scale.breaks.map((at) => (
        <svg key={at} x={`${at}%`} y={y} className="overflow-visible">
          <title>{runTexts.saw.break}</title>
          <path d="M-6 5 -2-5 3-5 -1 5z" className="fill-panel" />
          <path d="M-6 5-2-5M-1 5 3-5" className="stroke-ink-3" />
        </svg>
      ))}
      {scale.ticks.map(({ at, off, kind }) => (
        <text
          key={off}
          x={`${at}%`}
          y={y + 17}
          textAnchor={at <= 4 ? 'start' : at >= 96 ? 'end' : 'middle'}
          className={cx(
            'figures text-2xs',
            kind === 'limit' ? 'fill-warn' : 'fill-ink-3',
            kind === 'inner' && off !== 0 && isCrowded(off, scale) && 'max-sm:hidden',
          )}
        >
          {axisPercent(off, kind === 'inner')}
        </text>
      ))}
    </g>
  )
}

/** Whether a tick label is hidden on a phone: halfway ticks, and the end of the linear part if a break follows. */
function isCrowded(off: number, { ticks, breaks, positionOf }: ChartScale): boolean {
  const isHalf = ticks.some((tick) => tick.kind === 'inner' && Math.abs(tick.off) > Math.abs(off) * 1.5)
  return isHalf || breaks.some((at) => Math.abs(at - positionOf(off)) < 10)
}

/** Describes the chart for screen readers. */
function describe(rows: readonly Row[]): string {
  return rows.map(({ member, off, note }) => `${nameOf(member)} ${off === undefined ? note : formatFixedPercent(String(off))}`).join('; ')
}
