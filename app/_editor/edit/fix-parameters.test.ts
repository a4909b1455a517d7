import { describe, expect, it } from 'vitest'
import { compile, emptyGraph, expandGraph, type Fix, type Graph, type Parameter, syncParameters, withParameters } from '@/engine/core'
import { catalogue } from '@/engine/workflow/graph/custom/custom.fixture'
import { applyFix } from './apply-fix'
import { keepSecret } from './keep-secret'

const KEY = 'hunter2/hunter2'
const fetch = (id: string) => ({ id, brick: 'http-fetch', version: 7, config: { url: 'https://example.com/' }, position: { x: 0, y: 0 } })
const graphOf = (...parameters: Parameter[]): Graph => withParameters({ ...emptyGraph(), nodes: [fetch('a'), fetch('b')] }, parameters)
const parameter = (name: string, value: Parameter['default'], ...settings: Parameter['settings']): Parameter => ({
  name,
  label: name,
  type: 'text',
  settings,
  ...(value === undefined ? {} : { default: value }),
})

function fixed(graph: Graph, fix: Fix | undefined): Graph {
  const edit = fix?.kind === 'keep-secret' ? keepSecret(graph, fix) : fix && applyFix(graph, fix, catalogue)
  if (!edit) throw new Error('There is no fix.')
  const next = syncParameters(graph, edit.graph)
  expect(expandGraph(next).diagnostics).toEqual([])
  return next
}

describe('storing a key as a secret', () => {
  const stored = (graph: Graph) => fixed(graph, compile(graph, catalogue).diagnostics.find(({ code }) => code === 'plain_key')?.fix)
  const url = { node: 'a', path: ['url'] }
  const whole = `https://example.com/?apikey=${KEY}`

  it.each<[string, Parameter]>([
    ['the whole setting', parameter('url', whole, url)],
    ['a setting around it', parameter('headers', { Authorization: `Bearer ${KEY}` }, { node: 'a', path: ['headers'] })],
    ['a choice', { ...parameter('url', whole, url), type: 'choice', choices: [whole, `${whole}&live=1`] }],
    ['another part of the text', parameter('coin', 'eth/usd', { ...url, text: `https://example.com/{{coin}}?apikey=${KEY}` })],
  ])('leaves no key in a parameter that fills %s', (_, one) => {
    const graph = stored(graphOf(one))
    expect(JSON.stringify(graph)).not.toContain('hunter2')
    expect(JSON.stringify(graph.meta.parameters)).toContain('{secret:API_KEY}')
  })

  it('removes the key’s own parameter, and keeps the others in the text', () => {
    const setting = { ...url, text: 'https://example.com/{{coin}}?apikey={{key}}&vs={{vs}}' }
    const graph = stored(graphOf(parameter('coin', 'a b', setting), parameter('key', KEY, setting), parameter('vs', 'usd', setting)))
    expect(graph.nodes[0]?.config.url).toBe('https://example.com/a%20b?apikey={secret:API_KEY}&vs=usd')
    expect(graph.meta.parameters?.map(({ name }) => name)).toEqual(['coin', 'vs'])
    expect(JSON.stringify(graph)).not.toContain('hunter2')
  })
})

describe('a fix of a setting that shares its parameter', () => {
  const other = { node: 'b', path: ['timeoutMs'] }
  const graph = graphOf({ ...parameter('timeout', 5000, { node: 'a', path: ['timeout'] }, other), type: 'number' })

  it.each<[Fix, Parameter['settings']]>([
    [{ kind: 'rename-setting', title: '', node: 'a', path: 'timeout', to: 'timeoutMs' }, [{ ...other, node: 'a' }, other]],
    [{ kind: 'remove-setting', title: '', node: 'a', path: 'timeout' }, [other]],
    [{ kind: 'upgrade-node', title: '', node: 'a', version: 7, config: { timeout: 5 } }, [other]],
  ])('changes no other brick: $kind', (fix, settings) => {
    const { nodes, meta } = fixed(graph, fix)
    expect(nodes[1]).toEqual(graph.nodes[1])
    expect(meta.parameters).toMatchObject([{ default: 5000, settings }])
  })
})
