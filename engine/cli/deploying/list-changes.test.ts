import { expect, it } from 'vitest'
import example from '../../../bricks/sources/example.json' with { type: 'json' }
import { scheduledBundleOf, taskOf, termsOf } from '../../runtime/member/task.fixture'
import { formatChange, listChanges } from './list-changes'

function versionOf(...urls: string[]) {
  const sources = urls.map((url, at) => ({ name: `API ${at}`, request: { url }, confirmed: { value: { path: '$.price', as: 'decimal' } } }))
  const nodes = example.nodes.map((node) => (node.brick === 'sources' ? { ...node, config: { sources } } : node))
  return { name: 'Gold', bundle: scheduledBundleOf({ ...example, nodes }), terms: termsOf(taskOf('named')) }
}

it('shows each changed setting of each source', () => {
  const before = versionOf('https://a.example/v1', 'https://b.example/gold')
  const lines = listChanges(before, versionOf('https://a.example/v2', 'https://b.example/silver')).map(formatChange)
  expect(lines.slice(1)).toEqual([
    expect.stringContaining('.sources["API 0"].request.url: "https://a.example/v1" → "https://a.example/v2"'),
    expect.stringContaining('.sources["API 1"].request.url: "https://b.example/gold" → "https://b.example/silver"'),
  ])
})

it('shows the limit that applies after an upgrade leaves it unset', () => {
  const at = (version: number) => {
    const nodes = example.nodes.map((node) => (node.brick === 'sources' ? { ...node, version } : node))
    return { name: 'Gold', bundle: scheduledBundleOf({ ...example, nodes }), terms: termsOf(taskOf('named')) }
  }
  expect(listChanges(at(2), at(3)).map(formatChange)).toContain('~ setting    sources.spreadLimit: "25" → "200" (default)')
})
