import { expect, it } from 'vitest'
import { bricks } from '../../../../bricks'
import { emptyGraph, type Wire } from '../../graph/graph'
import { compile } from '../compile'
import { catalogueOf, newestBrick } from '../resolve'

const catalogue = catalogueOf(bricks)
const at = (text: string) => {
  const [node = '', port = ''] = text.split('.')
  return { node, port }
}
const REQUIRED: Record<string, Record<string, string>> = {
  'price-oracle': { pair: 'ETH/USD' },
  constant: { value: '1' },
  notify: { url: 'https://hooks.example.com/' },
}
/** A graph whose bricks are named after what they are. */
function graphOf(...wires: [string, string][]) {
  const ids = [...new Set(wires.flat().map((end) => at(end).node))]
  const nodes = ids.map((id) => ({
    id,
    brick: id,
    version: newestBrick(catalogue, id)?.version ?? 1,
    config: REQUIRED[id] ?? {},
    position: { x: 0, y: 0 },
  }))
  return { ...emptyGraph(), nodes, wires: wires.map(([from, to]): Wire => ({ from: at(from), to: at(to) })) }
}
const said = (...wires: [string, string][]) => compile(graphOf(...wires), catalogue)
const START: [string, string][] = [
  ['cron.run', 'price-oracle.run'],
  ['price-oracle.price', 'median.value'],
]

it('warns of a result that goes nowhere while another value is written, and compiles all the same', () => {
  const past = said(...START, ['median.value', 'formula.value'], ['median.value', 'feed-write.value'])
  expect(past.ok).toBe(true)
  expect(past.diagnostics).toMatchObject([{ severity: 'warning', code: 'unused_result', node: 'formula' }])
  expect(said(...START, ['median.value', 'formula.value'], ['formula.result', 'feed-write.value']).diagnostics).toEqual([])
})

it('lets a constant do without a wire to it, not without one from it', () => {
  const feed: [string, string][] = [...START, ['median.value', 'feed-write.value']]
  expect(said(...feed, ['constant.value', 'text-template.value'], ['text-template.value', 'notify.value']).diagnostics).toEqual([])
  const { nodes, wires } = graphOf(...feed)
  const alone = { id: 'alone', brick: 'constant', version: 1, config: { value: '1' }, position: { x: 0, y: 0 } }
  expect(compile({ ...emptyGraph(), nodes: [...nodes, alone], wires }, catalogue).diagnostics).toMatchObject([
    { severity: 'warning', code: 'unused_result', node: 'alone' },
  ])
})

it('does not call an output unused when it is wired to a brick with invalid settings', () => {
  const graph = graphOf(...START, ['median.value', 'feed-write.value'])
  const nodes = graph.nodes.map((node) => (node.id === 'median' ? { ...node, config: { maxDispersion: '1,000' } } : node))
  expect(compile({ ...graph, nodes }, catalogue).diagnostics).toMatchObject([{ code: 'bad_config', node: 'median' }])
})

it('asks nothing of a workflow that has no end yet', () => {
  expect(said(...START).diagnostics).toMatchObject([{ code: 'no_settle' }])
})

it('warns of a decision that nothing waits for, with one click that mends it', () => {
  const value: [string, string][] = [...START, ['median.value', 'deviation.value'], ['deviation.value', 'feed-write.value']]
  expect(said(...value).diagnostics).toMatchObject([
    {
      severity: 'warning',
      code: 'unused_decision',
      node: 'deviation',
      fix: { kind: 'add-wire', from: at('deviation.pass'), to: at('feed-write.run') },
    },
  ])
  expect(said(...value, ['deviation.pass', 'feed-write.run']).diagnostics).toEqual([])
})
