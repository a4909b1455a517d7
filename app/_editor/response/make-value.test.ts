import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { parseLossless } from '@/bricks/kit'
import { runBrick } from '@/bricks/kit/run-brick.fixture'
import { findBrick, graphSchema } from '@/engine/core'
import { compileGraph } from '../state/compiled'
import { makeStore } from '../state/make-store'
import { makeValue } from './make-value'

const WEATHER = JSON.stringify({ updated_at: new Date().toISOString(), current: { rainfall_mm: 12.4, temperature_c: 2 } })
const HASH = `0x${'ab'.repeat(32)}`
const ADDRESS = `0x${'12'.repeat(20)}`

function open(text: string) {
  const graph = graphSchema.parse({
    format: 'phat.graph/1',
    name: 'Rain',
    nodes: [
      { id: 'start', brick: 'manual', version: 1, config: {}, position: { x: 0, y: -200 } },
      { id: 'fetch', brick: 'http-fetch', version: 7, config: { url: 'https://api.example.com/a' }, position: { x: 0, y: 0 } },
      { id: 'test', brick: 'condition', version: 3, config: { right: '50' }, position: { x: 900, y: 0 } },
    ],
    wires: [{ from: { node: 'start', port: 'run' }, to: { node: 'fetch', port: 'run' } }],
    meta: {},
  })
  const store = makeStore(bricks, graph, { compiler: () => compileGraph })
  const added = () => store.getState().history.present.nodes.filter(({ id }) => !graph.nodes.some((old) => old.id === id))
  return {
    store,
    graph,
    added,
    take: (location, drop = undefined) => makeValue(store, { node: 'fetch', ports: { json: 'body', text: 'text' }, text, location }, drop),
    async read(response = text) {
      const [{ brick, version, config }] = added()
      const reader = findBrick(store.getState().catalogue, brick, version)
      return (await runBrick(reader, { config, inputs: { json: parseLossless(response) } })).outputs.value
    },
  }
}

it('makes one named and selected value, which one undo takes back', () => {
  const { store, graph, added, take } = open(WEATHER)
  take(['current', 'rainfall_mm'])
  expect(added()).toMatchObject([{ brick: 'json-select', name: 'rainfall_mm' }])
  expect([...store.getState().selection]).toEqual([added()[0].id])
  store.getState().undo()
  expect(store.getState().history.present).toBe(graph)
})

it('guesses no range and no max age, but refuses another shape', async () => {
  const { take, read } = open(WEATHER)
  take(['current', 'rainfall_mm'])
  expect(await read('{"updated_at":"2020-01-01T00:00:00.000Z","current":{"rainfall_mm":900}}')).toBe('900')
  await expect(read(WEATHER.replace('12.4', '"heavy"'))).rejects.toMatchObject({ code: 'source_changed' })
})

it('makes a second value of another field, and selects the first one again', () => {
  const { store, added, take } = open(WEATHER)
  for (const name of ['rainfall_mm', 'temperature_c', 'rainfall_mm']) take(['current', name])
  expect(added().map(({ name }) => name)).toEqual(['rainfall_mm', 'temperature_c'])
  expect([...store.getState().selection]).toEqual([added()[0].id])
})

it.each([
  ['price', '"3482.10"', 'decimal', '3482.1'],
  ['supply', '123456789012345678901234567890', 'decimal', '123456789012345678901234567890'],
  ['order_id', '"9007199254740993"', 'decimal', '9007199254740993'],
  ['zip', '"01234"', 'text', '01234'],
  ['aircraft', '"A320"', 'text', 'A320'],
  ['state', '"landed"', 'text', 'landed'],
  ['delayed', 'false', 'bool', false],
  ['owner', `"${ADDRESS}"`, 'address(evm)', ADDRESS],
  ['tx', `"${HASH}"`, 'bytes(32)', HASH],
  ['result', '"0x10"', 'decimal', '16'],
  ['arrival', '"2026-03-01T12:00:00+01:00"', 'time', Date.parse('2026-03-01T11:00:00Z')],
  ['closeTime', '1772366400', 'time', 1_772_366_400_000],
  ['timestamp_ms', '1772366400000', 'time', 1_772_366_400_000],
  ['volume', '1772366400', 'decimal', '1772366400'],
  ['all_time_volume', '1772366400', 'decimal', '1772366400'],
  ['total_created', '1772366400', 'decimal', '1772366400'],
  ['uptime', '1772366400', 'decimal', '1772366400'],
])('reads %s: %s as %s', async (name, json, type, value) => {
  const { store, added, take, read } = open(`{"${name}":${json}}`)
  take([name])
  expect([store.getState().compiled.views[added()[0].id].outputs.value, await read()]).toEqual([type, value])
})

it.each([
  ['{"status":"ok","flight":{"status":"late","inbound":{"status":"landed"}}}', ['flight', 'status'], 'flight.status'],
  ['{"status":"ok","flight":{"status":"late"}}', ['status'], 'status'],
  ['{"invoice":{"total":{"value":"820.00"}}}', ['invoice', 'total', 'value'], 'total.value'],
  ['{"a":{"team":{"id":1}},"b":{"team":{"id":2}}}', ['b', 'team', 'id'], 'b.team.id'],
])('names a field of %s by as much of its path as is needed', (text, location, name) => {
  const { added, take } = open(text)
  take(location)
  expect(added()[0].name).toBe(name)
})

it('finds a row by its label, and names the value after it', async () => {
  const { added, take, read } = open('[{"symbol":"BTC","price":60000},{"symbol":"ETH","price":3000}]')
  take([1, 'price'])
  expect(added()[0].name).toBe('ETH price')
  expect(await read('[{"symbol":"ETH","price":3100},{"symbol":"BTC","price":1}]')).toBe('3100')
})

it.each([
  ['an ambiguous number', '{"total":"1,234"}', ['total']],
  ['a row without a label', '[{"price":1},{"price":2},{"price":3}]', [0, 'price']],
  ['an older row of a series', '[{"date":"2026-01-01","v":1},{"date":"2026-01-02","v":2},{"date":"2026-01-03","v":3}]', [1, 'v']],
  ['an empty field', '{"score":null}', ['score']],
])('asks about %s, and adds nothing yet', (_, text, location) => {
  const { store, added, take } = open(text)
  take(location)
  expect([store.getState().overlay?.kind, added()]).toEqual(['field', []])
})

it.each([
  ['csv', 'Station,Rain\nOslo,3.5\nRome,0.2\n', [1, 'Rain']],
  ['xml', '<weather><rain>3.5</rain></weather>', ['weather', 'rain']],
])('reads %s from the text of the response', (brick, text, location) => {
  const { store, added, take } = open(text)
  take(location)
  take(location)
  const { nodes, wires } = store.getState().history.present
  expect(added()).toMatchObject([{ brick }])
  expect(nodes[1].config.expect).toBe('text')
  expect(wires).toContainEqual({ from: { node: 'fetch', port: 'text' }, to: { node: brick, port: 'value' } })
})

it('wires the value to the brick on which it is dropped, in the same undo step', () => {
  const { store, graph, added, take } = open(WEATHER)
  take(['current', 'rainfall_mm'], { at: { x: 920, y: 20 }, brick: 'test' })
  expect(store.getState().history.present.wires).toContainEqual({
    from: { node: added()[0].id, port: 'value' },
    to: { node: 'test', port: 'left' },
  })
  store.getState().undo()
  expect(store.getState().history.present).toBe(graph)
})
