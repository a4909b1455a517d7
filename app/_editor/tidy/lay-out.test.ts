import ELK from 'elkjs/lib/elk.bundled.js'
import { describe, expect, it } from 'vitest'
import { type BrickLayout, SIZE } from '@/app/_graph/brick-layout'
import type { Box } from '@/app/_graph/geometry'
import { emptyGraph, type Graph } from '@/engine/core'
import { editGroup, groupBricks } from '../edit/groups'
import { frameOf, groupBoxes } from '../edit/layout/group-frame'
import { moveParts } from '../edit/layout/move-parts'
import { addNode, connect } from '../edit/nodes'
import { addNote } from '../edit/notes'
import { groupsOf, notesOf } from '../edit/parts'
import { layOut } from './lay-out'
import { placeNotes } from './place-notes'

const elk = new ELK()
const layout = (root: Parameters<typeof elk.layout>[0]) => elk.layout(root)

const brickLayout = (id: string): BrickLayout => ({
  title: id,
  subtitle: '',
  icon: undefined,
  kind: 'transform',
  rows: [],
  bodyRows: 0,
  portsHeight: 56,
  ports: [
    { id: 'value', type: 'decimal', side: 'left', x: 0, y: 60, optional: false, wired: true, title: 'in' },
    { id: 'more', type: 'decimal', side: 'left', x: 0, y: 84, optional: true, wired: true, title: 'more' },
    { id: 'out', type: 'decimal', side: 'right', x: 178, y: 60, optional: false, wired: true, title: 'out' },
  ],
  zone: 'worker',
  agreed: false,
  ran: false,
  width: 178,
  height: 100,
})

/** Two sources that meet, all on one heap, with the middle two in a group and a note beside the last. */
function heap(): Graph {
  let graph = ['a', 'b', 'c', 'd', 'e'].reduce(
    (before, id, at) => addNode(before, { id, version: 1 }, { x: at * 8, y: at * 8 }).graph,
    emptyGraph('Heap'),
  )
  for (const [from, to, port] of [
    ['a', 'b', 'value'],
    ['b', 'c', 'value'],
    ['c', 'd', 'value'],
    ['e', 'd', 'more'],
  ] as const)
    graph = connect(graph, { node: from, port: 'out' }, { node: to, port }).graph
  graph = groupBricks(graph, new Set(['b', 'c']), 'Middle').graph
  return addNote(graph, { x: 40, y: 16 }).graph
}

const brickLayoutsOf = (graph: Graph) => new Map(graph.nodes.map(({ id }) => [id, brickLayout(id)]))
const meet = (a: Box, b: Box): boolean => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

describe('tidying up', () => {
  it('keeps a group together: no other brick comes to lie in its frame', async () => {
    const graph = heap()
    const brickLayouts = brickLayoutsOf(graph)
    const tidied = moveParts(graph, await layOut(graph, brickLayouts, layout)).graph
    const [group] = groupsOf(tidied)
    const frame = group && frameOf(tidied, brickLayouts, group)
    if (!frame) throw new Error('the group is gone')
    const others = tidied.nodes.filter(({ id }) => !group.nodes.includes(id))
    expect(others.filter(({ position }) => meet(frame, { ...position, width: 178, height: 100 })).map(({ id }) => id)).toEqual([])
    expect(new Set(tidied.nodes.map(({ position }) => `${position.x} ${position.y}`)).size).toBe(5)
  })

  it('lays bricks out along their wires, inside groups too', async () => {
    const graph = heap()
    const places = await layOut(graph, brickLayoutsOf(graph), layout)
    const across = ['a', 'b', 'c', 'd'].map((id) => places.get(id)?.x ?? 0)
    expect(across).toEqual(across.toSorted((one, other) => one - other))
    expect(new Set(across).size).toBe(4)
  })

  it('puts a brick far enough below the one that signals it, so that the wire needs no detour after a dry run', async () => {
    const added = ['a', 'b'].reduce((before, id) => addNode(before, { id, version: 1 }, { x: 0, y: 0 }).graph, emptyGraph())
    const wired = connect(added, { node: 'a', port: 'out' }, { node: 'b', port: 'value' }).graph
    const graph = connect(wired, { node: 'a', port: 'pass' }, { node: 'b', port: 'run' }).graph
    const withSignal = (id: string, port: string, side: 'top' | 'bottom', y: number): [string, BrickLayout] => {
      const plain = brickLayout(id)
      return [
        id,
        { ...plain, ports: [...plain.ports, { id: port, type: 'signal', side, x: 89, y, optional: true, wired: true, title: port }] },
      ]
    }
    const places = await layOut(graph, new Map([withSignal('a', 'pass', 'bottom', 100), withSignal('b', 'run', 'top', 0)]), layout)
    expect((places.get('b')?.y ?? 0) - (places.get('a')?.y ?? 0) - 100).toBeGreaterThanOrEqual(SIZE.footer + 8)
  })

  it('moves a folded group as the box that is seen', async () => {
    const graph = editGroup(heap(), 'group', { collapsed: true }).graph
    const brickLayouts = brickLayoutsOf(graph)
    const tidied = moveParts(graph, await layOut(graph, brickLayouts, layout)).graph
    const [drawn] = groupBoxes(tidied, brickLayouts)
    if (!drawn) throw new Error('the group is gone')
    const seen = tidied.nodes.filter(({ id }) => !drawn.group.nodes.includes(id))
    expect(seen.some(({ position }) => meet(drawn.box, { ...position, width: 178, height: 100 }))).toBe(false)
    const [b, c] = ['b', 'c'].map((id) => tidied.nodes.find((node) => node.id === id)?.position)
    expect({ x: (c?.x ?? 0) - (b?.x ?? 0), y: (c?.y ?? 0) - (b?.y ?? 0) }).toEqual({ x: 8, y: 8 })
  })

  it('takes notes along with what they stand beside, and lays none on a brick', async () => {
    const graph = heap()
    const brickLayouts = brickLayoutsOf(graph)
    const places = placeNotes(graph, brickLayouts, await layOut(graph, brickLayouts, layout))
    const tidied = moveParts(graph, places).graph
    const [note] = notesOf(tidied)
    if (!note) throw new Error('the note is gone')
    const own = { ...note.position, ...note.size }
    expect(tidied.nodes.some(({ position }) => meet(own, { ...position, width: 178, height: 100 }))).toBe(false)
    expect(groupBoxes(tidied, brickLayouts).some(({ box }) => meet(own, box))).toBe(false)
  })

  it('leaves a note that stands far from everything where it is', async () => {
    const graph = addNote(heap(), { x: 4000, y: 4000 }).graph
    const brickLayouts = brickLayoutsOf(graph)
    const places = placeNotes(graph, brickLayouts, await layOut(graph, brickLayouts, layout))
    expect(places.get('note:note-2')).toEqual({ x: 4000, y: 4000 })
  })
})
