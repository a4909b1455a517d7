import { brickLabel, type Catalogue, findBrick, type Graph, isCustom, portLabel } from '@/engine/core'
import type { Compiled } from '../state/compiled'
import { editorTexts } from '../texts'

/** Describes a brick for screen readers: what it is, what it is wired to, and whether it has problems. */
export function describeBrickInGraph(graph: Graph, catalogue: Catalogue, compiled: Compiled, id: string): string {
  const texts = editorTexts.say
  const titleOf = (other: string) => {
    const node = graph.nodes.find((one) => one.id === other)
    return node ? brickLabel(node, findBrick(catalogue, node.brick, node.version)) : other
  }
  const node = graph.nodes.find((one) => one.id === id)
  const brick = node && findBrick(catalogue, node.brick, node.version)
  const sources = graph.wires
    .filter(({ to }) => to.node === id)
    .map(({ from, to }) => texts.from(portLabel(to.port, compiled.views[id]?.inputs[to.port]), titleOf(from.node)))
  const targets = graph.wires.filter(({ from }) => from.node === id).map(({ from, to }) => texts.to(portLabel(from.port), titleOf(to.node)))
  const problems = compiled.result.diagnostics.filter((one) => one.node === id)
  return [
    texts.brick(titleOf(id), brick && isCustom(node) ? 'custom' : (brick?.kind ?? texts.unknown)),
    node?.disabled ? texts.disabled : '',
    sources.length > 0 ? texts.takes(sources.join(', ')) : texts.takesNothing,
    targets.length > 0 ? texts.gives(targets.join(', ')) : texts.givesNothing,
    ...problems.slice(0, 1).map(({ message }) => message),
    problems.length > 1 ? texts.moreProblems(problems.length - 1) : '',
  ]
    .filter(Boolean)
    .join(' ')
}
