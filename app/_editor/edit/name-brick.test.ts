import { expect, it } from 'vitest'
import { emptyGraph } from '@/engine/core'
import { diffGraphs } from '../versions/diff/diff-graphs'
import { summarizeDiff } from '../versions/diff/summarize-diff'
import { mergeGraphs } from '../versions/merge/merge-graphs'
import { copyNodes, pasteGraph } from './clipboard'
import { nameBrick } from './name-brick'
import { addNode, moveNodes } from './nodes'

const plain = addNode(emptyGraph(), { id: 'median', version: 1 }, { x: 0, y: 0 }).graph
const named = nameBrick(plain, 'median', ' Rainfall ').graph
const only = new Set(['median'])

it('restores the file’s bytes when the last name is removed', () => {
  expect([named.format, named.nodes[0]?.name]).toEqual(['phat.graph/4', 'Rainfall'])
  expect(JSON.stringify(nameBrick(named, 'median', '').graph)).toBe(JSON.stringify(plain))
})

it('pastes a name with its brick', () => {
  const { graph } = pasteGraph(plain, copyNodes(named, only))
  expect([graph.format, ...graph.nodes.map(({ name }) => name)]).toEqual(['phat.graph/4', undefined, 'Rainfall'])
})

it('counts a name as a change, merges it with another edit, and reports two names as a conflict', () => {
  expect(summarizeDiff(diffGraphs(plain, named))).toBe('1 brick changed')
  const moved = moveNodes(plain, new Map([['median', { x: 80, y: 0 }]])).graph
  expect(mergeGraphs(plain, moved, named)).toMatchObject({
    graph: { format: 'phat.graph/4', nodes: [{ name: 'Rainfall', position: { x: 80 } }] },
    conflicts: [],
  })
  expect(mergeGraphs(plain, nameBrick(plain, 'median', 'Rain').graph, named).conflicts).toMatchObject([{ kind: 'brick-name' }])
})
