import { expect, test } from 'vitest'
import { graphOf } from '../compile/safe-calls.fixture'
import { graphSchema } from '../graph/graph'
import { readCarriedNote, withCarriedNote } from './carried-note'

const rename = { id: 'new', formerId: 'old' }
const graph = graphOf({ start: ['manual@1'] }, [])
const note = { text: 'other=note', position: { x: -10, y: -500 }, size: { width: 100, height: 100 }, colour: 'grey' }
const withNotes = (count: number) => ({
  ...graph,
  meta: { ...graph.meta, notes: Array.from({ length: count }, (_, at) => ({ ...note, id: `n${at}` })) },
})
/** The result must still be a graph that can be stored. */
const remembered = (given, renames) => readCarriedNote(graphSchema.parse(withCarriedNote(given, renames)))

test('the note is added only while the workflow has room for one, and replaces an earlier one', () => {
  expect(remembered(withNotes(199), [rename])).toEqual([rename])
  expect(remembered(withNotes(200), [rename])).toEqual([])
  const next = { id: 'newer', formerId: 'old' }
  expect(remembered(withCarriedNote(withNotes(199), [rename]), [next])).toEqual([next])
})

test('the note is added only if its text fits', () => {
  const room = 2_000 - withCarriedNote(graph, [rename]).meta.notes[0].text.length
  const longer = (by: number) => [{ ...rename, id: rename.id + 'x'.repeat(by) }]
  expect(remembered(graph, longer(room))).toEqual(longer(room))
  expect(remembered(graph, longer(room + 1))).toEqual([])
})

test('a note with many renames is valid, and lies above all bricks and notes', () => {
  const { position, size } = graphSchema.parse(withCarriedNote(withNotes(1), Array(100).fill(rename))).meta.notes.at(-1)
  expect(position.y + size.height).toBeLessThan(note.position.y)
})
