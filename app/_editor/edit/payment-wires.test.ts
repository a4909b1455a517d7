import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, compile, emptyGraph, type Graph, newestBrick } from '@/engine/core'
import { graphOf } from '@/engine/workflow/compile/safe-calls.fixture'
import { addAfter } from './add-after'
import { bricksBefore } from './compatible'
import { setNamed } from './config'
import { wireToBrick } from './layout/port-on-brick'
import { addNode } from './nodes'
import { plumb } from './plumbing/plumb'
import { removeKeepingWires } from './remove-keeping'
import { splicePortsOf } from './splice'

const catalogue = catalogueOf(bricks)
const AT = { x: 0, y: 0 }
const contextOf = (graph: Graph) => ({ graph, catalogue, views: compile(graph, catalogue).nodes })
function brickOf(id: string) {
  const brick = newestBrick(catalogue, id)
  if (!brick) throw new Error(id)
  return brick
}
const safeCalls = brickOf('safe-calls')
const fetched = graphOf(
  {
    start: ['manual@1'],
    fetch: ['http-fetch@6', { url: 'https://pay.test/' }],
    select: ['json-select@6', { path: '$.payouts' }],
    agree: ['identical@1'],
    pay: ['safe-calls@3'],
    tell: ['notify@1'],
  },
  [
    'start.run > fetch.run',
    'fetch.body > select.json',
    'select.value > pay.amount',
    'fetch.text > agree.value',
    'agree.value > pay.onceId',
    'pay.summary > tell.value',
  ],
)

it.each([
  ['safe-calls', {}],
  ['contract-write', { signature: 'transfer(address to, uint256 value)' }],
  ['contract-write', { signature: 'pay(string order, uint256 amount)' }],
])('wires %s %j after no brick by type alone', (id, config) => {
  const chosen = bricks.flatMap((brick) => {
    const { graph, id: node } = addNode(emptyGraph(), brick, AT)
    const context = contextOf(graph)
    const ports = Object.keys(context.views[node]?.outputs ?? {}).map((port) => ({ node, port }))
    const beside = addNode(graph, brickOf(id), AT, config)
    const besideContext = contextOf(beside.graph)
    return [
      ...[{ node }, ...ports].flatMap((end) => addAfter(context, end, brickOf(id), AT, config).graph.wires),
      ...ports.map((end) => wireToBrick(besideContext, { ...end, direction: 'from' }, beside.id)).filter((wire) => 'to' in wire),
    ]
  })
  const values = chosen.filter(({ to }) => to.port !== 'run' && to.port !== 'items')
  expect(values.filter(({ from, to }) => from.port !== to.port || to.port === 'value')).toEqual([])
  expect(chosen.length).toBeGreaterThan(10)
})

it('wires a field to the input of its own name', () => {
  const form = contextOf(graphOf({ form: ['form@1', { fields: { fee: 'decimal', amount: 'decimal' } }] }, []))
  expect(addAfter(form, { node: 'form' }, safeCalls, AT).graph.wires).toMatchObject([{ from: { port: 'amount' }, to: { port: 'amount' } }])
})

it('chooses no id when a brick is dropped on a wire, added before the input, or removed', () => {
  const context = contextOf(fetched)
  const id = { node: 'pay', port: 'onceId' }
  const text = { from: { node: 'fetch', port: 'text' }, to: { node: 'agree', port: 'value' } }
  expect(splicePortsOf(safeCalls, {}, text, context.views)).toBeUndefined()
  expect(bricksBefore([brickOf('http-fetch'), brickOf('text-template')], context.views, id).map(({ port }) => port)).toEqual(['value'])
  expect(wireToBrick(context, { ...id, direction: 'to' }, 'fetch')).toHaveProperty('reason')
  expect(removeKeepingWires(fetched, new Set(['agree']), context.views).joined).toEqual([{ from: text.from, to: id }])
  const joined = graphOf(
    { form: ['form@1'], name: ['text-template@3', { template: 'n{{a}}', inputs: { a: 'decimal' } }], pay: ['safe-calls@3'] },
    ['form.value > name.a', 'name.value > pay.onceId'],
  )
  expect(removeKeepingWires(joined, new Set(['name']), contextOf(joined).views).joined).toEqual([])
})

it('reads JSON once a JSON select is wired to the list', () => {
  const { graph } = addAfter(contextOf(fetched), { node: 'select' }, safeCalls, AT, { forEach: true })
  expect(graph.nodes.find(({ id }) => id === 'select')?.config.as).toBe('json')
})

it('removes the wires of the inputs that the switch to a list takes away', () => {
  const { graph } = plumb(fetched, setNamed(fetched, 'pay', 'forEach', true).graph, catalogue)
  expect(graph.wires).toEqual(fetched.wires.filter(({ to }) => to.node !== 'pay'))
})

it('asks for the agreement before a write, and not after it', () => {
  const unagreed = compile(fetched, catalogue).diagnostics.filter(({ code }) => code === 'settle_unagreed')
  expect(unagreed.map(({ node }) => node)).toEqual(['pay'])
})
