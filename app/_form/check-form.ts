import { type Catalogue, type Compiled, compile, type Diagnostic, expandGraph, type Graph, TARGET_CHAIN } from '@/engine/core'
import { heldRequests } from '../_draft/held-requests'
import { formTexts } from './texts'

/** A filled-in template that compiles. */
export interface Runnable {
  graph: Graph
  compiled: Compiled
  catalogue: Catalogue
  /** The hosts and secrets that the template does not use with its defaults. */
  addedReach: string[]
  /** Requests that may change data or carry a secret, and are sent only after a click. */
  held: string[]
}

const reachOf = (compiled: Compiled | undefined): string[] => [
  ...(compiled?.permissions.hosts ?? []),
  ...(compiled?.permissions.secrets ?? []).map(formTexts.link.secret),
]

/**
 * Compiles a filled-in template, and compares what it reaches with the template. The unchanged requests of a shipped template are known to
 * only read, so they are not held.
 */
export function checkForm(
  graph: Graph,
  template: Graph,
  catalogue: Catalogue,
  isPublished: boolean,
): { diagnostics: Diagnostic[]; runnable?: Runnable } {
  const { compiled, diagnostics } = compile(graph, catalogue, { deploying: true })
  if (!compiled) return { diagnostics }
  const known = reachOf(compile(template, catalogue).compiled)
  const { nodes, ...expanded } = expandGraph(graph).graph
  const shipped = new Set(isPublished ? [] : expandGraph(template).graph.nodes.map((node) => JSON.stringify(node)))
  const addedReach = reachOf(compiled).filter((one) => !known.includes(one))
  const held = heldRequests({ ...expanded, nodes: nodes.filter((node) => !shipped.has(JSON.stringify(node))) }, catalogue)
  return { diagnostics, runnable: { graph, compiled, catalogue, addedReach, held } }
}

/** Warns of each target chain parameter whose chain the installation does not have. */
export const checkTargetChains = (graph: Graph, chains: readonly { id: string }[]): Diagnostic[] =>
  (graph.meta.parameters ?? []).flatMap(({ name, settings, default: chain }): Diagnostic[] =>
    typeof chain === 'string' && settings.some(({ path }) => path[0] === TARGET_CHAIN) && !chains.some(({ id }) => id === chain)
      ? [{ severity: 'warning', code: 'bad_parameter', path: name, message: formTexts.chainMissing(chain) }]
      : [],
  )
