import { describe, expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, emptyGraph, type Graph, type GraphNode, newestBrick } from '@/engine/core'
import { addNode, connect } from '../edit/nodes'
import { compileGraph } from './compiled'
import { shownProblems } from './shown-problems'

const catalogue = catalogueOf(bricks)

/** Adds bricks as the editor does, and draws wires that are written as `node.port>node.port`. */
function build(nodes: Record<string, GraphNode['config']>, wires: readonly string[] = []): Graph {
  let graph = emptyGraph()
  for (const [id, config] of Object.entries(nodes)) {
    const brick = newestBrick(catalogue, id)
    if (!brick) throw new Error(`There is no brick ${id}.`)
    graph = addNode(graph, brick, { x: 0, y: 0 }, config).graph
  }
  for (const wire of wires) {
    const [from = '', output = '', to = '', input = ''] = wire.split(/[.>]/)
    graph = connect(graph, { node: from, port: output }, { node: to, port: input }).graph
  }
  return graph
}

const listed = (graph: Graph) => compileGraph(graph, catalogue).problems.map(({ kind, node = '', message }) => [kind, node, message])

const PRICE = { manual: {}, 'price-oracle': { demo: true }, median: {} }
const PRICE_WIRES = ['manual.run>price-oracle.run', 'price-oracle.price>median.value']

describe('a brick that was just added', () => {
  it.each(bricks.map(({ id }) => id))('%s is not wrong, and is described without the names in its file', (id) => {
    const { problems } = compileGraph(build({ [id]: {} }), catalogue)
    expect(problems.filter(({ kind }) => kind === 'wrong')).toEqual([])
    expect(problems.filter(({ message }) => /undefined|the setting “/.test(message))).toEqual([])
  })

  it.each([
    ['http-fetch', 'Enter the URL.'],
    ['json-select', 'Enter the path.'],
    ['contract-write', 'Enter the function.'],
    ['chain-event', 'Enter the event.'],
    ['constant', 'Enter the value.'],
    ['hysteresis', 'Enter a value for “On at”.'],
  ])('%s starts without its example', (id, message) => {
    expect(listed(build({ [id]: {} }))).toContainEqual(['unfinished', id, message])
  })

  it('has its fixed ports, but not those of an example', () => {
    const { views } = compileGraph(build({ 'contract-write': {}, 'chain-event': {}, 'http-fetch': {} }), catalogue)
    expect(Object.keys(views['contract-write']?.inputs ?? {})).toEqual(['run'])
    expect(Object.keys(views['chain-event']?.outputs ?? {})).toEqual(['run', 'transaction', 'block', 'time', 'hash'])
    expect(views['http-fetch']?.outputs).toHaveProperty('body')
  })
})

describe('the list of problems', () => {
  it('follows the flow, and names each cause once', () => {
    const graph = build({ 'contract-write': {}, condition: {}, ...PRICE }, [
      ...PRICE_WIRES,
      'median.value>condition.left',
      'condition.true>contract-write.run',
    ])
    expect(listed(graph)).toEqual([
      ['unfinished', 'condition', 'Enter the value to compare with.'],
      ['unfinished', 'contract-write', 'Enter the function.'],
    ])
    expect(compileGraph(graph, catalogue).result.ok).toBe(false)
  })

  it('does not also ask for the trigger at a brick whose input is not connected', () => {
    expect(listed(build({ manual: {}, 'feed-write': {} }))).toEqual([['unfinished', 'feed-write', 'Connect “Value”.']])
  })

  it('leaves the compiler’s demand for an agreement visible behind a missing setting', () => {
    const graph = build({ manual: {}, 'price-oracle': {}, condition: {}, 'contract-write': {} }, [
      'manual.run>price-oracle.run',
      'price-oracle.price>condition.left',
      'condition.true>contract-write.run',
    ])
    expect(compileGraph(graph, catalogue).result.diagnostics.map(({ code }) => code)).toContain('settle_unagreed')
  })

  it('asks once for the decimals of a price that goes to an integer', () => {
    const graph = build({ ...PRICE, 'contract-write': { signature: 'set(uint256 price)' } }, [
      ...PRICE_WIRES,
      'median.value>contract-write.price',
    ])
    expect(compileGraph(graph, catalogue).problems).toMatchObject([{ kind: 'unfinished', path: 'decimalsOf.price' }])
  })

  it('calls an invalid entry wrong, but not while it is being typed', () => {
    const withUrl = (config: GraphNode['config']) =>
      compileGraph(build({ manual: {}, 'http-fetch': config }, ['manual.run>http-fetch.run']), catalogue)
    const compiled = withUrl({ url: 'htt' })
    const kindAfter = (beforeTyping: typeof compiled.problems | undefined) => shownProblems({ compiled, beforeTyping })[0]?.kind
    expect(kindAfter(undefined)).toBe('wrong')
    expect(kindAfter(withUrl({}).problems)).toBe('unfinished')
    expect(kindAfter(withUrl({ url: 'ht' }).problems)).toBe('wrong')
  })
})

describe('a Condition', () => {
  const atCondition = (config: GraphNode['config'], wires: readonly string[] = []) =>
    compileGraph(
      build({ constant: { type: 'text', value: 'a' }, condition: { operator: 'eq', ...config } }, [
        'constant.value>condition.left',
        ...wires,
      ]),
      catalogue,
    ).problems.filter(({ node }) => node === 'condition')

  it('compares with the empty text only when the user chooses that', () => {
    expect(atCondition({})).toMatchObject([{ kind: 'unfinished', fix: { path: 'right', value: '' } }])
    expect(atCondition({ right: '' })).toEqual([])
  })

  it('needs no entry if the other side is wired', () => {
    expect(atCondition({}, ['constant.value>condition.right'])).toEqual([])
  })
})
