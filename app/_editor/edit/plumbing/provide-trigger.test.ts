import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { emptyGraph } from '@/engine/core'
import { brickMetadataOf, placeholderBrick } from '../../catalogue/brick-metadata'
import { createEditorStore } from '../../state/store'
import { removeWires } from '../nodes'
import { builderOf, PRICE, SET_PRICE, withCondition, withPrice } from './builder.fixture'

it('starts the first brick with an Interval, in the same undo step, and keeps the selection', () => {
  const builder = withPrice()
  expect(builder.ofKind('trigger')).toEqual(['auto-trigger:interval'])
  expect(builder.wires()).toEqual(['auto-trigger.run > price-oracle.run'])
  expect([...builder.state().selection]).toEqual(['price-oracle'])
  builder.state().undo()
  expect(builder.graph().nodes).toEqual([])
})

it('starts each new source, but never a write or a message', () => {
  const builder = withCondition().drop('http-fetch').drop('contract-write', { signature: 'payout()' })
  expect(builder.sourceOf('http-fetch.run')).toBe('auto-trigger.run')
  expect(builder.sourceOf('contract-write.run')).toBeUndefined()
  expect(builderOf().add('notify').wires()).toEqual([])
  expect(builderOf().add('interval').select().add('contract-write', { signature: 'payout()' }).wires()).toEqual([])
})

it.each([
  ['answer', {}, 'request'],
  ['answer', { protocol: 'any-api' }, 'request'],
  ['answer', { protocol: 'vrf' }, 'random-request'],
])('gives %s %j the trigger %s', (brick, config, trigger) => {
  for (const builder of [builderOf(), withPrice()]) {
    builder.add(brick, config)
    expect(builder.ofKind('trigger')).toEqual([`auto-trigger:${trigger}`])
    expect(builder.sourceOf('answer.request')).toBe('auto-trigger.request')
    expect(builder.errors().filter((code) => /^answer_|unreachable/.test(code))).toEqual([])
  }
})

it.each(['webhook', 'chain-event', 'cron'])('hands the wires of its trigger to the user’s %s, also after a reload', (trigger) => {
  const builder = builderOf(withCondition().add('feed-write').graph()).add(trigger)
  expect(builder.ofKind('trigger')).toEqual([`${trigger}:${trigger}`])
  expect(builder.sourceOf('price-oracle.run')).toBe(`${trigger}.run`)
  expect(builder.errors().filter((code) => /trigger|unreachable|agree|untrusted/.test(code))).toEqual([])
})

it('hands over a value only to an output of the same name', () => {
  const timed = () => withPrice().drop('contract-write', SET_PRICE).wire('auto-trigger.scheduled', 'contract-write.price')
  expect(timed().add('cron').sourceOf('contract-write.price')).toBe('cron.scheduled')
  expect(timed().add('webhook').sourceOf('contract-write.price')).toBeUndefined()
})

it('never replaces the user’s trigger', () => {
  expect(builderOf().add('interval').add('respond').drop('cron').ofKind('trigger')).toEqual(['interval:interval', 'cron:cron'])
})

it('does not bring back a deleted trigger or its wire', () => {
  expect(withPrice().remove('auto-trigger').drop('http-fetch').ofKind('trigger')).toEqual([])
  const builder = withPrice()
  builder.state().commit((graph) => removeWires(graph, [{ node: 'price-oracle', port: 'run' }]))
  expect(builder.drop('condition').wires()).toEqual([])
})

it('adds nothing to a workflow that is opened, or while a guide is open', () => {
  const unstarted = withCondition().remove('auto-trigger').graph()
  const opened = builderOf()
  opened.state().add({ graph: unstarted })
  expect(opened.graph().nodes).toEqual(unstarted.nodes)
  const guided = builderOf()
  guided.state().set({ guide: new Set() })
  expect(guided.add('price-oracle', PRICE).ofKind('trigger')).toEqual([])
})

it('catches up once the definitions have loaded, without an undo step of its own', () => {
  const placeholders = bricks.map((brick) => placeholderBrick(brickMetadataOf(brick)))
  const builder = builderOf(undefined, createEditorStore(placeholders, emptyGraph()))
  builder.drop('price-oracle').drop('feed-write').wire('price-oracle.price', 'feed-write.value')
  expect(builder.ofKind('trigger')).toEqual([])
  builder.state().registerBricks(bricks)
  expect([...builder.ofKind('trigger'), ...builder.ofKind('agree')]).toEqual(['auto-trigger:interval', 'auto-agree:median'])
  expect(builder.state().history.past).toHaveLength(3)
})

it('still adds the trigger if the first save renames the workflow before the definitions have loaded', () => {
  const placeholders = bricks.map((brick) => placeholderBrick(brickMetadataOf(brick)))
  const builder = builderOf(undefined, createEditorStore(placeholders, emptyGraph())).drop('http-fetch')
  builder.state().follow({ ...builder.state().history, present: { ...builder.graph(), name: 'Untitled 2' } })
  builder.state().registerBricks(bricks)
  expect(builder.ofKind('trigger')).toEqual(['auto-trigger:interval'])
  expect(builder.graph().name).toBe('Untitled 2')
})
