import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { graphSchema } from '@/engine/core'
import { portAt } from '../canvas/wires/port-at'
import { valueChoices } from '../edit/value-choices'
import { compileGraph } from '../state/compiled'
import { makeStore } from '../state/make-store'
import { fetchedResponsesOf, requestKeyOf } from './fetched-responses'
import { fieldChoices } from './field-choices'
import { makeValue } from './make-value'

const text = JSON.stringify({
  shipment: { order_number: 4711, carrier: 'DHL', wallet: `0x${'1a'.repeat(20)}`, proof: `0x${'2b'.repeat(32)}` },
})
const input = { node: 'call', port: 'orderId' }

function open(signature = 'releaseEscrow(uint256 orderId)') {
  const graph = graphSchema.parse({
    format: 'phat.graph/1',
    name: 'Escrow',
    nodes: [
      {
        id: 'start',
        brick: 'interval',
        version: bricks.find(({ id }) => id === 'interval').version,
        config: {},
        position: { x: 0, y: -200 },
      },
      { id: 'fetch', brick: 'http-fetch', version: 7, config: { url: 'https://api.example.com/a' }, position: { x: 0, y: 0 } },
      {
        id: 'call',
        brick: 'contract-write',
        version: 5,
        config: { signature },
        position: { x: 900, y: 0 },
      },
    ],
    wires: [{ from: { node: 'start', port: 'run' }, to: { node: 'fetch', port: 'run' } }],
    meta: {},
  })
  const store = makeStore(bricks, graph, { compiler: () => compileGraph })
  const reply = { ok: true, outputs: { text } }
  fetchedResponsesOf(store).setState({ fetch: { key: requestKeyOf(graph.nodes[1]), atMs: 1, reply, controller: new AbortController() } })
  return store
}

it('offers the fitting fields of a response for an id, but no time', () => {
  const store = open()
  const { history, compiled, catalogue } = store.getState()
  expect(valueChoices(history.present, compiled.views, catalogue, input)).toEqual([])
  expect(fieldChoices(store, input)).toMatchObject([{ path: 'shipment.order_number', value: '4711' }])
})

it.each([
  ['dropped on it', { x: 900, y: 64 }, false],
  ['chosen for it', undefined, true],
])('wires a payment’s input to a field that is %s', (_, at, staysSelected) => {
  const store = open()
  makeValue(store, fieldChoices(store, input)[0].field, { at, brick: input.node, port: input.port })
  expect(store.getState().history.present.wires.map(({ to }) => to)).toContainEqual(input)
  expect(store.getState().selection.has('call')).toBe(staysSelected)
  expect(fieldChoices(store, input)).toEqual([])
})

it.each([
  [-8, 64, 'first'],
  [150, 64, undefined],
  [150, 88, 'second'],
  [40, 20, undefined],
])('finds the input at %i, %i of a card', (x, y, port) => {
  const ports = [
    { id: 'first', side: 'left', x: 0, y: 64 },
    { id: 'second', side: 'left', x: 0, y: 88 },
    { id: 'result', side: 'right', x: 178, y: 64 },
  ]
  const card = { id: 'call', position: { x: 0, y: 0 }, data: { brickLayout: { ports, width: 178 } } }
  expect(portAt([card], { x, y }, 'left')?.port).toBe(port)
})

it.each([
  ['address', 'shipment.wallet'],
  ['bytes32', 'shipment.proof'],
])('offers the field that fits a parameter of type %s', (type, path) => {
  const choices = fieldChoices(open(`release(${type} target)`), { node: 'call', port: 'target' })
  expect(choices.map((choice) => choice.path)).toContain(path)
})
