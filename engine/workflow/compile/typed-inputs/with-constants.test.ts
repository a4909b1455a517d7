import { readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { bricks } from '../../../../bricks'
import { dryCommittee } from '../../../analysis/dry-run/dry-committee'
import { dryRun } from '../../../analysis/dry-run/dry-run'
import { createDemoHttp } from '../../../simulator/market'
import { makeBundle } from '../../bundle/make-bundle'
import { emptyGraph, type Graph, type GraphNode, graphSchema } from '../../graph/graph'
import { compile } from '../compile'
import { catalogueOf } from '../resolve'
import { withConstants } from './with-constants'

const catalogue = catalogueOf(bricks)
const at = (text: string) => {
  const [node = '', port = ''] = text.split('.')
  return { node, port }
}
const WIRES = [
  ['cron.run', 'price-oracle.run'],
  ['price-oracle.price', 'median.value'],
  ['median.value', 'convert.value'],
  ['convert.value', 'feed-write.value'],
] as const

/** A feed of a price at a rate that is typed in, or wired. */
function feed(config: GraphNode['config'], more: readonly (readonly [string, string])[] = []): Graph {
  const wires = [...WIRES, ...more].map(([from, to]) => ({ from: at(from), to: at(to) }))
  const ids = [...new Set(wires.flatMap(({ from, to }) => [from.node, to.node]))]
  const settings: Record<string, GraphNode['config']> = {
    convert: config,
    'price-oracle': { pair: 'ETH/USD', demo: true, sources: ['coinbase', 'kraken', 'bitstamp', 'gemini'] },
  }
  const nodes = ids.map((id) => ({ id, brick: id, version: 1, config: settings[id] ?? {}, position: { x: 0, y: 0 } }))
  return { ...emptyGraph(), nodes, wires }
}
const typed = { unit: 'EUR', $inputs: { rate: '0.5' } }

describe('a value typed into an input', () => {
  it('compiles to a constant in the plan, behind the trigger, and is drawn at its input alone', () => {
    const { ok, diagnostics, compiled, nodes } = compile(feed(typed), catalogue, { deploying: true })
    expect(diagnostics).toEqual([])
    expect(ok).toBe(true)
    const steps = compiled?.plan.steps ?? []
    expect(steps[0]?.id).toBe('cron')
    expect(steps.find(({ id }) => id === 'convert-rate')).toMatchObject({ brick: 'constant', config: { value: '0.5', type: 'decimal' } })
    expect(steps.find(({ id }) => id === 'convert')?.config).not.toHaveProperty('$inputs')
    expect(nodes).not.toHaveProperty('convert-rate')
    expect(nodes.convert?.inputs.rate?.wired).toBe('decimal')
  })

  it('writes what a Constant with that value does', async () => {
    const file = path.join(import.meta.dirname, '../../../../bricks/constant/example.json')
    const drawn = graphSchema.parse(JSON.parse(readFileSync(file, 'utf8')))
    const written = async (graph: Graph) => {
      const clock = { nowMs: () => 1_795_357_920_214 }
      const httpOf = () => createDemoHttp({ clock })
      const members = dryCommittee('typed', 4)
      const result = await dryRun({ graph, catalogue, members, rosterSize: 1000, seed: 'typed', httpOf, clock, tick: () => 0 })
      return result.report?.slots[0]?.payload
    }
    const payload = await written(drawn)
    expect(payload).toMatch(/^0x/)
    const byHand = {
      ...drawn,
      nodes: drawn.nodes.flatMap((node) =>
        node.id === 'share' ? [] : [node.id === 'convert' ? { ...node, config: { ...node.config, $inputs: { rate: '0.9' } } } : node],
      ),
      wires: drawn.wires.filter(({ from }) => from.node !== 'share'),
    }
    expect(await written(byHand)).toBe(payload)
  })

  it('gives way to a wire, and changes no bundle that has none', () => {
    const wired = [['median.value', 'convert.rate']] as const
    const bundle = (config: GraphNode['config']) => {
      const { compiled } = compile(feed(config, wired), catalogue)
      return compiled && makeBundle(compiled).id
    }
    expect(bundle({ ...typed })).toBe(bundle({ unit: 'EUR' }))
  })

  it('does not depend on the order of bricks', () => {
    const graph = feed(typed)
    const turned = { ...graph, nodes: graph.nodes.toReversed(), wires: graph.wires.toReversed() }
    expect(compile(turned, catalogue).compiled).toEqual(compile(graph, catalogue).compiled)
  })

  it('that cannot be read is refused where it stands', () => {
    const { diagnostics } = compile(feed({ ...typed, $inputs: { rate: 'half' } }), catalogue)
    expect(diagnostics).toContainEqual(expect.objectContaining({ code: 'bad_value', node: 'convert', path: '$inputs.rate' }))
  })

  it.each([
    ['12.50', 'decimal'],
    ['-3', 'decimal'],
    ['007', 'text'],
    ['+49301234', 'text'],
    ['1e5', 'text'],
    ['true', 'bool'],
  ])('into an input that takes anything, %s is %s', (text, type) => {
    const notify = { id: 'notify', brick: 'notify', version: 1, config: { $inputs: { value: text } }, position: { x: 0, y: 0 } }
    const { nodes } = withConstants({ ...emptyGraph(), nodes: [notify] }, catalogue).graph
    expect(nodes.find(({ id }) => id.startsWith('notify-'))?.config).toMatchObject({ value: text, type })
  })
})
