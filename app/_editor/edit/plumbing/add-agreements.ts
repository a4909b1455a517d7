import { type Diagnostic, type Graph, newestBrick, type PortRef } from '@/engine/core'
import { plumbingTexts as texts } from '../../texts/plumbing'
import { samePort } from '../nodes'
import { shareAgreement, valuePortOf } from '../share-agreement'
import { type Demand, demandOf } from './demands'
import { AUTO_AGREEMENT_ID, brickOf, isAutoAgreement, labelOf, nodeAt, type Plumbed, type PlumbingContext, withViews } from './step'

/** The errors that show that an agreement does not belong where it was put. */
const MISPLACED_CODES = new Set(['observe_after_agree', 'agree_after_agree', 'branch_before_agree', 'gateway_untrusted'])

/**
 * Applies the compiler’s fix for each value that the edit newly makes it demand an agreement on. One agreement can settle or create other
 * demands, so the graph is compiled again after each, and the value that is furthest upstream goes first.
 */
export function addAgreements(edited: Graph, context: PlumbingContext): Plumbed {
  const demandsIn = (graph: Graph) => context.compile(graph).diagnostics.flatMap((diagnostic) => demandOf(graph, diagnostic) ?? [])
  if (demandsIn(edited).length === 0) return { graph: edited, notices: [] }
  const leftToUser = [...demandsIn(context.before).map(({ output }) => output), ...declinedOutputs(edited, context)]
  const tried: PortRef[] = []
  const notices: string[] = []
  let graph = edited
  for (;;) {
    const isOpen = ({ output }: Demand) =>
      !tried.some((other) => samePort(other, output)) && !leftToUser.some((other) => comesFrom(graph, output, other))
    const open = demandsIn(graph).filter(isOpen)
    const hasNoneUpstream = ({ output }: Demand) =>
      open.every((other) => samePort(other.output, output) || !comesFrom(graph, output, other.output))
    const demand = open.find(hasNoneUpstream)
    if (!demand) return { graph, notices }
    tried.push(demand.output)
    const met = meetDemand(graph, demand, context)
    graph = met.graph
    notices.push(...met.notices)
  }
}

function meetDemand(graph: Graph, { output, fix }: Demand, context: PlumbingContext): Plumbed {
  const { catalogue, compile } = context
  const brick = newestBrick(catalogue, fix.brick)
  const shared =
    brick &&
    shareAgreement(withViews(graph, context), fix.on.to, { brick, config: fix.config, id: AUTO_AGREEMENT_ID, isAdaptable: isAutoAgreement })
  if (!shared) return { graph, notices: [] }
  const isMisplaced = ({ code, node, severity }: Diagnostic) => MISPLACED_CODES.has(code) || (severity === 'error' && node === shared.id)
  const countMisplaced = (one: Graph) => compile(one).diagnostics.filter(isMisplaced).length
  if (countMisplaced(shared.graph) > countMisplaced(graph)) return { graph, notices: [] }
  const [agreement, source] = [labelOf(shared.graph, shared.id, catalogue), labelOf(graph, output.node, catalogue)]
  const notice = nodeAt(graph, shared.id)
    ? texts.agreementShared(labelOf(graph, fix.on.to.node, catalogue), agreement)
    : texts.agreementAdded(agreement, source)
  return { graph: shared.graph, notices: [notice] }
}

/** Whether an output is `origin`, or is computed from it. */
function comesFrom({ wires }: Graph, output: PortRef, origin: PortRef): boolean {
  if (samePort(output, origin)) return true
  const upstream = new Set([output.node])
  for (const id of upstream)
    for (const { from, to } of wires) {
      if (to.node !== id || to.port === 'run') continue
      if (samePort(from, origin)) return true
      upstream.add(from.node)
    }
  return false
}

/** Returns the outputs whose agree brick the user has deleted or unwired. Undoing that takes it out of the history, and so out of this list. */
function declinedOutputs(graph: Graph, { before, past, catalogue }: PlumbingContext): PortRef[] {
  const declined: PortRef[] = []
  // An id that was free in between belongs to another brick now.
  let surviving = new Set(graph.nodes.map(({ id }) => id))
  for (const earlier of [before, ...past.toReversed()]) {
    surviving = new Set(earlier.nodes.map(({ id }) => id).filter((id) => surviving.has(id)))
    for (const node of earlier.nodes) {
      if (brickOf(node, catalogue)?.kind !== 'agree') continue
      const sourceIn = ({ wires }: Graph) => wires.find(({ to }) => samePort(to, valuePortOf(node.id)))?.from
      const source = sourceIn(earlier)
      const isInUse = surviving.has(node.id) && sourceIn(graph) !== undefined
      const isReplaced = source && graph.wires.some((wire) => samePort(wire.from, source) && isAgreement(wire.to.node))
      if (source && surviving.has(source.node) && !isInUse && !isReplaced) declined.push(source)
    }
  }
  return declined

  function isAgreement(id: string): boolean {
    return brickOf(nodeAt(graph, id), catalogue)?.kind === 'agree'
  }
}
