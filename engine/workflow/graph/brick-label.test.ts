import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import example from '../../../bricks/median/example.json'
import { makeBundle } from '../bundle/make-bundle'
import { catalogueOf } from '../compile/catalogue'
import { compile } from '../compile/compile'
import { brickLabel, toBrickName } from './brick-label'
import { packBrick, proposePorts } from './custom/pack'
import { unpackBrick } from './custom/unpack'
import { type Graph, graphSchema } from './graph'
import { parseGraph } from './parse-graph'
import { decodeShare, encodeShare } from './share'

const catalogue = catalogueOf(bricks)
const plain = graphSchema.parse(example)
const withName = (name: string): Graph => ({
  ...plain,
  format: 'phat.graph/4',
  nodes: plain.nodes.map((node) => (node.brick === 'median' ? { ...node, name } : node)),
})
const named = withName('Rainfall')

function bundleIdOf(graph: Graph): string {
  const { compiled } = compile(graph, catalogue)
  if (!compiled) throw new Error('The graph does not compile.')
  return makeBundle(compiled).id
}

test('a brick is called by its name, or else by its title', () => {
  expect(brickLabel({ brick: 'median', name: 'Rainfall' }, { title: 'Median' })).toBe('Rainfall')
  expect(brickLabel({ brick: 'median' }, { title: 'Median' })).toBe('Median')
  expect(brickLabel({ brick: 'gone' }, undefined)).toBe('gone')
})

test('a name does not change the bundle id', () => {
  expect(bundleIdOf(named)).toBe(bundleIdOf(plain))
})

test('a share link keeps names', () => {
  const link = encodeShare(named) ?? ''
  expect(link.slice(0, 3)).toBe('v4.')
  expect(decodeShare(link)).toEqual({ ok: true, graph: named })
})

test('a custom brick keeps the names of the bricks inside it', () => {
  const ids = new Set(named.nodes.flatMap(({ id, name }) => (name ? id : [])))
  const header = { id: 'custom:agreed', version: 1, name: 'Agreed', icon: '', help: '' }
  const packed = packBrick(named, ids, { ...header, ...proposePorts(named, ids, compile(named, catalogue).nodes) })
  if (!packed.ok) throw new Error(packed.diagnostics[0]?.message)
  const unpacked = unpackBrick(packed.graph, packed.node)
  expect(unpacked.ok && unpacked.graph.nodes.flatMap(({ name }) => name ?? [])).toEqual(['Rainfall'])
})

test.each(['', '  ', 'two\nlines', 'a\u2028b', 'a\u202eb', 'a\0', 'x'.repeat(61)])('a file with the name %j is refused', (name) => {
  expect(parseGraph(withName(name))).toMatchObject({ ok: false, diagnostics: [{ code: 'bad_graph' }] })
})

test('entered text becomes one line of at most 60 characters', () => {
  expect(toBrickName('  Rain\r\nin \u202e Oslo ')).toBe('Rain in Oslo')
  expect(toBrickName(`${'x'.repeat(59)}🌧`)).toBe('x'.repeat(59))
  expect(toBrickName(' \n')).toBeUndefined()
})
