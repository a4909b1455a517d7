import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import { brickLabel } from '../../workflow/graph/brick-label'
import { expandGraph, instanceName, instancesAround } from '../../workflow/graph/custom/expand'
import { type Graph, graphSchema } from '../../workflow/graph/graph'

/**
 * A reason names a brick by its id at the start of a sentence. Quoted text is matched too, so that it is skipped. This pattern and the next
 * parse a run’s stored reason. Earlier releases have stored the ids in these forms and in no field, so the forms must stay.
 */
export const BRICK_ID = /“[^”]*”|(?<=^|\. )([^\s:]+): /g
/** A reason quotes the id of a message or upload that has failed, or that is being retried. */
const QUOTED_EFFECT_ID = /(?<=Retrying |waits for )“([\w-]+)”|“([\w-]+)”(?= failed: )/g

type Step = Pick<BundleStep, 'id' | 'brick' | 'version'>
/** The names that the user gave to bricks, by their ids in the bundle. */
export type GivenNames = ReadonlyMap<string, string>

const NO_NAMES: GivenNames = new Map()

/**
 * Returns the names of a graph’s bricks. One inside a custom brick has a path, such as “Rainfall › Median”, if it or a brick around it has a
 * name.
 */
export function givenNamesOf(graph: Graph, catalogue: Catalogue): GivenNames {
  const expansion = expandGraph(graph)
  return new Map(
    expansion.graph.nodes.flatMap((node): [string, string][] => {
      const around = instancesAround(expansion, node.id)
      if (node.name === undefined && around.every((instance) => instance.node.name === undefined)) return []
      const label = brickLabel(node, findBrick(catalogue, node.brick, node.version))
      return [[node.id, [...around.map((instance) => instanceName(expansion, instance)), label].join(' › ')]]
    }),
  )
}

/** Returns the names in the graph that is stored with a deployment’s version. A version without a readable graph has none. */
export function givenNamesInDrawing(text: string | null | undefined, catalogue: Catalogue): GivenNames {
  if (!text) return NO_NAMES
  try {
    return givenNamesOf(graphSchema.parse(JSON.parse(text)), catalogue)
  } catch {
    // Runs need only the bundle, so a damaged graph must not stop the health checks, alerts and lists that describe them.
    return NO_NAMES
  }
}

function withEffectNames(reason: string, names: GivenNames): string {
  return reason.replace(QUOTED_EFFECT_ID, (text, retried?: string, failed?: string) => {
    const name = names.get(retried ?? failed ?? '')
    return name === undefined ? text : `“${name}”`
  })
}

/** Replaces the ids of the failed bricks in a run’s reason with their names or titles. A name is quoted, because it can be any text. */
export const withBrickTitles = (reason: string, steps: readonly Step[], catalogue: Catalogue, names = NO_NAMES): string =>
  withEffectNames(reason, names).replace(BRICK_ID, (text, id?: string) => {
    const step = steps.find((one) => one.id === id)
    if (!step) return text
    const name = names.get(step.id)
    return name === undefined ? `${findBrick(catalogue, step.brick, step.version)?.title ?? id} failed: ` : `“${name}” failed: `
  })

/**
 * Returns what pages call each step, by its id. That is its name or its brick’s title, followed by the id if several steps share it.
 * @example nameBricks(steps, catalogue).get('select') // 'JSON select'
 */
export function nameBricks(steps: readonly (Step & { name?: string })[], catalogue: Catalogue): Map<string, string> {
  const titled = steps.map((step) => ({ id: step.id, title: brickLabel(step, findBrick(catalogue, step.brick, step.version)) }))
  const counts = new Map<string, number>()
  for (const { title } of titled) counts.set(title, (counts.get(title) ?? 0) + 1)
  return new Map(titled.map(({ id, title }) => [id, counts.get(title) === 1 ? title : `${title} (${id})`]))
}

/** Replaces the ids that begin the sentences of a reason with the `given` names, or else the `titles` from `nameBricks`. */
export const withBrickNames = (reason: string, titles: ReadonlyMap<string, string>, given = NO_NAMES): string =>
  withEffectNames(reason, given).replace(BRICK_ID, (text, id = '') => {
    const name = given.get(id) ?? titles.get(id)
    return name === undefined ? text : `${name}: `
  })
