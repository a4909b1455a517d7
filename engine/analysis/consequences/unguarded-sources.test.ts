import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { draftText } from '../../importers'
import { type Graph, type GraphNode, graphSchema } from '../../workflow/graph/graph'
import { listUnguardedSources } from './unguarded-sources'
import { catalogue, contentOf } from './version'

function unguardedIn(graph: Graph | undefined): string[] {
  const content = graph && contentOf(graph)
  if (!content) throw new Error('The graph does not compile.')
  return listUnguardedSources(content).map(({ name }) => name)
}

const draft = (text: string) => draftText(text, { catalogue, answers: {} }).graph

/** Splices a brick into the wire before the agreement. */
function withBrick(graph: Graph | undefined, brick: string, config: GraphNode['config']): Graph | undefined {
  const agree = graph?.nodes.find((node) => node.brick === 'median')
  if (!graph || !agree) return undefined
  const added = { node: 'added', port: 'value' }
  return {
    ...graph,
    nodes: [...graph.nodes, { id: added.node, brick, version: 1, config, position: { x: 0, y: 0 } }],
    wires: graph.wires.flatMap((wire) =>
      wire.to.node === agree.id
        ? [
            { ...wire, to: added },
            { ...wire, from: added },
          ]
        : wire,
    ),
  }
}

it('finds the URL of an unconfirmed draft, until its number gets a range', () => {
  const graph = draft('Every hour, write $.price from https://api.example.com/gold to a feed')
  expect(unguardedIn(graph)).toEqual(['api.example.com'])
  expect(unguardedIn(withBrick(graph, 'bound', { min: '100', max: '9000' }))).toEqual([])
})

it('finds each URL of a draft with several', () => {
  const graph = draft('Every hour, write the median of $.price from https://a.example.com/gold and https://b.example.org/gold to a feed')
  expect(unguardedIn(graph)).toEqual(['a.example.com', 'b.example.org'])
})

it('finds the URL of an imported job', () => {
  const tasks = [{ httpTask: { url: 'https://api.example.com/gold' } }, { jsonParseTask: { path: '$.price' } }]
  expect(unguardedIn(draft(JSON.stringify({ tasks })))).toEqual(['api.example.com'])
})

it('counts a script as a check only if it throws at a limit', () => {
  const graph = draft('Every hour, write $.price from https://api.example.com/gold to a feed')
  const throwingIf = (condition: string) => {
    const code = `function main({ value }) {\n  if (${condition}) throw new Error('Bad price.')\n  return value\n}`
    return unguardedIn(withBrick(graph, 'script', { code, inputs: { value: 'decimal' }, output: 'decimal' }))
  }
  expect(['Number(value) > 9000', '!value', 'value.length < 1'].map(throwingIf)).toEqual([[], ['api.example.com'], ['api.example.com']])
})

it('finds none in a shipped template', () => {
  const read = (file: string) => graphSchema.parse(JSON.parse(readFileSync(`public/templates/${file}`, 'utf8')))
  expect(readdirSync('public/templates').flatMap((file) => unguardedIn(read(file)).map((name) => `${file}: ${name}`))).toEqual([])
})
