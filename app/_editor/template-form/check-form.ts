import type { GraphDescription } from '@/app/_schemas'
import { type Catalogue, type Compiled, compile, type Diagnostic, expandGraph, findBrick, type Graph } from '@/engine/core'
import { brickTitle } from '../deploy/brick-title'
import { requestsNeedingConsent } from '../draft/requests-needing-consent'
import { type ResolvedField, resolveField } from '../parameters/fields/resolve-field'
import { describeGraph } from '../show/describe-graph'
import { formTexts } from './texts'
import { timestampTexts } from './timestamp-texts'

/** A filled-in template that compiles. */
export interface Runnable {
  graph: Graph
  compiled: Pick<Compiled, 'plan' | 'permissions' | 'settlements' | 'types'>
  /** Whether the trigger watches a chain, and whether it starts a run with an input. */
  trigger: { watches: boolean; hasInput: boolean }
  titles: FormCheck['titles']
  /** The hosts and secrets that the template does not use with its defaults. */
  addedReach: string[]
  /** The requests that may change data or carry a secret. They are held back until the user approves them. */
  held: string[]
}

/** Everything that a form needs from the bricks and the compiler. It is plain JSON, so that the server can provide it. */
export interface FormCheck {
  /** In the order of the parameters. */
  fields: ResolvedField[]
  /** The bricks’ titles, by expanded id. */
  titles: Record<string, string>
  description: GraphDescription
  diagnostics: Diagnostic[]
  runnable?: Omit<Runnable, 'graph' | 'titles'>
}

const reachOf = (compiled: Compiled | undefined): string[] => [
  ...(compiled?.permissions.hosts ?? []),
  ...(compiled?.permissions.secrets ?? []).map(formTexts.link.secret),
]

const inFormWords = (diagnostic: Diagnostic): Diagnostic =>
  diagnostic.code === 'timestamp_missing' && diagnostic.path === 'path'
    ? { ...diagnostic, message: `${timestampTexts.missing} ${timestampTexts.remedy}` }
    : diagnostic

/**
 * Compiles a filled-in template, and compares the hosts and secrets that it uses with the template’s. The unchanged requests of a built-in
 * template are known to be read-only, so they need no approval.
 */
export function checkForm(graph: Graph, template: Graph, catalogue: Catalogue, isPublished: boolean): FormCheck {
  const { compiled, diagnostics } = compile(graph, catalogue, { deploying: true })
  const expansion = expandGraph(graph)
  const { nodes, ...expanded } = expansion.graph
  // A widget may read other settings of its brick, such as the chain of a contract, so it gets the filled-in graph.
  const fields = (template.meta.parameters ?? []).map((parameter) => resolveField(graph, catalogue, parameter))
  const ids = [...expansion.instances.keys(), ...nodes.map(({ id }) => id)]
  const titles = Object.fromEntries(ids.map((id) => [id, brickTitle(graph, catalogue, id) ?? id]))
  const description = describeGraph(graph, catalogue)
  if (!compiled) return { fields, titles, description, diagnostics: diagnostics.map(inFormWords) }

  const { plan, permissions, settlements, types } = compiled
  const [first] = plan.steps
  const { watch, delivery } = (first && findBrick(catalogue, first.brick, first.version)?.trigger) ?? {}
  const templateReach = reachOf(compile(template, catalogue).compiled)
  const shipped = new Set(isPublished ? [] : expandGraph(template).graph.nodes.map((node) => JSON.stringify(node)))
  const runnable = {
    compiled: { plan, permissions, settlements, types },
    trigger: { watches: Boolean(watch), hasInput: Boolean(delivery) },
    addedReach: reachOf(compiled).filter((one) => !templateReach.includes(one)),
    held: requestsNeedingConsent({ ...expanded, nodes: nodes.filter((node) => !shipped.has(JSON.stringify(node))) }, catalogue),
  }
  return { fields, titles, description, diagnostics, runnable }
}
