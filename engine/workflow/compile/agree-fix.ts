import type { Diagnostic } from '../graph/diagnostic'
import { chooseAgreement, isPassThrough } from './choose-agreement'
import type { ResolvedNode } from './resolve'

/** A workflow’s nodes, and what is known of those that have been placed. */
export interface PlacedNodes {
  nodes: readonly ResolvedNode[]
  isAgreed: (id: string) => boolean
  /** Whether no agree brick may follow a node, because it depends on a branch or on stored state, or is after another agreement. */
  isTooLate: (id: string) => boolean
}

interface Input {
  reader: ResolvedNode
  port: string
}

/** Returns the fix that inserts an agree brick for the first of some inputs that needs one. There is none if only a signal is unagreed. */
export function agreeFix(reader: ResolvedNode, ports: readonly string[], placed: PlacedNodes): Pick<Diagnostic, 'fix'> {
  const input = findAgreementPoint(reader, ports, placed, new Set())
  const [source, type] = input ? [input.reader.from[input.port], input.reader.inputTypes[input.port]] : []
  const found = source && type && chooseAgreement(source, type, placed.nodes)
  if (!input || !found) return {}
  const to = { node: input.reader.node.id, port: input.port }
  return { fix: { kind: 'insert', title: `Insert ${found.title}`, brick: found.brick, config: found.config, on: { to } } }
}

/**
 * Finds the input before which the agreement belongs. A signal has no value to agree on, and workers must agree before they branch, so the
 * search goes upstream from those, to the value that a brick such as a Condition decides on.
 */
function findAgreementPoint(reader: ResolvedNode, ports: readonly string[], placed: PlacedNodes, visited: Set<string>): Input | undefined {
  if (visited.has(reader.node.id)) return undefined
  visited.add(reader.node.id)
  const unagreed = ports.flatMap((port) => {
    const source = placed.nodes.find(({ node }) => node.id === reader.from[port]?.node)
    const kind = port === 'run' ? 'signal' : reader.inputTypes[port]?.kind
    return source && !placed.isAgreed(source.node.id) ? [{ port, source, kind }] : []
  })
  for (const { source, kind } of unagreed) {
    const goesUpstream = isPassThrough(source.brick) && (kind === 'signal' || placed.isTooLate(source.node.id))
    const upstream = goesUpstream ? findAgreementPoint(source, Object.keys(source.from), placed, visited) : undefined
    if (upstream) return upstream
  }
  const value = unagreed.find(({ kind }) => kind !== undefined && kind !== 'signal')
  return value && { reader, port: value.port }
}
