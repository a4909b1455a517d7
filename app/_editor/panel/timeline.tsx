import { WorkerSquare } from '@/app/_graph/marks/worker-squares'
import type { DryRunResult } from '@/engine/core'
import { cx } from '../../_ui/cx'
import { marksOf } from '../dry-run/view'
import { formatElapsed } from '../show/values'
import { dryRunPanelTexts } from '../texts/dry-run-panels'
import { agreedAtMs, timeScale } from './timeline-scale'

type Observation = DryRunResult['observations'][number]

const BARS: Record<Observation['judged'], string> = {
  inlier: 'bg-type-price',
  outlier: 'bg-bad-fill',
  late: 'worker-late',
  abstained: 'bg-line-strong',
  crashed: 'bg-line-strong',
  equivocated: 'bg-bad-fill',
}

/** When each worker answered, on one axis with the agreement and the deadline. The table beside it says the same in words. */
export function Timeline({ result }: { result: DryRunResult }) {
  const { observations, deadlineMs, committee } = result
  const { endMs, ticks } = timeScale(
    observations.map(({ tookMs }) => tookMs),
    deadlineMs,
  )
  const marks = marksOf(result)
  const at = (ms: number) => `${Math.min(100, (ms / endMs) * 100)}%`
  const agreed = agreedAtMs(
    observations.flatMap(({ judged, tookMs }) => (judged === 'inlier' && tookMs !== null ? [tookMs] : [])),
    committee.q,
  )
  return (
    <div className="px-4 text-xs max-md:hidden" aria-hidden="true">
      <div className="relative ml-28 h-7 text-2xs text-ink-3">
        {ticks.map((tick) => (
          <span
            key={tick}
            className={cx('figures absolute top-1.5 whitespace-nowrap', tick > 0 && '-translate-x-1/2')}
            style={{ left: at(tick) }}
          >
            {tick === 0 ? '0' : formatElapsed(tick).replace('.00', '')}
          </span>
        ))}
      </div>
      <div className="relative">
        <span className="absolute inset-y-0 right-0 left-28">
          {agreed !== undefined && Object.keys(result.agreed).length > 0 && (
            <span className="absolute inset-y-0 border-accent border-l-2" style={{ left: at(agreed) }}>
              <span
                className={cx(
                  'absolute bottom-1 z-1 whitespace-nowrap rounded-1 bg-panel px-1 text-2xs text-accent',
                  agreed > endMs * 0.65 ? 'right-1.5' : 'left-1.5',
                )}
              >
                {dryRunPanelTexts.agreedAt(formatElapsed(agreed))}
              </span>
            </span>
          )}
          {deadlineMs < endMs && (
            <span className="absolute inset-y-0 border-warn border-l border-dashed" style={{ left: at(deadlineMs) }}>
              <span className="absolute right-1.5 bottom-6 text-2xs text-warn">{dryRunPanelTexts.deadline}</span>
            </span>
          )}
        </span>
        {observations.map((one, index) => (
          <div key={one.worker} className="flex h-7 items-center">
            <span className="flex w-28 items-center gap-2.5 truncate pr-3">
              <WorkerSquare state={marks[index]?.state ?? 'none'} />
              {one.city}
            </span>
            <span className="relative h-2 flex-1">
              {one.tookMs !== null && (
                <span className={cx('absolute inset-y-0 left-0 min-w-1 rounded-1', BARS[one.judged])} style={{ width: at(one.tookMs) }} />
              )}
            </span>
          </div>
        ))}
      </div>
    </div>
  )
}
