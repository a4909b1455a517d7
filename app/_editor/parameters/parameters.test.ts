import { describe, expect, it } from 'vitest'
import { bricks } from '@/bricks'
import {
  catalogueOf,
  compile,
  emptyGraph,
  findBrick,
  type Graph,
  type GraphNode,
  type Json,
  newestBrick,
  type Parameter,
  parseGraph,
} from '@/engine/core'
import { formFields } from '../inspector/schema-fields'
import { createEditorStore } from '../state/store'
import { detachWithin } from './bindings'
import { countPart, editBoundText, replacePart, templateAt } from './bound-text'
import { commitSetting } from './commit-setting'
import { bindSetting, findCompatibleParameters, refuseName, updateParameter } from './promote'
import { proposeParameter, proposeTargetParameter } from './propose-parameter'

const catalogue = catalogueOf(bricks)
const node = (id: string, brick: string, config: GraphNode['config'] = {}): GraphNode => ({
  id,
  brick,
  version: newestBrick(catalogue, brick)?.version ?? 1,
  config,
  position: { x: 0, y: 0 },
})
const graphOf = (...nodes: GraphNode[]): Graph => ({ ...emptyGraph(), nodes })
const configOf = (graph: Graph, id: string) => graph.nodes.find((one) => one.id === id)?.config
const mismatches = (graph: Graph) => compile(graph, catalogue).diagnostics.filter(({ code }) => code === 'parameter_mismatch')

function propose(graph: Graph, id: string, field: string): Parameter {
  const found = graph.nodes.find((one) => one.id === id)
  const brick = found && findBrick(catalogue, found.brick, found.version)
  if (!found || !brick) throw new Error(`The graph has no brick ${id}.`)
  return proposeParameter(graph, found, brick, field)
}

describe('a proposed parameter', () => {
  it('is valid for every setting of every brick, and leaves the settings as the brick reads them', () => {
    for (const brick of bricks)
      for (const { name } of formFields(brick)) {
        const one = { ...node('a', brick.id), version: brick.version }
        const before = graphOf(one)
        const after = bindSetting(before, proposeParameter(before, one, brick, name), { node: 'a', path: [name] })
        expect(parseGraph(after).ok, `${brick.id}.${name}`).toBe(true)
        expect(brick.config.safeParse(configOf(after, 'a')).data, `${brick.id}.${name}`).toEqual(brick.config.safeParse({}).data)
      }
  })
  it('has the field’s label and type, the current value and a free name', () => {
    const graph = graphOf(node('a', 'http-fetch', { timeoutMs: 8000 }), node('b', 'http-fetch'))
    const first = propose(graph, 'a', 'timeoutMs')
    expect(first).toMatchObject({ name: 'timeout', label: 'Timeout', type: 'number', default: 8000 })
    const bound = bindSetting(graph, first, { node: 'a', path: ['timeoutMs'] })
    expect(propose(bound, 'b', 'timeoutMs')).toMatchObject({ name: 'timeout2', default: 5000 })
  })
})

describe('a shared parameter', () => {
  const plain = graphOf(node('a', 'http-fetch', { timeoutMs: 8000 }), node('b', 'http-fetch'))
  const [a, b] = [
    { node: 'a', path: ['timeoutMs'] },
    { node: 'b', path: ['timeoutMs'] },
  ]
  const timeout = propose(plain, 'a', 'timeoutMs')
  const single = bindSetting(plain, timeout, a)
  const shared = bindSetting(single, timeout, b)

  it('is offered only to settings that it fits', () => {
    const names = (field: string) => findCompatibleParameters(single, catalogue, propose(single, 'b', field), false).map(({ name }) => name)
    expect(names('timeoutMs')).toEqual(['timeout'])
    expect(names('url')).toEqual([])
  })
  it('follows typing, clearing and resetting in any of its settings, as one undo step', () => {
    const store = createEditorStore(bricks, shared, { now: () => 0 })
    const change = (value: Json | undefined) => {
      commitSetting(store, { ...b, value, standard: 5000 }, 'typing')
      const { present } = store.getState().history
      return [configOf(present, 'a')?.timeoutMs, present.meta.parameters?.[0]?.default]
    }
    expect(configOf(shared, 'b')).toEqual({ timeoutMs: 8000 })
    expect(change('')).toEqual(['', ''])
    expect(change(3000)).toEqual([3000, 3000])
    expect(change(undefined)).toEqual([5000, 5000])
    store.getState().undo()
    expect(store.getState().history.present).toBe(shared)
  })
  it('leaves a detached setting its value, and the graph its first format once no setting is left', () => {
    const detached = detachWithin(detachWithin(shared, b), a)
    expect(detached.meta.parameters).toBeUndefined()
    expect(configOf(detached, 'b')).toEqual({ timeoutMs: 8000 })
  })
  it('empties its settings when its default is removed', () => {
    const { default: _default, ...unset } = { ...timeout, settings: [a, b] }
    const next = updateParameter(shared, timeout, unset)
    expect([configOf(next, 'a'), configOf(next, 'b'), mismatches(next)]).toEqual([{}, {}, []])
  })
})

describe('parameters in a text', () => {
  const url = 'https://example.com/price?ids=bitcoin&vs=usd'
  const setting = { node: 'a', path: ['url'] }
  function promote(graph: Graph, name: string, part: string): Graph {
    const binding = { ...setting, text: replacePart(templateAt(graph, setting) ?? url, part, name, 'all') }
    return bindSetting(graph, { name, label: name, type: 'text', default: part, settings: [binding] }, binding)
  }
  const graph = promote(promote(graphOf(node('a', 'http-fetch', { url })), 'coin', 'bitcoin'), 'currency', 'usd')
  function type(text: string) {
    const next = editBoundText(graph, setting, text)
    if (next) expect([configOf(next, 'a')?.url, mismatches(next)]).toEqual([text, []])
    return next && [templateAt(next, setting), ...(next.meta.parameters ?? []).map((one) => one.default)]
  }
  const template = 'https://example.com/price?ids={{coin}}&vs={{currency}}'

  it('share one template, and leave the text as it was', () => {
    expect(graph.meta.parameters?.map(({ settings }) => settings)).toEqual([
      [{ ...setting, text: template }],
      [{ ...setting, text: template }],
    ])
    expect(configOf(graph, 'a')).toEqual({ url })
  })
  it('take what is typed into their values', () => {
    expect(type(url.replace('bitcoin', 'ether'))).toEqual([template, 'ether', 'usd'])
    expect(type(url.replace('bitcoin', ''))).toEqual([template, '', 'usd'])
    expect(type(`${url}t`)).toEqual([template, 'bitcoin', 'usdt'])
  })
  it('stay when the text around them is edited', () => {
    expect(type(url.replace('price', 'quote'))).toEqual([template.replace('price', 'quote'), 'bitcoin', 'usd'])
    expect(type(`${url}&`)).toEqual([`${template}&`, 'bitcoin', 'usd'])
    expect(type('https://example.org/')).toBeUndefined()
  })
  it('replace the chosen occurrence, and nothing in a placeholder or a secret’s name', () => {
    const text = 'a {{a}} {secret:a} a'
    expect(countPart(text, 'a')).toBe(2)
    expect(replacePart(text, 'a', 'x', 1)).toBe('a {{a}} {secret:a} {{x}}')
  })
  it('cannot take a name that the text uses for a port', () => {
    expect(refuseName(graph, 'value', 'Price: {{value}}')).toContain('{{value}}')
    expect(refuseName(graph, 'pair', 'Price: {{value}}')).toBeUndefined()
  })
})

it('returns a brick to the default chain when its target parameter is cleared', () => {
  const feed = node('feed', 'feed-write')
  const unset = proposeTargetParameter(graphOf(feed), feed)
  const chosen = { ...unset, default: 'eip155:1' }
  const graph = bindSetting(graphOf(feed), chosen, { node: 'feed', path: ['$target'] })
  expect(graph.meta.targets).toEqual({ feed: [{ chain: 'eip155:1', contract: 'feed' }] })
  expect(updateParameter(graph, chosen, unset).meta.targets).toEqual({})
})
