import { newestBrick } from '../../../workflow/compile/resolve'
import type { GraphNode, PortRef, Wire } from '../../../workflow/graph/graph'
import { ancestorsOf } from '../../dry-run/dry-stage'
import type { Target } from '../cases'
import { downstreamOf } from '../confirmed-readers'
import { type Candidate, type GuardContext, replacement, unusedId } from './candidate'

const COLUMN_WIDTH = 264
const ROW_HEIGHT = 224

/** Guards that let a second source contradict this one, the least strict first. */
export const secondSourceCandidates = (target: Target, context: GuardContext): Candidate[] => [
  ...raiseMinSources(target, context),
  ...crossCheck(target, context, 1),
  ...crossCheck(target, context, 0),
]

/** Raises the number of sources that must answer, in a brick that has several and a `minSources` setting. */
function raiseMinSources({ source }: Target, { graph, compiled }: GuardContext): Candidate[] {
  const node = graph.nodes.find(({ id }) => source.nodes.includes(id))
  const required = compiled.plan.steps.find(({ id }) => id === node?.id)?.config.minSources
  if (!node || typeof required !== 'number') return []
  const title = `Require ${required + 1} sources in ${node.id}`
  const config = { ...node.config, minSources: required + 1 }
  return [replacement('second-source', { kind: 'upgrade-node', title, node: node.id, version: node.version, config }, graph)]
}

/**
 * Copies the bricks from a source to its agreement, and stops the run if the two agreed values differ by more than `percent`. Only the
 * owner knows another source, so the fix leaves the copy’s URL empty, and the graph does not compile until it is filled in.
 */
function crossCheck({ source }: Target, { graph, compiled, stressContext }: GuardContext, percent: number): Candidate[] {
  const { steps } = compiled.plan
  const fetcher = graph.nodes.find(({ id, config }) => source.nodes.includes(id) && typeof config.url === 'string')
  const after = downstreamOf(compiled, source.nodes)
  const agreeing = steps.filter(({ id, part }) => part === 'frontier' && after.has(id)).map(({ id }) => id)
  const before = new Set(agreeing.flatMap((id) => [...ancestorsOf(steps, id)]))
  const originals = graph.nodes.filter(({ id }) => after.has(id) && before.has(id))
  // A branch that already joins several sources needs a comparison of those, not a copy.
  const isShared = steps.some(({ id, kind }) => kind === 'observe' && before.has(id) && !source.nodes.includes(id))
  if (!fetcher || isShared || originals.length === 0) return []

  const shift =
    Math.max(...graph.nodes.map(({ position }) => position.y)) + ROW_HEIGHT - Math.min(...originals.map(({ position }) => position.y))
  const nodes: GraphNode[] = []
  const add = (node: GraphNode) => {
    const id = unusedId({ ...graph, nodes: [...graph.nodes, ...nodes] }, node.id)
    nodes.push({ ...node, id })
    return id
  }
  const copies = new Map(originals.map((node) => [node.id, add({ ...node, position: { ...node.position, y: node.position.y + shift } })]))
  const copied = ({ node, port }: PortRef): PortRef => ({ node: copies.get(node) ?? node, port })
  const wires: Wire[] = graph.wires.filter(({ to }) => copies.has(to.node)).map(({ from, to }) => ({ from: copied(from), to: copied(to) }))
  const left = Math.max(...nodes.map(({ position }) => position.x))
  const top = Math.min(...nodes.map(({ position }) => position.y))

  const used = new Map(
    graph.wires.filter(({ from }) => agreeing.includes(from.node)).map(({ from }) => [`${from.node}.${from.port}`, from]),
  )
  const isApproximate = (portKey: string) => percent > 0 && /^(?:decimal|price)/.test(compiled.types[portKey] ?? '')
  for (const [row, [portKey, first]] of [...used].entries()) {
    let column = 0
    const append = (id: string, brick: string, config: GraphNode['config'], inputs: Record<string, PortRef>) => {
      const position = { x: left + ++column * COLUMN_WIDTH, y: top + row * ROW_HEIGHT }
      const node = add({ id, brick, version: newestBrick(stressContext.catalogue, brick)?.version ?? 1, config, position })
      for (const [port, from] of Object.entries(inputs)) wires.push({ from, to: { node, port } })
      return node
    }
    const second = copied(first)
    const gap = { expression: `abs(first - second) * 100 > abs(first) * ${percent}`, inputs: { first: 'decimal', second: 'decimal' } }
    const differs = isApproximate(portKey)
      ? append(
          'differs',
          'condition',
          { operator: 'is_true' },
          { left: { node: append('gap', 'formula', gap, { first, second }), port: 'result' } },
        )
      : append('differs', 'condition', { operator: 'ne' }, { left: first, right: second })
    append('stop', 'stop', { reason: 'The two sources disagree.' }, { run: { node: differs, port: 'true' } })
  }

  const copy = copies.get(fetcher.id) ?? fetcher.id
  const blank = nodes.map((node) => (node.id === copy ? { ...node, config: withoutUrlAndSecrets(node.config) } : node))
  const title = `Add a second source that must ${[...used.keys()].some(isApproximate) ? `agree within ${percent} %` : 'give the same value'}`
  const tested = { ...graph, nodes: [...graph.nodes, ...nodes], wires: [...graph.wires, ...wires] }
  const fix = { kind: 'add-bricks', title, nodes: blank, wires, select: copy } as const
  return [{ kind: 'second-source', fix, graph: tested, honestNodes: [...copies.values()] }]
}

/** Settings that name a secret are dropped with the URL, so that one source’s key is never sent to another. */
const withoutUrlAndSecrets = (config: GraphNode['config']): GraphNode['config'] => ({
  ...Object.fromEntries(
    Object.entries(config).filter(([name, value]) => !name.startsWith('auth') && !JSON.stringify(value).includes('{secret:')),
  ),
  url: '',
})
