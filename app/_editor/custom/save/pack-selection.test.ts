import { readFileSync } from 'node:fs'
import { describe, expect, it, vi } from 'vitest'
import { bricks } from '@/bricks'
import {
  brickOfFile,
  compile,
  decodeShare,
  emptyGraph,
  encodeShare,
  type Graph,
  graphSchema,
  proposePorts,
  putParameter,
} from '@/engine/core'
import { addNode } from '../../edit/nodes'
import { createEditorStore } from '../../state/store'
import { addCustomBrick } from '../library/add-custom-brick'
import { asBrickFile } from '../library/as-brick-file'
import { builtIns } from '../library/built-ins'
import { fileOf, nodeOf } from '../library/custom-brick.fixture'
import { packSelection, promotableSettings } from './pack-selection'

const demo = graphSchema.parse(JSON.parse(readFileSync('public/templates/eth-usd-demo.json', 'utf8')))
const ids = new Set(['oracle', 'agree', 'deviation'])
const header = { id: 'custom:price-abc123', version: 1, name: 'Price', icon: 'box', help: '' }

function pack(graph: Graph, isChosen: (key: string) => boolean) {
  const ports = proposePorts(graph, ids, compile(graph, builtIns).nodes)
  const promoted = promotableSettings(graph, ids, builtIns).filter(({ key }) => isChosen(key))
  const packed = packSelection(graph, ids, { ...header, ...ports }, promoted)
  if (!packed.ok) throw new Error(JSON.stringify(packed.refusals))
  return packed
}

describe('packSelection', () => {
  it('keeps the plan and adds no parameter to the workflow, with every setting promoted', () => {
    const { graph, file } = pack(demo, () => true)
    expect(compile(graph, builtIns).compiled).toEqual(compile(demo, builtIns).compiled)
    expect(graph.meta.parameters).toBeUndefined()
    expect(brickOfFile(file)?.parameters.map(({ name }) => name)).toContain('pair')
  })

  it('keeps the workflow’s own parameters through the store, in one undo step', () => {
    const settings = [{ node: 'oracle', path: ['pair'] }]
    const before = putParameter(demo, { name: 'pair', label: 'Pair', type: 'text', default: 'ETH/USD', settings })
    expect(promotableSettings(before, ids, builtIns).map(({ key }) => key)).not.toContain('oracle/pair')
    const store = createEditorStore(bricks, before)
    store.getState().commit(pack(before, (key) => key === 'deviation/percent'))
    expect(store.getState().history.present.meta.parameters).toMatchObject([
      { name: 'pair', settings: [{ node: 'price', path: ['pair'] }] },
    ])
    expect(store.getState().compiled.result.ok).toBe(true)
    store.getState().undo()
    expect(store.getState().history.present).toBe(before)
  })

  it('reports a wire that no port covers', () => {
    expect(packSelection(demo, ids, { ...header, inputs: [], outputs: [] }, [])).toMatchObject({ refusals: [{ code: 'bad_definition' }] })
  })
})

describe('a saved brick', () => {
  const { file } = pack(demo, (key) => key === 'oracle/pair')

  function editorWithTrigger() {
    vi.stubGlobal('requestAnimationFrame', () => 0)
    const store = createEditorStore(bricks, addNode(emptyGraph(), { id: 'manual', version: 1 }, { x: 0, y: 0 }).graph)
    store.getState().select(['manual'])
    return store
  }

  it('is still a brick file after a share link, unless the instance has values of its own', () => {
    const shared = decodeShare(encodeShare(file) ?? '')
    expect(shared.ok && asBrickFile(shared.graph)).toEqual(file)
    expect(asBrickFile({ ...file, nodes: file.nodes.map((node) => ({ ...node, config: { pair: 'BTC/USD' } })) })).toBeUndefined()
  })

  it('is added after the selected brick and wired to it, any number of times', () => {
    const store = editorWithTrigger()
    addCustomBrick(store, file)
    store.getState().select(['manual'])
    addCustomBrick(store, file)
    const { history, compiled } = store.getState()
    expect(history.present.wires.map(({ to }) => `${to.node}.${to.port}`)).toEqual(['price.run', 'price_2.run'])
    expect(history.present.meta.definitions).toHaveLength(1)
    expect(compiled.result.ok).toBe(true)
  })

  it('is added without wires if it has no port for them, or a port of an unknown type', () => {
    const store = editorWithTrigger()
    const inputs = [{ name: 'value', label: 'Value', type: 'no such type', to: [{ node: 'agree', port: 'value' }] }]
    addCustomBrick(store, fileOf({ nodes: [nodeOf('agree', 'median')], inputs }))
    expect(store.getState().history.present).toMatchObject({ nodes: [{ id: 'manual' }, { id: 'test' }], wires: [] })
  })
})
