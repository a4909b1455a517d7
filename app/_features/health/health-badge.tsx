import type { ReactNode } from 'react'
import type { DeploymentHealth, HealthState } from '@/app/_schemas'
import { Badge, type Tone } from '@/app/_ui/display/badge'
import { type ShownHealth, shownHealthOf } from '@/engine/core'

/** The name of each health state as a filter. `healthy` includes deployments that have not succeeded yet, so its name promises less. */
export const HEALTH_LABELS: Record<HealthState, string> = {
  failing: 'Failing',
  late: 'Late',
  healthy: 'On track',
  paused: 'Paused',
  closed: 'Closed',
}

const BADGES: Record<ShownHealth, { label: string; tone: Tone }> = {
  failing: { label: HEALTH_LABELS.failing, tone: 'bad' },
  late: { label: HEALTH_LABELS.late, tone: 'warn' },
  last_run_failed: { label: 'Last run failed', tone: 'warn' },
  waiting: { label: 'Waiting for first run', tone: 'idle' },
  upgraded: { label: 'Upgrade not run yet', tone: 'idle' },
  healthy: { label: 'Healthy', tone: 'ok' },
  paused: { label: HEALTH_LABELS.paused, tone: 'idle' },
  closed: { label: HEALTH_LABELS.closed, tone: 'neutral' },
}

/** A deployment’s health, with its problem as a tooltip. `children` replaces the state’s name. */
export function HealthBadge({ health, children }: { health: DeploymentHealth; children?: ReactNode }) {
  const { label, tone } = BADGES[shownHealthOf(health)]
  return (
    <Badge tone={tone} {...(health.problem ? { title: health.problem.message } : {})}>
      {children ?? label}
    </Badge>
  )
}
