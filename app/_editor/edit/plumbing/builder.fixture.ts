import { bricks } from '@/bricks'
import { compile, type Graph, type GraphNode, newestBrick, type PortRef } from '@/engine/core'
import { addWired, drawWire } from '../../conditions/draw-wire'
import { type Choice, setFrequency } from '../../frequency/set-frequency'
import { createEditorStore, type EditorStore } from '../../state/store'
import { duplicateNodes } from '../clipboard'
import { setNamed } from '../config'
import { joinFlow } from '../join-flow'
import { freePosition } from '../layout/place-next'
import { addNode, removeNodes } from '../nodes'

function portAt(text: string): PortRef {
  const [node = '', port = ''] = text.split('.')
  return { node, port }
}

/** Drives an editor’s store as the palette, the canvas and the inspector do. */
export function builderOf(graph?: Graph, store: EditorStore = createEditorStore(bricks, graph)) {
  const state = store.getState
  const present = () => state().history.present
  function added(id: string, config: GraphNode['config']) {
    const brick = newestBrick(state().catalogue, id)
    if (!brick) throw new Error(`There is no brick ${id}.`)
    return addNode(present(), brick, freePosition(present(), 'right'), config)
  }
  const builder = {
    state,
    graph: present,
    /** Adds a brick from the palette. */
    add(brick: string, config: GraphNode['config'] = {}) {
      const { graph, id } = added(brick, config)
      const { compiled, catalogue, selection } = state()
      addWired(store, { ...joinFlow({ graph, views: compiled.views, catalogue }, id, [...selection][0]), selection: [id] })
      return builder
    },
    /** Drops a brick on a free place. */
    drop(brick: string, config: GraphNode['config'] = {}) {
      state().add(added(brick, config))
      return builder
    },
    select(...ids: string[]) {
      state().select(ids)
      return builder
    },
    wire(from: string, to: string) {
      drawWire(store, { from: portAt(from), to: portAt(to) })
      return builder
    },
    remove(id: string) {
      state().commit(removeNodes(present(), new Set([id])))
      return builder
    },
    duplicate(...ids: string[]) {
      state().add(duplicateNodes(present(), new Set(ids)))
      return builder
    },
    /** Answers how often a call or message happens. */
    answer(id: string, choice: Choice, key?: PortRef) {
      const answered = setFrequency(present(), state().catalogue, id, choice, key)
      if (!answered) throw new Error(`${id} cannot be set to ${choice}.`)
      state().add({ graph: answered })
      return builder
    },
    /** Types into a field without leaving it. */
    type(id: string, setting: string, value: string) {
      state().configure(setNamed(present(), id, setting, value), `config:${id}:${setting}`)
      return builder
    },
    set(id: string, setting: string, value: string) {
      builder.type(id, setting, value)
      state().finishSettings()
      state().endUndoStep()
      return builder
    },
    wires: () => present().wires.map(({ from, to }) => `${from.node}.${from.port} > ${to.node}.${to.port}`),
    sourceOf: (input: string) => builder.wires().flatMap((wire) => (wire.endsWith(` > ${input}`) ? wire.split(' ', 1) : []))[0],
    /** The bricks of a kind, as `id:brick`. */
    ofKind: (kind: string) =>
      present().nodes.flatMap(({ id, brick }) => (newestBrick(state().catalogue, brick)?.kind === kind ? `${id}:${brick}` : [])),
    errors: () => compile(present(), state().catalogue).diagnostics.flatMap(({ severity, code }) => (severity === 'error' ? code : [])),
  }
  return builder
}

export const PRICE = { pair: 'ETH/USD', demo: true }
export const SET_PRICE = { signature: 'setPrice(uint256 price)' }
export const PAYOUT = { signature: 'payout()' }
export const MESSAGE = { url: 'https://alerts.example.com/hook' }

export const withPrice = () => builderOf().add('price-oracle', PRICE)
export const withCondition = () => withPrice().add('condition', { right: '3000' })
export const withField = () => builderOf().add('http-fetch', { url: 'https://api.example.com/' }).add('json-select', { path: '$.a' })
