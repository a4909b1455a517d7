import type { ReactNode } from 'react'
import type { DeploymentHealth } from '@/app/_schemas'
import { Badge } from '@/app/_ui/display/badge'
import { shownHealthOf } from '@/engine/core'
import { HEALTH_LABELS, lastRunStateOf } from './health-labels'

/** A deployment’s health, with its problem as a tooltip. `children` replaces the state’s name. */
export function HealthBadge({ health, children }: { health: DeploymentHealth; children?: ReactNode }) {
  const state = shownHealthOf(health)
  const { label, tone } = HEALTH_LABELS[state === 'last_run_failed' ? lastRunStateOf(health.failureStatuses) : state]
  return (
    <Badge tone={tone} {...(health.problem ? { title: health.problem.message } : {})}>
      {children ?? label}
    </Badge>
  )
}
