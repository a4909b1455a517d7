import { expect, test } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, type GraphNode, newestBrick } from '@/engine/core'
import { brickLayoutOf } from './brick-layout'

const catalogue = catalogueOf(bricks)
const url = 'https://example.com/weather'

function layoutOf(id: string, node: Partial<GraphNode> = {}, inputs: string[] = []) {
  const brick = newestBrick(catalogue, id)
  const placed = { id, brick: id, version: brick?.version ?? 1, config: {}, position: { x: 0, y: 0 }, ...node }
  return brickLayoutOf(placed, brick, undefined, { inputs, outputs: [] }, false)
}
const rowLabels = (id: string, config: GraphNode['config']) => layoutOf(id, { config }).rows.map(({ label }) => label)

test('a named brick shows its name, and its title under it', () => {
  expect(layoutOf('http-fetch', { name: 'Weather', config: { url } })).toMatchObject({
    title: 'Weather',
    subtitle: 'HTTP fetch · example.com',
  })
})

test('a default that says nothing has no row, also if it is written out', () => {
  expect(rowLabels('http-fetch', { url })).toEqual(['GET'])
  expect(rowLabels('http-fetch', { url, retries: 1 })).toEqual(['GET'])
  expect(rowLabels('http-fetch', { url, retries: 2 })).toEqual(['GET', 'Retries'])
})

test('no row repeats the subtitle', () => {
  expect(layoutOf('hash').subtitle).toBe('keccak-256')
  expect(rowLabels('hash', {})).toEqual(['Input type'])
})

test('a list that is too long counts what it leaves out', () => {
  const { subtitle, rows } = layoutOf('price-oracle', { config: { pair: 'ETH/USD' } })
  expect([subtitle, rows.length, rows.at(-1)?.label]).toEqual(['6 markets', 5, 'and 2 more'])
})

test('ports have the labels of the inspector', () => {
  const labels = layoutOf('condition', { config: { right: '50' } }).ports.map(({ id, title }) => `${id}: ${title}`)
  expect(labels).toEqual(['run: Run', 'left: Value', 'right: Compared with', 'true: True', 'false: False'])
})

test('many optional inputs are idle until they are wired, and stay on the card’s edge', () => {
  const { ports, height } = layoutOf('http-fetch', { config: { url } }, ['query'])
  const inputs = ports.filter(({ side }) => side === 'left')
  expect(inputs.map(({ id, isIdle }) => (isIdle ? `(${id})` : id))).toEqual(['query', '(path)', '(headers)', '(body)'])
  expect(Math.max(...inputs.map(({ y }) => y))).toBeLessThan(height)
})
