import { describe, expect, it } from 'vitest'
import { newestBrick } from '@/engine/core'
import { applyFix } from '../edit/apply-fix'
import { spliceNode } from '../edit/nodes'
import { splicePortsOf } from '../edit/splice'
import type { EditorStore } from '../state/store'
import { type Answer, answerQuestion } from './answer-question'
import { controlWiresIn, graphIn, storeOf, wireOf } from './conditions.fixture'
import { addWired, drawWire } from './draw-wire'

function drawn(wires: string[], added: string): EditorStore {
  const store = storeOf(wires, [wireOf(added).from.node])
  drawWire(store, wireOf(added))
  return store
}

function questionIn(store: EditorStore) {
  const { overlay } = store.getState()
  if (overlay?.kind !== 'second-condition') throw new Error('The editor did not ask.')
  return overlay
}

describe('a second control wire', () => {
  it.each([
    {
      name: 'moves the Condition to Deviation, and leaves its other brick alone',
      wires: ['above.true > feed.run', 'above.true > tell.run'],
      added: 'moved.pass',
      result: ['above.true > moved', 'above.true > tell', 'moved.pass > feed'],
    },
    {
      name: 'puts a Condition before a brick that remembers what passed',
      wires: ['limit.pass > feed.run', 'start.run > limit.run'],
      added: 'above.true',
      result: ['above.true > limit', 'limit.pass > feed'],
    },
    {
      name: 'goes between a shared Condition and such a brick',
      wires: ['above.true > tell.run', 'above.true > limit.run', 'limit.pass > feed.run'],
      added: 'below.true',
      result: ['above.true > below', 'above.true > tell', 'below.true > limit', 'limit.pass > feed'],
    },
    {
      name: 'goes before the Only once of a call',
      wires: ['above.true > once.run', 'once.pass > pay.run'],
      added: 'moved.pass',
      target: 'pay',
      result: ['above.true > moved', 'moved.pass > once', 'once.pass > pay'],
    },
    {
      name: 'chains the other way round if the new Condition controls another brick',
      wires: ['above.true > feed.run', 'below.false > tell.run'],
      added: 'below.true',
      result: ['above.true > feed', 'below.false > tell', 'below.true > above'],
    },
    {
      name: 'lets Hysteresis see every run',
      wires: ['above.true > feed.run'],
      added: 'crossed.turnedOn',
      result: ['above.true > feed', 'crossed.turnedOn > above'],
    },
    { name: 'replaces a trigger’s signal', wires: ['start.run > feed.run'], added: 'above.true', result: ['above.true > feed'] },
    { name: 'from the trigger removes nothing', wires: ['above.true > feed.run'], added: 'start.run', result: ['above.true > feed'] },
    {
      name: 'replaces a signal that the new one includes',
      wires: ['above.true > pay.run', 'above.true > tell.run'],
      added: 'pay.delivered',
      target: 'tell',
      result: ['above.true > pay', 'pay.delivered > tell'],
    },
  ])('$name', ({ wires, added, target = 'feed', result }) => {
    const store = drawn(wires, `${added} > ${target}.run`)
    expect(controlWiresIn(store)).toEqual(result)
    expect(store.getState()).toMatchObject({ overlay: undefined, weakening: undefined })
  })

  it('is added in the same way by a fix', () => {
    const store = storeOf(['above.true > feed.run'], ['moved'])
    const edit = applyFix(graphIn(store), { kind: 'add-wire', title: '', ...wireOf('moved.pass > feed.run') }, store.getState().catalogue)
    expect(edit?.graph.wires).toEqual(expect.arrayContaining(['above.true > moved.run', 'moved.pass > feed.run'].map(wireOf)))
  })

  it.each([
    [['above.true > feed.run'], 'above.false'],
    [['level.yes > feed.run'], 'level.otherwise'],
    [['above.true > limit.run', 'limit.pass > feed.run'], 'above.false'],
  ])('asks if %j and %s exclude each other', (wires, added) => {
    const store = drawn(wires, `${added} > feed.run`)
    expect(questionIn(store).question).toMatchObject({ isExclusive: true, both: undefined })
    expect(store.getState().history.past).toEqual([])
  })

  it.each<[Answer, string]>([
    ['either', 'merge.value > once'],
    ['replace', 'level.no > once'],
  ])('keeps a call behind its Only once after the answer “%s”', (answer, start) => {
    const store = drawn(['level.yes > once.run', 'once.pass > pay.run'], 'level.no > pay.run')
    answerQuestion(store, questionIn(store), answer)
    expect(controlWiresIn(store)).toEqual([start, 'once.pass > pay'])
  })

  it.each<[Answer, string[], boolean]>([
    ['both', ['above.true > below', 'below.true > feed'], false],
    ['either', ['merge.value > feed'], true],
    ['replace', ['below.true > feed'], true],
  ])('asks if other bricks would run less often, and takes “%s” as one undo step', (answer, result, isWeaker) => {
    const store = drawn(['above.true > feed.run', 'above.true > tell.run', 'below.true > log.run'], 'below.true > feed.run')
    expect(questionIn(store).question.both?.affected).toEqual(['log'])
    answerQuestion(store, questionIn(store), answer)
    expect(controlWiresIn(store)).toEqual([...result, 'above.true > tell', 'below.true > log'].sort())
    expect(store.getState().weakening !== undefined).toBe(isWeaker)
    expect(store.getState().history.past).toHaveLength(1)
    expect(store.getState().compiled.result.ok).toBe(true)
  })
})

describe('a Deviation that is dropped on a wire', () => {
  it.each([
    [['start.run > feed.run'], 'agree.value > feed.value', []],
    [['above.true > feed.run'], 'agree.value > feed.value', ['above.true > deviation']],
    [['above.true > feed.run'], 'above.true > feed.run', ['above.true > deviation']],
  ])('takes effect with %j, on %s', (wires, on, kept) => {
    const store = storeOf(wires)
    const { catalogue, compiled } = store.getState()
    const deviation = newestBrick(catalogue, 'deviation')
    const through = deviation && splicePortsOf(deviation, {}, wireOf(on), compiled.views)
    if (!through) throw new Error('Deviation does not fit.')
    addWired(store, spliceNode(graphIn(store), deviation, wireOf(on).to, through))
    expect(controlWiresIn(store)).toEqual([...kept, 'deviation.pass > feed'])
    expect(store.getState().compiled.result.diagnostics.filter(({ node }) => node === 'deviation')).toEqual([])
    expect(store.getState().weakening).toBeUndefined()
  })
})

it('moves a wire with its end, and changes nothing if the end is put back', () => {
  const wire = wireOf('above.true > feed.run')
  const store = storeOf(['above.true > feed.run'], ['tell'])
  drawWire(store, wire, wire)
  expect(store.getState().history.past).toEqual([])
  drawWire(store, wireOf('above.true > tell.run'), wire)
  expect(controlWiresIn(store)).toEqual(['above.true > tell'])
})
