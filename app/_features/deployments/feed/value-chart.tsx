'use client'
import type { FeedLine, SourceLine } from '@/app/_schemas'
import { cx } from '@/app/_ui/cx'
import { formatNumber, formatNumbers } from '@/app/_ui/format-number'
import { useNow } from '@/app/_ui/use-now'
import { DAY_MS } from '@/bricks/kit/time/day'
import { deploymentTexts } from '../texts'
import { type ChainValue, valueLine } from '../value-scale'

const texts = deploymentTexts.value
/** The most charts to show. Older values are only in the list of runs. */
const MAX_LINES = 4
/** The line is extended at this interval, so that it is not redrawn every second. */
const REDRAW_INTERVAL_MS = 10_000
/** Longer labels on the y axis are shortened, so that the chart keeps its width on a phone. */
const MAX_LABEL_LENGTH = 11
const CHAIN_MARKER = 'size-2 rounded-1 bg-accent'
const SOURCE_MARKER = 'size-2 rounded-full border text-ink-3 border-current bg-panel'

/** The values that a chain has stored in one feed, with the same pair or unit. */
export type ChainLine = Omit<FeedLine, 'values' | 'address'> & { values: readonly ChainValue[] }

/**
 * A feed’s history. If versions of the deployment wrote different quantities, each has its own chart and scale, newest first. The newest
 * also shows the `sources`.
 */
export function ValueCharts({ lines, sources }: { lines: readonly ChainLine[]; sources?: SourceLine | undefined }) {
  const nowMs = Math.floor((useNow() ?? 0) / REDRAW_INTERVAL_MS) * REDRAW_INTERVAL_MS
  const shown = lines.slice(-MAX_LINES).toReversed()
  return shown.map((line, index) => (
    <section key={line.version} aria-label={shown.length > 1 ? nameOf(line) : undefined}>
      {shown.length > 1 && (
        <h3 className="mt-3 text-ink-2 text-xs">
          <span className="text-ink-3">{index === 0 ? texts.since(line.version) : texts.from(line.version)}</span> {nameOf(line)}
        </h3>
      )}
      <ValueChart
        line={line}
        sources={index === 0 ? sources : undefined}
        isOld={index > 0}
        untilMs={shown[index - 1]?.values[0]?.atMs ?? nowMs}
      />
    </section>
  ))
}

/** Returns a chart’s title: the pair or unit, the feed’s description if that differs, and its decimals. */
function nameOf({ unit, description, decimals }: ChainLine): string {
  const isSame = unit !== null && unit.replaceAll(' ', '') === description.replaceAll(' ', '')
  return [...(isSame || unit === null ? [] : [unit]), description, texts.decimals(decimals)].join(', ')
}

interface ChartProps {
  line: ChainLine
  sources: SourceLine | undefined
  isOld: boolean
  /** The time until which the feed held its last value. */
  untilMs: number
}

function ValueChart({ line: { values, description, band }, sources, isOld, untilMs }: ChartProps) {
  const chart = valueLine(values, { untilMs, band, sources: sources?.values ?? [] })
  if (!chart) return null
  const among = chart.marks.map(({ amount }) => amount)
  const short = formatNumbers(among).some(({ length }) => length > MAX_LABEL_LENGTH)
  const labelOf = (amount: string) => formatNumber(amount, { short, among })
  const [from, to] = [chart.times[0]?.atMs ?? 0, chart.times.at(-1)?.atMs ?? 0]
  const timeLabels = chart.times.map(({ x, atMs }) => (x === 100 && !isOld ? texts.now : formatChartTime(atMs, to - from)))
  const sourcesName = texts.sources(sources?.isAveraged === true)
  const labelLength = Math.max(...among.map((amount) => labelOf(amount).length))
  return (
    <figure className="figures mt-3 mb-1 text-2xs" style={{ marginLeft: `calc(${labelLength}ch + 0.75rem)` }}>
      <div className={cx('relative', isOld ? 'h-20' : 'h-28 sm:h-40')}>
        <svg
          viewBox="0 0 100 100"
          preserveAspectRatio="none"
          role="img"
          aria-label={
            chart.last
              ? `${texts.title}, ${description}: ${values.map(({ amount }) => amount).join(', ')}`
              : `${sourcesName}, ${description}`
          }
          className="absolute inset-0 size-full overflow-visible"
        >
          {chart.marks.map(({ y }) => (
            <path key={y} d={`M0 ${y}H100`} vectorEffect="non-scaling-stroke" className="stroke-line" />
          ))}
          <path d={chart.band || chart.area} fillOpacity={0.09} className="fill-accent" />
          <path
            d={chart.sources}
            fill="none"
            strokeLinecap="round"
            strokeLinejoin="round"
            vectorEffect="non-scaling-stroke"
            className="stroke-ink-3"
          />
          <path d={chart.line} fill="none" strokeWidth={1.5} vectorEffect="non-scaling-stroke" className="stroke-accent" />
        </svg>
        {chart.marks.map(({ y, amount }) => (
          <span key={y} className="figures absolute right-full mr-3 -translate-y-1/2 text-2xs text-ink-3" style={{ top: `${y}%` }}>
            {labelOf(amount)}
          </span>
        ))}
        {chart.lastSource && (
          <span
            aria-hidden="true"
            className={cx(SOURCE_MARKER, 'absolute -translate-x-1/2 -translate-y-1/2')}
            style={{ left: `${chart.lastSource.x}%`, top: `${chart.lastSource.y}%` }}
          />
        )}
        {chart.last && (
          <span
            aria-hidden="true"
            className={cx(CHAIN_MARKER, 'absolute -translate-x-1/2 -translate-y-1/2')}
            style={{ left: `${chart.last.x}%`, top: `${chart.last.y}%` }}
          />
        )}
      </div>
      <figcaption className="figures mt-1 flex justify-between text-2xs text-ink-3">
        {chart.times.map(({ x }, index) => (
          <span key={x}>{timeLabels[index] !== timeLabels[index - 1] && timeLabels[index]}</span>
        ))}
      </figcaption>
      {chart.lastSource && (
        <p className="mt-1 flex flex-wrap gap-x-3 font-sans text-2xs text-ink-3">
          {chart.last && <LegendItem marker={CHAIN_MARKER} label={texts.onChain} />}
          <LegendItem marker={SOURCE_MARKER} label={sourcesName} />
          {chart.band && band && <LegendItem marker="size-2 bg-accent-soft" label={texts.band(band)} />}
        </p>
      )}
    </figure>
  )
}

const LegendItem = ({ marker, label }: { marker: string; label: string }) => (
  <span className="flex items-center gap-1.5">
    <span aria-hidden="true" className={marker} />
    {label}
  </span>
)

/** Formats a time as `14:32` in UTC, with the date if the chart spans more than a day. */
function formatChartTime(atMs: number, spanMs: number): string {
  const [day = '', time = ''] = new Date(atMs).toISOString().split('T')
  return spanMs < DAY_MS ? time.slice(0, 5) : `${day.slice(5)} ${time.slice(0, 5)}`
}
