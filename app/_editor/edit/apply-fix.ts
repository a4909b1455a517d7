import { autoWirePorts, type Brick, inputPorts, outputTypes } from '@/bricks/kit'
import { allNodeIds, type Catalogue, type Fix, type Graph, newestBrick, type Wire } from '@/engine/core'
import { planWire } from '../conditions/control-wire'
import { isWithin } from '../parameters/bindings'
import type { GraphContext } from './add-after'
import { pathIn, renameSetting, setNamed, upgradeNode } from './config'
import { setDisabled } from './disable'
import { freePosition, placeBeside } from './layout/place-next'
import { addNode, connect, type Edit, removeNodes, removeWires, type SplicePorts, samePort, spliceNode } from './nodes'
import { preserveParameterBindings } from './preserve-parameter-bindings'
import { shareAgreement } from './share-agreement'
import { isOutdatedNode, upgradeBrick } from './upgrade-brick'

const SETTING_FIXES: Fix['kind'][] = ['set-config', 'set-settings', 'rename-setting', 'remove-setting']

/** Carries out a diagnostic’s fix; undefined when it no longer fits the graph. */
export function applyFix(graph: Graph, fix: Fix, catalogue: Catalogue, views: GraphContext['views'] = {}): Edit | undefined {
  // Such a fix names today’s settings, which a brick has only after its upgrade.
  if ('node' in fix && SETTING_FIXES.includes(fix.kind) && isOutdatedNode(graph, fix.node, catalogue)) return undefined
  switch (fix.kind) {
    case 'remove-node':
      return removeNodes(graph, new Set([fix.node]))
    case 'enable-node':
      return { ...setDisabled(graph, new Set([fix.node]), false), selection: [fix.node] }
    case 'upgrade-node':
      return isOutdatedNode(graph, fix.node, catalogue)
        ? upgradeBrick(graph, fix.node, catalogue)
        : preserveParameterBindings(graph, upgradeNode(graph, fix.node, fix.version, fix.config))
    case 'rename-setting': {
      const path = pathIn(graph.nodes.find(({ id }) => id === fix.node)?.config, fix.path)
      return preserveParameterBindings(
        graph,
        { ...renameSetting(graph, fix.node, fix.path, fix.to, fix.value), selection: [fix.node] },
        (binding) =>
          isWithin(binding, { node: fix.node, path }) ? { ...binding, path: binding.path.with(path.length - 1, fix.to) } : binding,
      )
    }
    case 'remove-wire':
      return removeLastWire(graph, fix.to)
    case 'remove-setting':
      return preserveParameterBindings(graph, { ...setNamed(graph, fix.node, fix.path, undefined), selection: [fix.node] })
    case 'set-config':
      return { ...setNamed(graph, fix.node, fix.path, fix.value), selection: [fix.node] }
    case 'set-settings': {
      const changed = Object.entries(fix.settings).reduce((edited, [name, value]) => setNamed(edited, fix.node, name, value).graph, graph)
      return { graph: fix.wire ? connect(changed, fix.wire.from, fix.wire.to).graph : changed, selection: [fix.node] }
    }
    case 'keep-secret':
      // The key must be stored first, so its dialog makes this edit.
      return undefined
    case 'use-sources':
      // `useFix` loads the code of this edit on demand.
      return undefined
    case 'add-wire': {
      const plan = planWire(graph, catalogue, fix)
      return plan.kind === 'ask' ? undefined : { graph: plan.graph }
    }
    case 'add-bricks': {
      const usedIds = allNodeIds(graph)
      const ids = new Set([...usedIds, ...fix.nodes.map(({ id }) => id)])
      if (fix.nodes.some(({ id }) => usedIds.has(id)) || fix.wires.some(({ from, to }) => !ids.has(from.node) || !ids.has(to.node)))
        return undefined
      const kept = graph.wires.filter(({ to }) => !fix.wires.some((wire) => wire.to.node === to.node && wire.to.port === to.port))
      return { graph: { ...graph, nodes: [...graph.nodes, ...fix.nodes], wires: [...kept, ...fix.wires] }, selection: [fix.select] }
    }
    case 'add-node': {
      const brick = newestBrick(catalogue, fix.brick)
      const inputs = Object.entries(fix.inputs ?? {})
      if (!brick || inputs.some(([, from]) => !graph.nodes.some(({ id }) => id === from.node))) return undefined
      const after = inputs.at(-1)?.[1].node
      const side = brick.kind === 'trigger' ? 'left' : 'right'
      const position = after === undefined ? freePosition(graph, side) : placeBeside(graph, catalogue, after, brick)
      const added = addNode(graph, brick, position, { ...fix.config })
      return { ...added, graph: inputs.reduce((wired, [port, from]) => connect(wired, from, { node: added.id, port }).graph, added.graph) }
    }
    case 'insert': {
      const brick = newestBrick(catalogue, fix.brick)
      if (brick?.kind === 'agree') {
        const shared = shareAgreement({ graph, catalogue, views }, fix.on.to, { brick, config: fix.config })
        return shared && { graph: shared.graph, selection: [shared.id] }
      }
      const ports = brick && defaultSplicePorts(brick, fix.config)
      const edit = ports && spliceNode(graph, brick, fix.on.to, ports, { ...fix.config })
      const [node] = edit?.selection ?? []
      if (!edit || !fix.extraWire || node === undefined) return edit
      const { from, port, settings } = fix.extraWire
      const changed = applyFix(edit.graph, { kind: 'set-settings', title: fix.title, node: from.node, settings }, catalogue)
      return changed && { ...edit, ...connect(changed.graph, from, { node, port }) }
    }
  }
}

/** Removes the newest of the wires that end at an input, so that of two the older stays. */
function removeLastWire(graph: Graph, to: Wire['to']): Edit {
  const last = graph.wires.findLast((wire) => samePort(wire.to, to))
  const doubled = graph.wires.filter((wire) => samePort(wire.to, to)).length > 1
  return doubled ? { graph: { ...graph, wires: graph.wires.filter((wire) => wire !== last) } } : removeWires(graph, [to])
}

/** The ports through which a brick with these settings can be spliced into a wire. */
function defaultSplicePorts(brick: Brick, config: Readonly<Record<string, unknown>> = {}): SplicePorts | undefined {
  const parsed = brick.config.safeParse(config)
  if (!parsed.success) return undefined
  const enter = Object.keys(inputPorts(brick, parsed.data)).find((port) => port !== 'run')
  const [leave] = autoWirePorts(brick, outputTypes(brick, parsed.data, {})).values
  return enter === undefined || leave === undefined ? undefined : { in: enter, out: leave }
}
