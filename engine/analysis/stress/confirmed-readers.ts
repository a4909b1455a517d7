import { type Confirmed, confirmedSchema } from '../../../bricks/kit/confirmed/schema'
import type { Compiled } from '../../workflow/compile/plan'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import type { Run } from './runner'
import type { StressSource } from './sources'

/** A brick that reads a source as it was confirmed. */
export interface ConfirmedReader {
  id: string
  confirmed: Confirmed
  /** The time that it outputs in the clean run. */
  time: string | undefined
  /** True if it waits for a result that is written once. The time of such a result dates the event, so the result cannot go stale. */
  isFinal: boolean
}

/** The given bricks and all that depend on them, in run order. */
export function downstreamOf({ plan }: Compiled, nodes: readonly string[]): Set<string> {
  const found = new Set(nodes)
  for (const { id, inputs } of plan.steps) if (Object.values(inputs).some(({ node }) => found.has(node))) found.add(id)
  return found
}

/** Returns the confirmed readers of a source’s response. A brick that only builds another source’s request from it is not followed. */
export function confirmedReadersOf(source: StressSource, compiled: Compiled, clean: Run, catalogue: Catalogue): ConfirmedReader[] {
  const { steps } = compiled.plan
  const after = downstreamOf(compiled, source.nodes)
  const laterSources = steps.filter(({ id, kind }) => kind === 'observe' && after.has(id) && !source.nodes.includes(id))
  const ofOthers = downstreamOf(
    compiled,
    laterSources.map(({ id }) => id),
  )
  const listed = source.entries.map(({ node, source: { confirmed } }) => ({ id: node, confirmed, time: undefined, isFinal: false }))
  const wired = steps.flatMap(({ id, config }) => {
    const confirmed = after.has(id) && !ofOthers.has(id) ? confirmedSchema.safeParse(config.confirmed).data : undefined
    if (!confirmed) return []
    const time = clean.traces[id]?.outputs.time
    const users = downstreamOf(compiled, [id])
    const writesOnce = steps.some((step) => users.has(step.id) && findBrick(catalogue, step.brick, step.version)?.state?.writesOnce)
    return { id, confirmed, time: typeof time === 'string' ? time : undefined, isFinal: confirmed.when !== undefined && writesOnce }
  })
  return [...listed, ...wired]
}
