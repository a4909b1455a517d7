import { cx } from '@/app/_ui/cx'
import { pictureTexts } from './texts'

const texts = pictureTexts.workers

interface PlotProps {
  /** The deviations at the axis’s ends, at the edges of the tolerance, and of this worker, in percent. */
  range: number
  limit: string | undefined
  off: string | undefined
  isOutlier: boolean
}

/** One row of the plot of deviations. The rows’ bands and centre lines join into one chart. A phone has no room for it. */
export function DeviationPlot({ range, limit, off, isOutlier }: PlotProps) {
  const positionOf = (percent: number) => `${50 + (50 * percent) / range}%`
  const tolerance = Number(limit ?? 0)
  return (
    <svg aria-hidden="true" className="h-full min-w-0 flex-1 overflow-visible max-sm:hidden">
      <rect x={positionOf(-tolerance)} width={`${(100 * tolerance) / range}%`} height="100%" className="fill-ok-soft" />
      <line x1="50%" x2="50%" y2="100%" className="stroke-accent" />
      {off !== undefined && (
        <g className={isOutlier ? 'fill-bad-fill stroke-bad-fill' : 'fill-ok-fill stroke-ok-fill'}>
          <line x1="50%" x2={positionOf(Number(off))} y1="50%" y2="50%" />
          <circle cx={positionOf(Number(off))} cy="50%" r={3} />
        </g>
      )}
    </svg>
  )
}

/** What the plot’s line and band mean. */
export function PlotLegend({ limit, centre, className }: { limit: string | undefined; centre: string; className: string }) {
  return (
    <ul className={cx('flex items-center justify-end gap-x-4 px-3 text-2xs text-ink-3 max-sm:hidden', className)}>
      <li className="flex items-center gap-1.5">
        <span aria-hidden="true" className="h-3 w-px bg-accent" />
        {centre}
      </li>
      {limit !== undefined && (
        <li className="flex items-center gap-1.5">
          <span aria-hidden="true" className="size-3 rounded-1 bg-ok-soft" />
          {texts.tolerance(limit)}
        </li>
      )}
    </ul>
  )
}
