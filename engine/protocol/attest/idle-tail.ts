import type { Bundle } from '../../workflow/bundle/bundle'
import type { Catalogue } from '../../workflow/compile/catalogue'
import type { IdleValue } from '../agree/agreement'
import { groupBy } from '../agree/group-by'
import { intermittentValuesOf } from '../evaluate/availability'
import { outputsOf } from '../evaluate/outputs-of'
import type { StepTrace } from '../evaluate/trace'

const MAX_LISTED = 3

/** Returns the traces of the steps that idle values skip, and a reason if those values stop the whole run. */
export function skipIdleSteps({ content }: Bundle, catalogue: Catalogue, idle: readonly IdleValue[] = []) {
  const traces: Record<string, StepTrace> = {}
  let stopped: string | undefined
  for (const { node, message } of idle) {
    const value = intermittentValuesOf(content.plan.steps, catalogue).get(node)
    for (const id of value?.skipped ?? []) traces[id] = { state: 'skipped', inputs: {}, outputs: {}, reason: message }
    if (value?.stopsRun) stopped ??= message
  }
  return { traces, stopped }
}

/** Adds the idle values to a run’s reason. They replace it if they skip every write and effect. */
export function withIdleReason({ content }: Bundle, reason: string, idle: readonly IdleValue[] = []): string {
  if (idle.length === 0) return reason
  const groups = [...groupBy(idle, ({ message }) => message)]
  const isAllIdle = outputsOf(content.plan.steps).every((id) => idle.some(({ blocks }) => blocks.includes(id)))
  const sentences = groups.slice(0, MAX_LISTED).map(([message, values]) => {
    const [first = values[0]?.node, ...others] = new Set(values.flatMap(({ blocks }) => blocks))
    const name = content.settlements.find(({ node }) => node === first)?.feed?.description || first
    return isAllIdle && groups.length === 1 ? message : `${name}${others.length > 0 ? ` and ${others.length} more` : ''}: ${message}`
  })
  return [...(isAllIdle ? [] : [reason.replace(/\.?$/, '.')]), ...sentences].join(' ')
}
