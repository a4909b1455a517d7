'use client'
import type { DeploymentSummary } from '@/app/_schemas'
import { formatAge, formatUtc } from '@/app/_ui/format'
import { useNow } from '@/app/_ui/use-now'
import { deploymentTexts } from './texts'

const texts = deploymentTexts.next

/** A countdown to the next run, or an explanation if none is scheduled. */
export function DueIn({
  deployment: { status, nextDueMs, wokenBy },
}: {
  deployment: Pick<DeploymentSummary, 'status' | 'nextDueMs' | 'wokenBy'>
}) {
  const nowMs = useNow()
  if (status === 'closed') return <span className="text-ink-3">{texts.closed}</span>
  if (status === 'paused') return <span className="text-ink-3">{texts.stopped}</span>
  if (wokenBy)
    return <span className="whitespace-nowrap text-ink-3">{texts.chainTrigger[wokenBy.protocol ? 'request' : wokenBy.kind]}</span>
  if (nextDueMs === null) return <span className="text-ink-3">{texts.none}</span>
  return (
    <time dateTime={new Date(nextDueMs).toISOString()} title={formatUtc(nextDueMs)} className="whitespace-nowrap tabular-nums">
      {nowMs === undefined ? formatUtc(nextDueMs) : formatCountdown(nextDueMs, nowMs)}
    </time>
  )
}

/** `in 42 s`, or `due now` once the moment has come. */
export const formatCountdown = (dueMs: number, nowMs: number): string => (dueMs - nowMs < 1000 ? texts.now : formatAge(dueMs, nowMs))
