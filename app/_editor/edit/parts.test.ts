import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Box } from '@/app/_graph/geometry'
import { emptyGraph, type Graph, graphSchema } from '@/engine/core'
import { copyNodes, duplicateNodes, pasteGraph, readPasted, toText } from './clipboard'
import { editGroup, groupBricks, groupOf, ungroup } from './groups'
import { type Alignment, alignParts, distributeParts, spaceParts } from './layout/align'
import { moveParts, removeParts, shiftedBy } from './layout/move-parts'
import { addNode, connect } from './nodes'
import { addNote, editNote } from './notes'
import { describeSelection, groupsOf, keysIn, notesOf, partsOf } from './parts'

/** Four bricks in a row with wires, the middle two in a group, and a note. */
function drawn(): Graph {
  const ids = ['a', 'b', 'c', 'd']
  let graph = ids.reduce((before, id, x) => addNode(before, { id, version: 1 }, { x: x * 264, y: x * 40 }).graph, emptyGraph('Parts'))
  for (const [from, to] of [
    ['a', 'b'],
    ['b', 'c'],
    ['c', 'd'],
  ] as const)
    graph = connect(graph, { node: from, port: 'value' }, { node: to, port: 'value' }).graph
  graph = groupBricks(graph, new Set(['b', 'c']), 'Middle').graph
  return addNote(graph, { x: 0, y: 400 }).graph
}

const boxesOf = (graph: Graph): Map<string, Box> =>
  new Map([
    ...graph.nodes.map(({ id, position }, at): [string, Box] => [id, { ...position, width: 178 + 16 * (at % 3), height: 100 + 20 * at }]),
    ...notesOf(graph).map((note): [string, Box] => [`note:${note.id}`, { ...note.position, ...note.size }]),
    ...groupsOf(graph).map((group): [string, Box] => {
      const first = graph.nodes.find(({ id }) => id === group.nodes[0])
      return [`group:${group.id}`, { x: (first?.position.x ?? 0) - 24, y: (first?.position.y ?? 0) - 56, width: 500, height: 260 }]
    }),
  ])

describe('a group', () => {
  it('holds bricks that leave the one they were in, and goes when it is empty', () => {
    const graph = drawn()
    expect(groupOf(graph, 'b')?.name).toBe('Middle')
    const other = groupBricks(graph, new Set(['a', 'b', 'c']), 'All').graph
    expect(groupsOf(other)).toMatchObject([{ name: 'All', nodes: ['a', 'b', 'c'] }])
    const smaller = removeParts(other, new Set(['a'])).graph
    expect(groupsOf(smaller)).toMatchObject([{ nodes: ['b', 'c'] }])
    expect(removeParts(smaller, new Set(['b', 'c'])).graph.meta).not.toHaveProperty('groups')
  })

  it('taken apart leaves its bricks selected and where they were', () => {
    const graph = drawn()
    const apart = ungroup(graph, new Set(['group']))
    expect(apart.selection).toEqual(['b', 'c'])
    expect(apart.graph.nodes).toBe(graph.nodes)
    expect(apart.graph.meta).not.toHaveProperty('groups')
  })

  it('is deleted and moved with its bricks', () => {
    const graph = drawn()
    expect(removeParts(graph, new Set(['group:group'])).graph.nodes.map(({ id }) => id)).toEqual(['a', 'd'])
    const moved = moveParts(graph, shiftedBy(graph, new Set(['group:group', 'note:note']), { x: 8, y: 16 })).graph
    expect(moved.nodes.map(({ position }, at) => position.x - (graph.nodes[at]?.position.x ?? 0))).toEqual([0, 8, 8, 0])
    expect(notesOf(moved)[0]?.position).toEqual({ x: 8, y: 416 })
    expect(describeSelection(graph, keysIn(graph))).toBe('1 group, 4 bricks and 1 note')
  })

  it('is renamed, coloured and folded, and stays a graph that can be read', () => {
    const named = editGroup(editGroup(drawn(), 'group', { name: 'Prices', collapsed: true }).graph, 'group', { colour: 'violet' }).graph
    expect(groupsOf(named)).toMatchObject([{ name: 'Prices', colour: 'violet', collapsed: true }])
    expect(groupsOf(editGroup(named, 'group', { collapsed: false }).graph)[0]).not.toHaveProperty('collapsed')
    expect(graphSchema.parse(named)).toEqual(named)
  })
})

describe('a note', () => {
  it('is never smaller, larger or longer than the format allows', () => {
    fc.assert(
      fc.property(fc.double({ noNaN: true }), fc.double({ noNaN: true }), fc.string({ maxLength: 4000 }), (width, height, text) => {
        const graph = editNote(drawn(), 'note', { size: { width, height }, text }).graph
        expect(graphSchema.safeParse(graph).success).toBe(true)
      }),
    )
  })
})

describe('the clipboard', () => {
  it('carries notes and groups from text to text under new ids, and every group its own new bricks', () => {
    fc.assert(
      fc.property(fc.subarray([...keysIn(drawn())], { minLength: 1 }), fc.integer({ min: 1, max: 3 }), (keys, times) => {
        const graph = drawn()
        const parsed = readPasted(toText(copyNodes(graph, new Set(keys))))
        if (!parsed?.ok) throw new Error('What was copied can be pasted.')
        let pasted = graph
        for (let time = 0; time < times; time++) pasted = pasteGraph(pasted, parsed.graph, { x: 0, y: 0 }).graph
        expect(graphSchema.safeParse(pasted).success).toBe(true)
        expect(keysIn(pasted).size).toBe(pasted.nodes.length + notesOf(pasted).length + groupsOf(pasted).length)
        const members = groupsOf(pasted).flatMap(({ nodes }) => nodes)
        expect(new Set(members).size).toBe(members.length)
        expect(members.filter((id) => !pasted.nodes.some((node) => node.id === id))).toEqual([])
        const { bricks, notes } = partsOf(graph, new Set(keys))
        expect(pasted.nodes).toHaveLength(graph.nodes.length + times * bricks.size)
        expect(notesOf(pasted)).toHaveLength(1 + times * notes.size)
      }),
    )
  })

  it('selects what it pasted', () => {
    const { selection, graph } = duplicateNodes(drawn(), new Set(['group:group']))
    expect(selection).toEqual(['b-2', 'c-2', 'group-2'].map((id) => (id === 'group-2' ? `group:${id}` : id)))
    expect(groupsOf(graph)[1]?.nodes).toEqual(['b-2', 'c-2'])
  })
})

describe('aligning', () => {
  const ways: Alignment[] = ['left', 'right', 'top', 'bottom', 'centre', 'middle']
  it('changes places only: never ids, wires, groups or settings', () => {
    fc.assert(
      fc.property(
        fc.subarray([...keysIn(drawn())], { minLength: 2 }),
        fc.constantFrom(...ways, 'x' as const, 'y' as const, 'space' as const),
        (keys, how) => {
          const graph = drawn()
          const selection = new Set(keys)
          const after =
            how === 'x' || how === 'y'
              ? distributeParts(graph, selection, boxesOf(graph), how).graph
              : how === 'space'
                ? spaceParts(graph, selection, boxesOf(graph)).graph
                : alignParts(graph, selection, boxesOf(graph), how).graph
          const bare = (one: Graph) => ({
            ...one,
            nodes: one.nodes.map(({ position: _, ...node }) => node),
            meta: { ...one.meta, notes: notesOf(one).map(({ position: _, ...note }) => note) },
          })
          expect(bare(after)).toEqual(bare(graph))
        },
      ),
    )
  })

  it('by the left puts all left edges on one line, and doing it again changes nothing', () => {
    const graph = drawn()
    const selection = new Set(['a', 'd', 'note:note'])
    const once = alignParts(graph, selection, boxesOf(graph), 'left').graph
    expect([once.nodes[0]?.position.x, once.nodes[3]?.position.x, notesOf(once)[0]?.position.x]).toEqual([0, 0, 0])
    expect(alignParts(once, selection, boxesOf(once), 'left').graph).toEqual(once)
  })

  it('distributes with equal gaps between the outermost two', () => {
    const graph = moveParts(drawn(), new Map([['b', { x: 700, y: 0 }]])).graph
    const after = distributeParts(graph, new Set(['a', 'b', 'c', 'd']), boxesOf(graph), 'x').graph
    const boxes = ['a', 'c', 'b', 'd'].map((id) => boxesOf(after).get(id))
    const gaps = boxes.slice(1).map((box, at) => (box?.x ?? 0) - (boxes[at]?.x ?? 0) - (boxes[at]?.width ?? 0))
    expect(Math.max(...gaps) - Math.min(...gaps)).toBeLessThanOrEqual(1)
    expect(after.nodes[3]?.position).toEqual(graph.nodes[3]?.position)
  })
})
