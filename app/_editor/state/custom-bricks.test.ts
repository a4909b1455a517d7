import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { compile, emptyGraph, findBrick, GRAPH_FORMAT, type Graph, withParameters, withReusables } from '@/engine/core'
import { pack, templateFile, templateForm } from '@/engine/workflow/graph/custom/custom.fixture'
import { BrickLayoutCache } from '../canvas/nodes/brick-layout-cache'
import { brickMetadataOf, placeholderBrick } from '../catalogue/brick-metadata'
import { loadMissingBricks } from '../catalogue/load-bricks'
import { duplicateNodes, pasteGraph } from '../edit/clipboard'
import { setConfig } from '../edit/config'
import { removeNodes } from '../edit/nodes'
import { startHistory } from './history'
import { createEditorStore, type EditorStore } from './store'

const { graph: source, definition } = pack(templateForm('eth-usd-demo'), ['oracle', 'agree'], 'Source')
const present = (store: EditorStore) => store.getState().history.present
const titleIn = (store: EditorStore) => findBrick(store.getState().catalogue, 'custom:source', 1)?.title

it('draws an instance with its name, values, ports and zone', () => {
  const { catalogue, compiled } = createEditorStore(bricks, source).getState()
  expect(new BrickLayoutCache(catalogue).brickLayoutsOf(source, compiled, false).get('source')).toMatchObject({
    title: 'Source',
    subtitle: 'ETH/USD',
    icon: 'box',
    isCustom: true,
    zone: 'agreed',
    ports: [
      { id: 'run', type: 'signal' },
      { id: 'value', type: expect.stringContaining('price') },
    ],
  })
})

it('drops a definition with its last instance, and undo restores both', () => {
  const store = createEditorStore(bricks, pack(templateFile('eth-usd-demo'), ['oracle'], 'Source').graph)
  store.getState().commit((graph) => removeNodes(graph, new Set(['source'])))
  expect([present(store).format, titleIn(store)]).toEqual([GRAPH_FORMAT, undefined])
  store.getState().undo()
  expect([titleIn(store), store.getState().compiled.result.ok]).toEqual(['Source', true])
  store.getState().redo()
  expect(titleIn(store)).toBeUndefined()
})

it('follows a remote change of a definition alone', () => {
  const store = createEditorStore(bricks, source)
  const nodes = definition.nodes.map((node) => (node.id === 'agree' ? { ...node, config: { maxDispersion: 'much' } } : node))
  store.getState().follow(startHistory(withReusables(source, { definitions: [{ ...definition, name: 'Renamed', nodes }] })))
  expect([titleIn(store), store.getState().compiled.worst.get('source')]).toEqual(['Renamed', 'error'])
})

it('loads the bricks inside a pasted instance before it compiles', async () => {
  const store = createEditorStore(bricks.map((brick) => placeholderBrick(brickMetadataOf(brick))))
  store.getState().add((graph) => pasteGraph(graph, source))
  expect(store.getState().compiled.views.source).toBeUndefined()
  await loadMissingBricks(store)
  expect(store.getState().compiled.result.ok).toBe(true)
})

it('gives an edited setting’s value to its parameter', () => {
  const store = createEditorStore(bricks, source)
  store.getState().commit((graph) => setConfig(graph, 'source', ['pair'], 'BTC/USD'))
  expect(present(store).meta.parameters?.[0]).toMatchObject({ name: 'pair', default: 'BTC/USD' })
})

it('selects the instance for the id of a brick inside it', () => {
  const store = createEditorStore(bricks, source)
  store.getState().select(['oracle'])
  expect([...store.getState().selection]).toEqual(['source'])
})

const ids = Array.from({ length: 40 }, (_, at) => `n${at}`)
const many: Graph = {
  ...emptyGraph(),
  nodes: ids.map((id) => ({ id, brick: 'constant', version: 2, config: {}, position: { x: 0, y: 0 } })),
}
const filling = (name: string, nodes: string[]) =>
  ({ name, label: name, type: 'text', default: '1', settings: nodes.map((node) => ({ node, path: ['value'] })) }) as const

it('refuses a value that makes the workflow too large once it is shared', () => {
  const graph = withParameters(many, [filling('value', ids)])
  const store = createEditorStore(bricks, graph)
  store.getState().commit((now) => setConfig(now, 'n0', ['value'], 'x'.repeat(30_000)))
  expect(present(store)).toBe(graph)
})

it('refuses a copy with more parameters than a workflow can have', () => {
  const graph = withParameters(
    many,
    ids.map((id) => filling(id, [id])),
  )
  const store = createEditorStore(bricks, graph)
  store.getState().add((now) => duplicateNodes(now, new Set(['n0'])))
  expect(present(store)).toBe(graph)
})

it.each([['trigger'], ['agree'], ['feed']])('reports a refused expansion of an instance that contains %s', (id) => {
  const { graph, definition: own } = pack(templateFile('eth-usd-demo'), [id])
  const { catalogue, compiled, history } = createEditorStore(bricks, withReusables(graph, { definitions: [own, own] })).getState()
  expect(compiled.result.diagnostics.map(({ code }) => code)).toEqual(['bad_definition'])
  expect(compile(history.present, catalogue, { deploying: true }).ok).toBe(false)
})
