'use client'
import type { FeedLine, SeenValue } from '@/app/_schemas'
import { cx } from '@/app/_ui/cx'
import { formatNumber } from '@/app/_ui/format-number'
import { useNow } from '@/app/_ui/use-now'
import { deploymentTexts } from '../texts'
import { valueLine } from '../value-scale'

const texts = deploymentTexts.value
/** The most charts to show. Older values are only in the list of runs. */
const MAX_LINES = 4
const DAY_MS = 86_400_000
/** The line is extended at this interval, so that it is not redrawn every second. */
const REDRAW_INTERVAL_MS = 10_000

/**
 * A feed’s history. If versions of the deployment wrote different quantities, each has its own chart and scale, newest first. `skipped` are
 * runs whose value changed too little to be written.
 */
export function ValueCharts({ lines, skipped = [] }: { lines: readonly FeedLine[]; skipped?: readonly SeenValue[] }) {
  const nowMs = Math.floor((useNow() ?? 0) / REDRAW_INTERVAL_MS) * REDRAW_INTERVAL_MS
  const shown = lines.slice(-MAX_LINES).toReversed()
  return shown.map((line, index) => (
    <section key={`${line.version} ${line.address}`} aria-label={shown.length > 1 ? nameOf(line) : undefined}>
      {shown.length > 1 && (
        <h3 className="mt-3 text-ink-2 text-xs">
          <span className="text-ink-3">{index === 0 ? texts.since(line.version) : texts.from(line.version)}</span> {nameOf(line)}
        </h3>
      )}
      <ValueChart line={line} skipped={skipped} isOld={index > 0} untilMs={shown[index - 1]?.values[0]?.atMs ?? nowMs} />
    </section>
  ))
}

/** Returns a chart’s title: the pair or unit, the feed’s description if that differs, and its decimals. */
function nameOf({ unit, description, decimals }: FeedLine): string {
  const isSame = unit !== null && unit.replaceAll(' ', '') === description.replaceAll(' ', '')
  return [...(isSame || unit === null ? [] : [unit]), description, texts.decimals(decimals)].join(', ')
}

interface ChartProps {
  line: FeedLine
  skipped: readonly SeenValue[]
  isOld: boolean
  /** The time until which the feed held its last value. */
  untilMs: number
}

function ValueChart({ line: { values, description, band }, skipped, isOld, untilMs }: ChartProps) {
  const chart = valueLine(values, { untilMs, band, skipped: isOld ? [] : skipped })
  if (!chart) return null
  const among = chart.marks.map(({ amount }) => amount)
  const labelOf = (amount: string) => formatNumber(amount, { short: true, among })
  const [from, to] = [chart.times[0]?.atMs ?? 0, chart.times.at(-1)?.atMs ?? 0]
  const labelLength = Math.max(...among.map((amount) => labelOf(amount).length))
  return (
    <figure className="figures mt-3 mb-1 text-2xs" style={{ marginLeft: `calc(${labelLength}ch + 0.75rem)` }}>
      <div className={cx('relative', isOld ? 'h-20' : 'h-28 sm:h-40')}>
        <svg
          viewBox="0 0 100 100"
          preserveAspectRatio="none"
          role="img"
          aria-label={`${texts.title}, ${description}: ${values.map(({ amount }) => amount).join(', ')}`}
          className="absolute inset-0 size-full overflow-visible"
        >
          {chart.marks.map(({ y }) => (
            <path key={y} d={`M0 ${y}H100`} vectorEffect="non-scaling-stroke" className="stroke-line" />
          ))}
          <path d={chart.band || chart.area} fillOpacity={0.09} className="fill-accent" />
          <path d={chart.line} fill="none" strokeWidth={1.5} vectorEffect="non-scaling-stroke" className="stroke-accent" />
        </svg>
        {chart.marks.map(({ y, amount }) => (
          <span key={y} className="figures absolute right-full mr-3 -translate-y-1/2 text-2xs text-ink-3" style={{ top: `${y}%` }}>
            {labelOf(amount)}
          </span>
        ))}
        {chart.skipped.map(({ x, y, value }) => (
          <span
            key={value.runId}
            title={texts.skipped(formatChartTime(value.atMs, 0), formatNumber(value.amount))}
            className="absolute size-1.5 -translate-x-1/2 -translate-y-1/2 rounded-full border border-accent bg-panel"
            style={{ left: `${x}%`, top: `${y}%` }}
          />
        ))}
        <span
          aria-hidden="true"
          className="absolute size-2 -translate-x-1/2 -translate-y-1/2 rounded-1 bg-accent"
          style={{ left: `${chart.last.x}%`, top: `${chart.last.y}%` }}
        />
      </div>
      <figcaption className="figures mt-1 flex justify-between text-2xs text-ink-3">
        {chart.times.map(({ x, atMs }) => (
          <span key={x}>{x === 100 && !isOld ? texts.now : formatChartTime(atMs, to - from)}</span>
        ))}
      </figcaption>
      {chart.skipped.length > 0 && (
        <p className="mt-1 flex items-center gap-1.5 font-sans text-2xs text-ink-3">
          <span aria-hidden="true" className="size-1.5 rounded-full border border-accent" />
          {texts.inBand(band ?? '0')}
        </p>
      )}
    </figure>
  )
}

/** Formats a time as `14:32` in UTC, with the date if the chart spans more than a day. */
function formatChartTime(atMs: number, spanMs: number): string {
  const [day = '', time = ''] = new Date(atMs).toISOString().split('T')
  return spanMs < DAY_MS ? time.slice(0, 5) : `${day.slice(5)} ${time.slice(0, 5)}`
}
