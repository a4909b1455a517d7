'use client'
import { type MouseEvent, useState } from 'react'
import { cx } from '@/app/_ui/cx'
import { countOf, describeSetting, formatEstimate, formatGap, formatLength, groupBy } from '@/engine/core'
import { Legend, LegendItem } from './legend'
import { type CostUnit, formatCost, type PricedPoint } from './price-points'
import { logScale } from './scales'
import { backtestTexts as texts } from './texts'

/** A pointer picks the nearest point within this many pixels. */
const HIT_RADIUS_PX = 28

interface Props {
  points: readonly PricedPoint[]
  unit: CostUnit
  selected: PricedPoint
  onSelect: (point: PricedPoint) => void
}

/** Plots each setting’s monthly cost against its worst gap, on logarithmic axes. The table of settings offers the same by keyboard. */
export function TradeOffChart({ points, unit, selected, onSelect }: Props) {
  const [hovered, setHovered] = useState<PricedPoint['setting']>(null)
  const measured = points.flatMap((point) => (point.accuracy ? [{ point, gap: point.accuracy.worstGapPercent }] : []))
  const x = logScale(measured.map(({ point }) => point.cost))
  const y = logScale(measured.map(({ gap }) => gap))
  const plottedPoints = measured.map(({ point, gap }) => ({ point, left: x.at(point.cost), top: 100 - y.at(gap) }))
  const lines = [...groupBy(plottedPoints, ({ point }) => point.setting?.heartbeatMs ?? 0)]
  const hoveredPoint = plottedPoints.find(({ point }) => hovered !== null && point.setting === hovered)
  const isSelectedLine = (point: PricedPoint) => point.setting?.heartbeatMs === selected.setting?.heartbeatMs

  function nearest({ clientX, clientY, currentTarget }: MouseEvent): PricedPoint | undefined {
    const box = currentTarget.getBoundingClientRect()
    const distanceOf = ({ point, left, top }: (typeof plottedPoints)[number]) =>
      // Points often coincide. The one with the selected heartbeat then wins, so that a click changes only the threshold.
      Math.hypot(box.left + (left * box.width) / 100 - clientX, box.top + (top * box.height) / 100 - clientY) -
      (isSelectedLine(point) ? 1 : 0)
    return plottedPoints.filter((one) => distanceOf(one) <= HIT_RADIUS_PX).sort((a, b) => distanceOf(a) - distanceOf(b))[0]?.point
  }

  return (
    <figure>
      <p className="text-2xs text-ink-3">{texts.worstGapAxis}</p>
      <div className="relative mt-3 ml-12 h-60 border-line-strong border-b border-l">
        <svg
          viewBox="0 0 100 100"
          preserveAspectRatio="none"
          role="img"
          aria-label={texts.tradeOffChart(points.length)}
          className="size-full"
        >
          {y.ticks.map((tick) => (
            <path key={tick} d={`M0 ${100 - y.at(tick)}H100`} vectorEffect="non-scaling-stroke" className="stroke-line" />
          ))}
          {lines.map(([heartbeatMs, line]) => (
            <path
              key={heartbeatMs}
              d={`M${line.map(({ left, top }) => `${left} ${top}`).join('L')}`}
              fill="none"
              vectorEffect="non-scaling-stroke"
              className={heartbeatMs === selected.setting?.heartbeatMs ? 'stroke-accent' : 'stroke-line-field'}
            />
          ))}
        </svg>
        <div aria-hidden="true" className="figures text-2xs text-ink-3">
          {y.ticks.map((tick) => (
            <span key={tick} className="absolute right-full mr-2 -translate-y-1/2" style={{ top: `${100 - y.at(tick)}%` }}>
              {formatEstimate(tick)}&nbsp;%
            </span>
          ))}
          {x.ticks.map((tick) => (
            <span key={tick} className="absolute top-full mt-1 -translate-x-1/2 whitespace-nowrap" style={{ left: `${x.at(tick)}%` }}>
              {unit === 'usd' && '$'}
              {formatEstimate(tick)}
            </span>
          ))}
          {labelsOf(lines).map(({ text, left, top }) => (
            <span key={text} className="absolute -mt-5 -translate-x-1/2 whitespace-nowrap" style={{ left: `${left}%`, top: `${top}%` }}>
              {text}
            </span>
          ))}
        </div>
        {plottedPoints.map(({ point, left, top }) => (
          <span
            key={point.setting && describeSetting(point.setting)}
            data-setting={point.setting && describeSetting(point.setting)}
            className={cx(
              'absolute -translate-x-1/2 -translate-y-1/2 rounded-full',
              markerClassOf(point, point === selected, isSelectedLine(point)),
            )}
            style={{ left: `${left}%`, top: `${top}%` }}
          />
        ))}
        {hoveredPoint && <PointTip {...hoveredPoint} unit={unit} />}
        <div
          aria-hidden="true"
          className={cx('absolute inset-0 z-brick', hoveredPoint && 'cursor-pointer')}
          onPointerMove={(event) => setHovered(nearest(event)?.setting ?? null)}
          onPointerLeave={() => setHovered(null)}
          onClick={(event) => {
            const point = nearest(event)
            if (point) onSelect(point)
          }}
        />
      </div>
      <figcaption>
        <p className="mt-6 text-right text-2xs text-ink-3">{texts.costAxis[unit]}</p>
        <Legend>
          <LegendItem mark="h-px w-4 bg-line-field">{texts.lineLegend}</LegendItem>
          <LegendItem mark="size-2.5 rounded-full border-2 border-ink">{texts.ownLegend}</LegendItem>
          {points.some(({ failures }) => failures) && (
            <LegendItem mark="size-1.5 rounded-full bg-warn-fill">{texts.failedLegend}</LegendItem>
          )}
        </Legend>
      </figcaption>
    </figure>
  )
}

function markerClassOf({ isCurrent, failures }: PricedPoint, isSelected: boolean, isOnSelectedLine: boolean): string {
  if (isSelected) return 'z-brick size-3 bg-accent-solid shadow-selected'
  if (isCurrent) return 'z-brick size-2.5 border-2 border-ink bg-raised'
  return cx('size-1.5', failures ? 'bg-warn-fill' : isOnSelectedLine ? 'bg-accent' : 'bg-ink-3')
}

/** Labels each line at its cheapest end. Lines that end at the same place share a label. */
function labelsOf(lines: readonly [number, readonly { left: number; top: number }[]][]) {
  const labels: { text: string; left: number; top: number }[] = []
  for (const [heartbeatMs, line] of lines) {
    const { left, top } = line.at(-1) ?? { left: 0, top: 0 }
    const overlapping = labels.find((other) => Math.abs(other.left - left) < 7 && Math.abs(other.top - top) < 6)
    if (overlapping) overlapping.text += `, ${formatLength(heartbeatMs)}`
    else labels.push({ text: formatLength(heartbeatMs), left, top })
  }
  return labels
}

function PointTip({ point, left, top, unit }: { point: PricedPoint; left: number; top: number; unit: CostUnit }) {
  const { setting, count, cost, accuracy } = point
  return (
    <div
      className={cx(
        'pointer-events-none absolute z-panel whitespace-nowrap rounded-2 border border-line bg-raised px-2 py-1 text-2xs shadow-2',
        left > 50 ? '-ml-2 -translate-x-full' : 'ml-2',
        top > 50 ? '-mt-2 -translate-y-full' : 'mt-2',
      )}
      style={{ left: `${left}%`, top: `${top}%` }}
    >
      <p className="font-medium">{setting && describeSetting(setting)}</p>
      <p className="text-ink-2">
        {formatCost(cost, unit)} {texts.perMonth[unit]}
      </p>
      <p className="text-ink-2">
        {countOf(count, 'write')}, {accuracy && texts.worstGap(formatGap(accuracy.worstGapPercent))}
      </p>
    </div>
  )
}
