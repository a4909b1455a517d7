import { expect, it } from 'vitest'
import { compile, type Graph } from '@/engine/core'
import { readyPartOf } from './ready-part'
import { catalogue, graphOf, type Nodes, rainGraph } from './workflows.fixture'

const readyPart = (graph: Graph) => readyPartOf(graph, catalogue, compile(graph, catalogue))
const leftOutOf = (graph: Graph) => [...(readyPart(graph)?.leftOut ?? [])].sort()
const unfinished: Nodes = { above: ['condition', { right: 'fifty' }], feed: ['feed-write'] }
const READERS = 'agree.value>above.left agree.value>feed.value'

it('leaves nothing out of a workflow that compiles', () => {
  expect(readyPart(rainGraph())).toMatchObject({ leftOut: new Set() })
})

it('leaves out a write behind an unfinished Condition, although its value is ready', () => {
  const ready = readyPart(rainGraph(unfinished, `${READERS} above.true>feed.run`))
  expect(ready?.compiled.plan.steps.map(({ id }) => id)).toEqual(['start', 'fetch', 'rain', 'agree'])
})

it('runs a write beside the unfinished brick', () => {
  expect(leftOutOf(rainGraph(unfinished, READERS))).toEqual(['above'])
})

it('leaves out a Merge of which one input is ready, and the write after it', () => {
  const wires = `${READERS} above.true>join.a start.run>join.b join.value>feed.run`
  expect(leftOutOf(rainGraph({ ...unfinished, join: ['merge'] }, wires))).toEqual(['above', 'feed', 'join'])
})

it('leaves out every write and message if a Stop is cut off', () => {
  const more: Nodes = { ...unfinished, stop: ['stop'], tell: ['notify', { url: 'https://alerts.example.com/hook' }] }
  expect(leftOutOf(rainGraph(more, `${READERS} above.true>stop.run agree.value>tell.value`))).toEqual(['above', 'feed', 'stop', 'tell'])
})

it('stops at the first of several unfinished bricks in a row', () => {
  const ready = readyPart(rainGraph({ ...unfinished, fetch: ['http-fetch'] }, READERS))
  expect(ready?.compiled.plan.steps.map(({ id }) => id)).toEqual(['start'])
})

it('has nothing to run without a working trigger', () => {
  expect(readyPart(graphOf({ fetch: ['http-fetch', { url: 'https://example.com' }] }, ''))).toBeUndefined()
  expect(readyPart(rainGraph({ start: ['cron', { expression: 'never' }] }))).toBeUndefined()
})
