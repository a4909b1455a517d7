import { expect, test } from 'vitest'
import { catalogue, definitionOf, graphOf, nodeOf } from '@/engine/workflow/compile/migrating.fixture'
import { brickMetadataOf, placeholderBrick } from '../catalogue/brick-metadata'
import { applyFix } from '../edit/apply-fix'
import { pasteGraph } from '../edit/clipboard'
import { createEditorStore } from './store'

const bricks = [...catalogue.values()]
const delaysIn = (store) =>
  store.getState().history.present.nodes.flatMap(({ brick, version, config }) => (brick === 'delay' ? [[version, config.delay]] : []))

test('an opened workflow and pasted bricks are migrated, and opening is no edit', () => {
  const stored = graphOf([nodeOf('a', 'delay', { delay: 2 })])
  const store = createEditorStore(bricks, stored)
  expect([delaysIn(store), store.getState().history.past]).toEqual([[[2, 2000]], []])
  store.getState().commit((graph) => pasteGraph(graph, stored))
  expect(delaysIn(store)).toEqual([
    [2, 2000],
    [2, 2000],
  ])
})

test('a brick that is pasted before its definition has loaded is migrated once it has, also in the undo steps', () => {
  const placeholders = bricks.map((brick) => (brick.id === 'delay' ? placeholderBrick(brickMetadataOf(brick)) : brick))
  const store = createEditorStore(placeholders, graphOf([]))
  store.getState().commit((graph) => pasteGraph(graph, graphOf([nodeOf('a', 'delay', { delay: 2 })])))
  store.getState().commit((graph) => ({ graph: { ...graph, name: 'Renamed' } }))
  expect(delaysIn(store)).toEqual([[1, 2]])
  store.getState().registerBricks(bricks)
  expect([delaysIn(store), store.getState().history.past.length]).toEqual([[[2, 2000]], 2])
  store.getState().undo()
  expect(delaysIn(store)).toEqual([[2, 2000]])
})

test.each([
  ['on the canvas', graphOf([nodeOf('a', 'delay', { delay: 2, label: 'old' })])],
  ['inside a custom brick', graphOf([nodeOf('a', 'custom:wait')], { definitions: [definitionOf([])] })],
])('one fix clears the error of a changed brick %s', (_, stored) => {
  const store = createEditorStore(bricks, stored)
  const findError = () => store.getState().compiled.problems.find(({ code }) => code === 'brick_changed')
  store.getState().commit(applyFix(stored, findError().fix, store.getState().catalogue))
  expect(findError()).toBeUndefined()
})

test('no fix writes today’s settings into a brick of an earlier version', () => {
  const stored = graphOf([nodeOf('a', 'delay', { label: 'old' })])
  expect(applyFix(stored, { kind: 'set-config', title: '', node: 'a', path: 'delay', value: 5000 }, catalogue)).toBeUndefined()
})
