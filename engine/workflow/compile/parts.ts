import { isAgreedTrigger } from '../../../bricks/kit'
import type { Diagnostic } from '../graph/diagnostic'
import { agreeFix, type PlacedNodes } from './agree-fix'
import { type Branching, type RequiredBranches, requiredBranchesOf } from './branches'
import { isPassThrough } from './choose-agreement'
import type { Part } from './plan'
import type { ResolvedNode } from './resolve'

/** Where a node runs, and whether its outputs are the same at every honest worker. */
export interface Placement {
  part: Part
  /** True if every path to the node passes an agree brick or an input that every worker verifies. */
  agreed: boolean
  /** True if the node depends only on the trigger, so that both head and tail can compute it. */
  derived: boolean
}

/**
 * Splits nodes, given in run order, into the head (run by each worker), the frontier (the agree bricks) and the tail (run on agreed
 * values). It reports any value that could reach a chain without agreement. `loops`: brick → the loop in which it runs.
 * Codes: `settle_unagreed`, `branch_before_agree`, `observe_after_agree`, `agree_after_agree`, `state_unagreed`, `gateway_untrusted`,
 * `stop_before_agree`.
 */
export function placeNodes(
  nodes: readonly ResolvedNode[],
  loops: ReadonlyMap<string, string> = new Map(),
): { placements: Map<string, Placement>; diagnostics: Diagnostic[] } {
  const placements = new Map<string, Placement>()
  const afterAgree = new Set<string>()
  // For each node that depends on stored state, the title of a brick that stores it.
  const stateSources = new Map<string, string>()
  const branchesByNode = new Map<string, RequiredBranches>()
  const branching: Branching = new Map()
  // The nodes and trigger outputs that carry data which only the gateway saw, so that workers cannot verify it.
  const gatewayOnly = new Set<string>()
  const diagnostics: Diagnostic[] = []
  const report = (code: string, node: string, message: string, more: Partial<Diagnostic> = {}) =>
    diagnostics.push({ severity: 'error', code, node, message, ...more })
  const flow: PlacedNodes = {
    nodes,
    isAgreed: (id) => placements.get(id)?.agreed ?? false,
    isTooLate: (id) => afterAgree.has(id) || branching.has(id) || (branchesByNode.get(id)?.size ?? 0) > 0,
  }

  for (const resolved of nodes) {
    const { node, brick, config, from, outputs } = resolved
    const sources = Object.entries(from).map(([port, ref]) => ({ port, id: ref.node, placement: placements.get(ref.node) }))
    const behindAgree = sources.some(({ id }) => afterAgree.has(id))
    const allAgreed = sources.every(({ placement }) => placement?.agreed)
    const allDerived = sources.every(({ placement }) => placement?.derived)
    const requiredBranches = requiredBranchesOf(resolved, branchesByNode, branching)
    // A branch inside a loop only drops an item, so the bricks after the loop do not depend on it.
    const ownBranches = brick.loop?.end === 'closes' ? new Map([...requiredBranches].filter(([id]) => !loops.has(id))) : requiredBranches
    branchesByNode.set(node.id, ownBranches)
    const isStateful = brick.stateful || brick.state?.reads === 'settled' || brick.kind === 'state'
    // Stateful bricks and writes run only in the tail, and so must everything downstream of them.
    if (behindAgree || brick.kind === 'agree' || brick.kind === 'settle' || isStateful) afterAgree.add(node.id)
    const stateSource = isStateful ? brick.title : sources.map(({ id }) => stateSources.get(id)).find(Boolean)
    if (stateSource && brick.kind !== 'observe') stateSources.set(node.id, stateSource)

    if (brick.kind === 'trigger') {
      // Invalid settings are already an error, which must not cause further ones downstream.
      const agreed = brick.trigger !== undefined && (!config || isAgreedTrigger(brick.trigger, config))
      if (!agreed) for (const [port, type] of Object.entries(outputs)) if (type !== 'signal') gatewayOnly.add(`${node.id}.${port}`)
      placements.set(node.id, { part: 'trigger', agreed, derived: agreed })
      continue
    }
    if (Object.values(from).some((ref) => gatewayOnly.has(ref.node) || gatewayOnly.has(`${ref.node}.${ref.port}`))) gatewayOnly.add(node.id)
    if (brick.kind === 'agree') {
      if (gatewayOnly.has(node.id))
        report(
          'gateway_untrusted',
          node.id,
          'Workers cannot verify this value: they only repeat what the gateway sent them, so their agreement proves nothing. Have the trigger verify a public key, or choose to trust the gateway in its settings.',
        )
      if (behindAgree)
        report(
          'agree_after_agree',
          node.id,
          'This value is already agreed. Remove this brick, or take its input from before the first Agree brick.',
          {
            fix: { kind: 'remove-node', title: `Remove ${brick.title}`, node: node.id },
          },
        )
      if (ownBranches.size > 0)
        report(
          'branch_before_agree',
          node.id,
          'Workers may take different branches before they agree here. Join all of them with a Merge, or agree first and branch on the agreed value.',
        )
      placements.set(node.id, { part: 'frontier', agreed: true, derived: false })
      continue
    }
    if (brick.kind === 'observe') {
      if (behindAgree)
        report(
          'observe_after_agree',
          node.id,
          stateSource
            ? `${brick.title} depends on the stored state of ${stateSource}. State before a source is not supported, because it is read only after the workers have agreed. Read what ${brick.title} needs from a contract or an API instead.`
            : `${brick.title} reads external data after the agreement, so each worker could get a different result. Move it before the Agree brick.`,
        )
      // Its result is not agreed, so the Agree brick that follows it is no second mistake.
      afterAgree.delete(node.id)
      placements.set(node.id, { part: 'head', agreed: false, derived: false })
      continue
    }
    const settles = brick.kind === 'settle' || brick.kind === 'effect'
    if (settles || behindAgree) {
      for (const { port, placement } of sources)
        if (placement && !placement.agreed)
          report('settle_unagreed', node.id, 'The committee has not agreed on this value. Add an Agree brick before this one.', {
            port,
            ...agreeFix(resolved, [port], flow),
          })
      // A write’s result comes from the chain, so an unagreed input is no mistake of the steps after it.
      placements.set(node.id, { part: 'tail', agreed: allAgreed || brick.kind === 'settle', derived: false })
      continue
    }
    if (isStateful && !allAgreed)
      report(
        'state_unagreed',
        node.id,
        `${brick.title} stores values between runs, and can store only agreed values. Add an Agree brick before it.`,
        agreeFix(resolved, Object.keys(from), flow),
      )
    const agreed = isPassThrough(brick) && allAgreed
    if (brick.flow?.stopsRun && !agreed)
      report(
        'stop_before_agree',
        node.id,
        'Each worker evaluates this separately: a worker that stops abstains, and the others continue. To stop the whole run, branch on an agreed value.',
        { severity: 'warning' },
      )
    placements.set(node.id, { part: isStateful ? 'tail' : 'head', agreed, derived: agreed && allDerived && !isStateful })
    if (brick.kind === 'flow' && !agreed) branching.set(node.id, new Set(Object.keys(outputs).filter((port) => outputs[port] === 'signal')))
  }
  return { placements, diagnostics }
}
