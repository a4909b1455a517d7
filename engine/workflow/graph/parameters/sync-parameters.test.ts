import { expect, it } from 'vitest'
import { emptyGraph, withReusables } from '../graph'
import { syncParameters } from './sync-parameters'

const listing = (names: string) => [
  { id: 'list', brick: 'sources', version: 1, position: { x: 0, y: 0 }, config: { sources: [...names].map((name) => ({ name, max: 9 })) } },
]

it.each([
  ['bc', { b: 0, c: 1 }],
  ['ac', { a: 0, c: 1 }],
  ['ab', { a: 0, b: 1 }],
  ['xabc', { a: 1, b: 2, c: 3 }],
  ['aBcx', { a: 0, b: 1, c: 2 }],
])('keeps each parameter with its item when the list abc becomes %s', (names, positions) => {
  const parameters = [...'abc'].map((name, at) => ({
    name,
    label: name,
    type: 'number' as const,
    // A default that differs from its setting must not be written by a move.
    default: at,
    settings: [{ node: 'list', path: ['sources', at, 'max'] }],
  }))
  const before = withReusables({ ...emptyGraph(), nodes: listing('abc') }, { parameters })
  const { nodes, meta } = syncParameters(before, { ...before, nodes: listing(names) })
  expect(meta.parameters?.map(({ name, settings }) => [name, settings[0]?.path[1]])).toEqual(Object.entries(positions))
  expect(nodes).toEqual(listing(names))
})
