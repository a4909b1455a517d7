import { describeNearest } from '../../../bricks/kit'
import { bypass } from '../graph/bypass'
import { findDefinition } from '../graph/custom/definitions'
import { expandGraph } from '../graph/custom/expand'
import { locateDiagnostics } from '../graph/custom/locate-rows'
import { type Diagnostic, type Fix, isClean } from '../graph/diagnostic'
import type { Graph, PortRef, Wire } from '../graph/graph'
import { applyUpgrades } from '../graph/upgrade'
import { checkDisabledWrites, findAfterWrites } from './after-write'
import { assemble } from './assemble'
import { checkAccounts } from './checks/check-accounts'
import { withAnswerChecks } from './checks/check-answers'
import { checkAwaitedValues } from './checks/check-awaited-values'
import { checkCallOrder } from './checks/check-call-order'
import { checkChance } from './checks/check-chance'
import { checkBeacons } from './checks/check-chance-beacon'
import { checkFetchedTokens } from './checks/check-fetched-tokens'
import { checkFinalityLag } from './checks/check-finality-lag'
import { checkHeartbeats } from './checks/check-heartbeats'
import { checkHosts } from './checks/check-hosts'
import { checkLooksBack } from './checks/check-looks-back'
import { checkOnceMessages } from './checks/check-once-messages'
import { checkOptionalValues } from './checks/check-optional-values'
import { checkPartialTotals } from './checks/check-partial-totals'
import { checkPlainHttp } from './checks/check-plain-http'
import { checkReadBeforeCall } from './checks/check-read-before-call'
import { checkRowTimes } from './checks/check-row-times'
import { checkScale } from './checks/check-scale'
import { checkExtraTrigger } from './checks/check-several-triggers'
import { checkStoppedReference } from './checks/check-stopped-reference'
import { checkTargets } from './checks/check-targets'
import { checkTextReaders } from './checks/check-text-readers'
import { withTokenAmountChecks } from './checks/check-token-amounts'
import { checkTriggerFit } from './checks/check-trigger-fit'
import { checkUntrackedWrites } from './checks/check-untracked-writes'
import { checkUnused, isConstant } from './checks/check-unused'
import { checkUnverified } from './checks/check-unverified'
import { checkUpkeepTarget } from './checks/check-upkeep-target'
import { checkWake } from './checks/check-wake'
import { checkWakesItself } from './checks/check-wakes-itself'
import { nodesBefore } from './checks/nodes-before'
import { attributeToDisabledNodes, viewsOfDisabled } from './disabled'
import { checkFeedNames } from './feed-names/check-feed-names'
import { withInstanceViews } from './instance-views'
import { findLoops, offerCollect } from './loops'
import { checkMigrations, migrateNodes } from './migrate-nodes'
import { checkMissingOutput } from './missing-output'
import { type NodeView, viewOf } from './node-view'
import { compareText, runOrder, sortWiresByPort } from './order'
import { placeNodes } from './parts'
import type { Compiled } from './plan'
import { type Catalogue, findBrick, type ResolvedNode, resolveNode } from './resolve'
import { constantsAt, moveDiagnosticsToInputs, withConstants } from './typed-inputs'
import { checkUncompared, type Reusables } from './uncompared/check-uncompared'

/** A compiled graph, or the diagnostics that prevent it. `nodes` is present in both cases. */
export interface CompileResult {
  ok: boolean
  diagnostics: Diagnostic[]
  nodes: Record<string, NodeView>
  /** Present when `ok`. */
  compiled?: Compiled
}

/** How strict to be: a dry run may lack a settle brick, a deployment may not. */
export interface CompileOptions {
  deploying?: boolean
  /** Private addresses that the installation allows, as `host:port`. They get no `inner_host` warning. */
  allowedHosts?: readonly string[]
}

/**
 * Compiles a graph. The bundle depends on node ids, bricks, settings and wires only, never on positions, names or array order. Disabled
 * bricks are no part of it. The graph’s targets can add a warning. Custom bricks are expanded first: `nodes` has a view for each instance
 * and for each brick inside one. Bricks of earlier versions are migrated, so a new bundle has only today’s versions.
 */
export function compile(original: Graph, catalogue: Catalogue, options: CompileOptions = {}): CompileResult {
  const expansion = expandGraph(original)
  const reusables = { parents: expansion.parents, parameters: original.meta.parameters ?? [] }
  const migrations = migrateNodes(expansion.graph, catalogue)
  const { compiled, ...result } = compileExpanded(applyUpgrades(expansion.graph, migrations), catalogue, options, reusables)
  // If the expansion failed, only its own errors are reported. Its instances would otherwise count as unknown bricks, and hide the cause.
  const isRefused = expansion.graph.nodes.some((node) => findDefinition(original.meta.definitions, node))
  const found = [
    ...expansion.diagnostics.toSorted(compareDiagnostics),
    ...(isRefused ? [] : [...checkMigrations(migrations).toSorted(compareDiagnostics), ...result.diagnostics]),
  ]
  const diagnostics = expansion.instances.size > 0 ? locateDiagnostics(expansion, found) : found
  const nodes = expansion.instances.size > 0 ? withInstanceViews(result.nodes, expansion) : result.nodes
  return compiled && isClean(diagnostics) ? { ok: true, diagnostics, nodes, compiled } : { ok: false, diagnostics, nodes }
}

function compileExpanded(original: Graph, catalogue: Catalogue, options: CompileOptions, reusables: Reusables): CompileResult {
  const { deploying = false, allowedHosts = [] } = options
  const typed = withConstants(bypass(original), catalogue)
  const { graph, feeds } = typed
  const diagnostics = [...typed.diagnostics]
  const nodesById = new Map(graph.nodes.map((node) => [node.id, node]))
  const wires = checkWireEndpoints(sortWiresByPort(graph.wires), nodesById, diagnostics)
  const incoming = new Map<string, Wire[]>()
  for (const wire of wires) {
    const list = incoming.get(wire.to.node)
    if (list) list.push(wire)
    else incoming.set(wire.to.node, [wire])
  }
  const { order: topologicalOrder, cyclic } = runOrder(graph)
  const isTrigger = (id: string) => {
    const node = nodesById.get(id)
    return node !== undefined && findBrick(catalogue, node.brick, node.version)?.kind === 'trigger'
  }
  // The trigger comes first, even before bricks without inputs.
  const order = [...topologicalOrder.filter(isTrigger), ...topologicalOrder.filter((id) => !isTrigger(id))]
  for (const id of cyclic)
    diagnostics.push({
      severity: 'error',
      code: 'cycle',
      node: id,
      message: 'The wires form a cycle through or before this brick. Remove one of them.',
      ...cycleFix(id, incoming.get(id), cyclic),
    })

  const outputs = new Map<string, Record<string, string>>()
  /** Bricks whose output types are guessed because of an upstream error. A guessed type must not cause a wire to be reported. */
  const guessed = new Set<string>()
  const resolved: ResolvedNode[] = []
  for (const id of [...order, ...cyclic]) {
    const node = nodesById.get(id)
    if (!node) continue
    const brick = findBrick(catalogue, node.brick, node.version)
    if (!brick) {
      diagnostics.push({
        severity: 'error',
        code: 'unknown_brick',
        node: id,
        message: `This installation has no brick “${node.brick}” version ${node.version}. Its settings are preserved. Install the brick, or remove it.`,
        fix: { kind: 'remove-node', title: 'Remove the brick', node: id },
      })
      continue
    }
    const known = (incoming.get(id) ?? []).filter((wire) => checkOutput(wire, outputs, diagnostics))
    const typeFrom = (ref: PortRef) => (guessed.has(ref.node) ? undefined : portOf(outputs.get(ref.node), ref.port))
    const constants = constantsAt(known, nodesById)
    const result = resolveNode(node, brick, known, typeFrom, catalogue, constants)
    if (areOutputsKnown(result.resolved)) outputs.set(id, result.resolved.outputs)
    if (typeof brick.outputs === 'function' && known.some(({ from }) => typeFrom(from) === undefined)) guessed.add(id)
    // The later checks name a brick by its title in their messages, so a named brick gets its name as the title.
    resolved.push(node.name === undefined ? result.resolved : { ...result.resolved, brick: { ...brick, title: node.name } })
    diagnostics.push(...result.diagnostics)
  }
  diagnostics.push(...checkGraphRules(resolved, incoming, deploying))
  const loops = findLoops(resolved)
  diagnostics.push(...loops.diagnostics)
  const { placements, diagnostics: placementDiagnostics } = placeNodes(resolved, loops.of)
  const afterWrites = findAfterWrites(resolved)
  diagnostics.push(
    ...afterWrites.diagnostics,
    ...checkDisabledWrites(original, catalogue, afterWrites.of),
    ...placementDiagnostics.filter(({ node = '' }) => !afterWrites.refused.has(node)),
    ...checkWake(resolved),
  )
  // Nodes with errors are left out of the later checks. An invalid schedule, for example, has no due times to sample.
  const invalidNodeIds = new Set(diagnostics.flatMap(({ severity, node }) => (severity === 'error' && node !== undefined ? [node] : [])))
  const validNodes = resolved.filter(({ node }) => !invalidNodeIds.has(node.id))
  diagnostics.push(
    ...checkHeartbeats(validNodes),
    ...checkLooksBack(validNodes),
    ...checkFinalityLag(validNodes),
    ...checkTriggerFit(validNodes),
    ...checkChance(validNodes),
    ...checkBeacons(resolved, loops, original.meta.targets),
    ...checkScale(validNodes),
    ...checkFeedNames(validNodes, [...original.nodes, ...graph.nodes], catalogue),
    ...checkPartialTotals(validNodes),
    ...checkUncompared(resolved, reusables),
    ...checkTextReaders(resolved),
    ...checkRowTimes(validNodes),
    ...checkHosts(validNodes, allowedHosts),
    ...checkPlainHttp(validNodes),
    ...checkFetchedTokens(validNodes),
    ...checkWakesItself(validNodes, original.meta.targets),
    ...checkTargets(validNodes, original.meta.targets),
    ...checkUpkeepTarget(resolved, original.meta.targets),
    ...checkReadBeforeCall(validNodes, original.meta.targets),
    ...checkCallOrder(validNodes, afterWrites.of, original.meta.targets),
    ...checkAccounts(resolved, invalidNodeIds),
    ...validNodes.flatMap((one) => one.brick.settle?.checkFilters?.(one, nodesBefore(one, validNodes)) ?? []),
    ...checkStoppedReference(resolved),
    ...checkAwaitedValues(resolved),
    ...checkUntrackedWrites(resolved, original.meta.targets),
    ...checkOnceMessages(validNodes, afterWrites.of),
    ...checkOptionalValues(validNodes, loops.of),
    ...checkUnverified(resolved, invalidNodeIds),
    ...checkUnused(resolved),
  )

  const enabledViews = Object.fromEntries(resolved.map((item) => [item.node.id, viewOf(item, placements.get(item.node.id))]))
  for (const id of feeds.keys()) delete enabledViews[id]
  const nodes = { ...enabledViews, ...viewsOfDisabled(original, enabledViews, catalogue) }
  const checked = withAnswerChecks(withTokenAmountChecks(diagnostics, validNodes), resolved)
  const sortedDiagnostics = withoutUnknownBricks(
    attributeToDisabledNodes(moveDiagnosticsToInputs(offerCollect(checked, resolved, loops), typed), original, catalogue),
    catalogue,
  ).toSorted(compareDiagnostics)
  if (!isClean(sortedDiagnostics) || resolved.length === 0) return { ok: false, diagnostics: sortedDiagnostics, nodes }
  return { ok: true, diagnostics: sortedDiagnostics, nodes, compiled: assemble(resolved, placements, loops, afterWrites.of) }
}

/** Removes fixes that would insert a brick which this installation does not have. */
function withoutUnknownBricks(diagnostics: readonly Diagnostic[], catalogue: Catalogue): Diagnostic[] {
  const known = new Set([...catalogue.values()].map(({ id }) => id))
  const isKnown = (fix: Fix) => (fix.kind !== 'insert' && fix.kind !== 'add-node') || known.has(fix.brick)
  return diagnostics.map(({ fix, ...rest }) => (fix && isKnown(fix) ? { ...rest, fix } : rest))
}

const compareDiagnostics = (a: Diagnostic, b: Diagnostic): number =>
  compareText(`${a.node ?? ''}/${a.code}/${a.port ?? ''}`, `${b.node ?? ''}/${b.code}/${b.port ?? ''}`)

function checkWireEndpoints(wires: readonly Wire[], nodes: ReadonlyMap<string, unknown>, diagnostics: Diagnostic[]): Wire[] {
  return wires.filter((wire) => {
    const missing = !nodes.has(wire.from.node) ? wire.from.node : !nodes.has(wire.to.node) ? wire.to.node : undefined
    if (missing === undefined) return true
    diagnostics.push({
      severity: 'error',
      code: 'dangling_wire',
      message: `A wire from ${wire.from.node} to ${wire.to.node} ends at “${missing}”, which is not in the workflow.`,
      ...(nodes.has(wire.to.node) ? { node: wire.to.node, port: wire.to.port } : nodes.has(wire.from.node) ? { node: wire.from.node } : {}),
      fix: { kind: 'remove-wire', title: 'Remove the wire', to: wire.to },
    })
    return false
  })
}

/** Looks up own properties only, because users choose port names, such as `constructor`. */
const portOf = (ports: Record<string, string> | undefined, port: string): string | undefined =>
  ports && Object.hasOwn(ports, port) ? ports[port] : undefined

/** Whether a brick’s outputs are known. An error elsewhere can make them unknown. */
const areOutputsKnown = ({ brick, config, outputs }: ResolvedNode): boolean =>
  config !== undefined && (typeof brick.outputs !== 'function' || Object.keys(outputs).length > 0)

function checkOutput(wire: Wire, outputs: ReadonlyMap<string, Record<string, string>>, diagnostics: Diagnostic[]): boolean {
  const ports = outputs.get(wire.from.node)
  if (!ports || portOf(ports, wire.from.port) !== undefined) return true
  const has = Object.keys(ports).sort().join(', ') || 'no outputs'
  diagnostics.push({
    severity: 'error',
    code: 'unknown_port',
    node: wire.to.node,
    port: wire.to.port,
    message: `The wire comes from “${wire.from.port}”, which ${wire.from.node} does not have.${describeNearest(wire.from.port, Object.keys(ports)) || ` It has ${has}.`}`,
    fix: { kind: 'remove-wire', title: 'Remove the wire', to: wire.to },
  })
  return false
}

function cycleFix(id: string, wires: readonly Wire[] | undefined, cyclic: readonly string[]): Pick<Diagnostic, 'fix'> {
  const wire = wires?.find(({ from }) => cyclic.includes(from.node))
  return wire ? { fix: { kind: 'remove-wire', title: `Remove the wire from ${wire.from.node} to ${id}`, to: wire.to } } : {}
}

function checkGraphRules(
  resolved: readonly ResolvedNode[],
  incoming: ReadonlyMap<string, readonly Wire[]>,
  deploying: boolean,
): Diagnostic[] {
  const diagnostics: Diagnostic[] = []
  const triggers = resolved.filter(({ brick }) => brick.kind === 'trigger').toSorted((a, b) => compareText(a.node.id, b.node.id))
  const [trigger, ...extra] = triggers
  if (!trigger)
    diagnostics.push({
      severity: 'error',
      code: 'no_trigger',
      message: 'This workflow has no trigger. Add one, such as Manual or Cron.',
      fix: { kind: 'add-node', title: 'Add a Manual trigger', brick: 'manual' },
    })
  else diagnostics.push(...extra.map((one) => checkExtraTrigger(trigger, one)))
  for (const one of resolved) {
    const { node, brick } = one
    if (brick.kind !== 'trigger' && !incoming.get(node.id)?.length && !isConstant(one))
      diagnostics.push({
        severity: 'error',
        code: 'unreachable',
        node: node.id,
        message: 'This brick is not connected to the trigger, so it never runs.',
        ...(trigger
          ? {
              fix: {
                kind: 'add-wire',
                title: `Connect it to ${trigger.brick.title}`,
                from: { node: trigger.node.id, port: 'run' },
                to: { node: node.id, port: 'run' },
              } as const,
            }
          : {}),
      })
  }
  return [...diagnostics, ...checkMissingOutput(resolved, deploying)]
}
