import { describe, expect, it } from 'vitest'
import { setNamed } from '../edit/config'
import { moveNodes, spliceNode } from '../edit/nodes'
import { type EditorStore, wireKey } from '../state/store'
import { commandRunner, graphIn, pack, portOf, storeOf, wireOf } from './conditions.fixture'
import { drawWire } from './draw-wire'
import { undoWeakening } from './weakening-notice'

const GUARDED = ['above.true > feed.run']

async function runOn(store: EditorStore, command: string, bricks: string[], wires: string[] = []) {
  store.getState().select(bricks, wires.map(wireOf).map(wireKey))
  await commandRunner(store)(command)
}

const noticeOf = (store: EditorStore) => store.getState().weakening
const lostIn = (store: EditorStore) => noticeOf(store)?.writes.map(({ write, lost }) => `${write}: ${lost.map(({ node }) => node)}`)

async function undoNotice(store: EditorStore) {
  const notice = noticeOf(store)
  if (!notice) throw new Error('There is no notice.')
  await undoWeakening(store, notice)
}

describe('an edit that lets a write happen in more runs', () => {
  it('names the write and the condition', async () => {
    const store = storeOf(GUARDED)
    await runOn(store, 'edit.delete', [], GUARDED)
    expect(noticeOf(store)).toMatchObject({
      title: 'Feed write lost a condition',
      text: 'It can now run without “True” of Condition (is above 9000).',
    })
  })

  it.each(['edit.delete', 'edit.cut', 'edit.disable', 'edit.remove-keeping', 'edit.remove-wires'])('is noticed after %s', async (id) => {
    const store = storeOf(['start.run > above.run', ...GUARDED])
    await runOn(store, id, ['above'])
    expect(lostIn(store)).toEqual(['feed: above'])
  })

  it.each(['fresh', 'once', 'present', 'range', 'age', 'jump'])('is noticed if a value no longer passes “%s”', (id) => {
    const store = storeOf([`${id}.value > feed.value`])
    drawWire(store, wireOf('agree.value > feed.value'))
    expect(lostIn(store)).toEqual([`feed: ${id}`])
  })

  it('is noticed if a wire moves to the other branch, or Merge gets a further way in', () => {
    const swapped = storeOf(GUARDED)
    drawWire(swapped, wireOf('above.false > feed.run'), wireOf('above.true > feed.run'))
    expect(lostIn(swapped)).toEqual(['feed: above'])
    const joined = storeOf(['above.true > any.value1', 'any.value > feed.run'], ['below'])
    drawWire(joined, wireOf('below.true > any.value2'))
    expect(lostIn(joined)).toEqual(['feed: above'])
  })

  it('is noticed if a Stop is removed, or stops fewer runs', async () => {
    const removed = storeOf(['above.true > stop.run'], ['feed'])
    await runOn(removed, 'edit.delete', ['stop'])
    expect(lostIn(removed)).toEqual(['feed: stop'])
    const narrowed = storeOf(['above.true > stop.run'], ['feed', 'below'])
    drawWire(narrowed, wireOf('below.true > stop.run'))
    expect(lostIn(narrowed)).toEqual(['feed: stop'])
  })

  it('is noticed if a Bound no longer refuses, or a Condition loses what it compares with', async () => {
    const bounded = storeOf(['range.value > feed.value'])
    bounded.getState().commit(setNamed(graphIn(bounded), 'range', 'outside', 'clamp'))
    expect(lostIn(bounded)).toEqual(['feed: range'])
    const compared = storeOf([...GUARDED, 'round.value > above.right'])
    await runOn(compared, 'edit.delete', ['round'])
    expect(lostIn(compared)).toEqual(['feed: above'])
  })

  it('is noticed if a write is enabled without the condition that was disabled with it', async () => {
    const store = storeOf(GUARDED)
    await runOn(store, 'edit.disable', ['above', 'feed'])
    expect(noticeOf(store)).toBeUndefined()
    await runOn(store, 'edit.disable', ['feed'])
    expect(lostIn(store)).toEqual(['feed: above'])
  })

  it('is noticed if another function takes away the input of a checked value', () => {
    const store = storeOf(['start.run > pay.run'], ['range'])
    for (const signature of ['setPrice(uint256 price)', 'payout()']) {
      store.getState().configure(setNamed(graphIn(store), 'pay', 'signature', signature))
      store.getState().finishSettings()
      if (signature !== 'payout()') drawWire(store, wireOf('range.value > pay.price'))
    }
    expect(lostIn(store)).toEqual(['pay: range'])
  })

  it('is noticed for a write inside a custom brick', async () => {
    const store = storeOf(GUARDED)
    pack(store, ['feed'])
    await runOn(store, 'edit.delete', ['above'])
    expect(noticeOf(store)?.title).toBe('Guard › Feed write lost a condition')
  })
})

describe('an edit that loses no condition gives no notice:', () => {
  it('packing and unpacking', async () => {
    const store = storeOf(GUARDED)
    pack(store, ['above'])
    const instance = graphIn(store).nodes.find(({ brick }) => brick.startsWith('custom:'))?.id ?? ''
    expect(noticeOf(store)).toBeUndefined()
    await runOn(store, 'custom.unpack', [instance])
    expect(graphIn(store).nodes.map(({ id }) => id)).toContain('above')
    expect(noticeOf(store)).toBeUndefined()
  })

  it('inserting a brick into a wire', () => {
    const store = storeOf(['fresh.value > feed.value'])
    store.getState().add(spliceNode(graphIn(store), { id: 'round', version: 2 }, portOf('feed.value'), { in: 'value', out: 'value' }))
    expect(noticeOf(store)).toBeUndefined()
  })

  it('typing another limit, through invalid ones', () => {
    const store = storeOf([...GUARDED, 'range.value > feed.value'])
    for (const text of ['', '-', '-5']) {
      store.getState().commit(setNamed(graphIn(store), 'above', 'right', text))
      store.getState().commit(setNamed(graphIn(store), 'range', 'min', text))
      expect(noticeOf(store)).toBeUndefined()
    }
  })

  it('removing the signal of a filter whose value the write still takes', async () => {
    const store = storeOf(['fresh.value > feed.value', 'fresh.pass > feed.run'])
    await runOn(store, 'edit.delete', [], ['fresh.pass > feed.run'])
    expect(noticeOf(store)).toBeUndefined()
  })
})

describe('the notice’s Undo', () => {
  it('restores the graph and withdraws the notice, which a redo brings back', async () => {
    const store = storeOf(GUARDED)
    const before = graphIn(store)
    await runOn(store, 'edit.delete', ['above'])
    await undoNotice(store)
    expect(graphIn(store)).toBe(before)
    expect(noticeOf(store)).toBeUndefined()
    store.getState().redo()
    expect(lostIn(store)).toEqual(['feed: above'])
  })

  it('keeps a later edit', async () => {
    const store = storeOf(GUARDED)
    await runOn(store, 'edit.delete', ['above'])
    store.getState().commit(moveNodes(graphIn(store), new Map([['feed', { x: 8, y: 800 }]])))
    await undoNotice(store)
    expect(graphIn(store).wires).toContainEqual(wireOf('above.true > feed.run'))
    expect(graphIn(store).nodes.find(({ id }) => id === 'feed')?.position).toEqual({ x: 8, y: 800 })
    expect(noticeOf(store)).toBeUndefined()
  })

  it('changes nothing if a later edit has rewired the same input', async () => {
    const store = storeOf(GUARDED, ['below'])
    await runOn(store, 'edit.delete', [], GUARDED)
    drawWire(store, wireOf('below.true > feed.run'))
    const rewired = graphIn(store)
    await undoNotice(store)
    expect(graphIn(store)).toBe(rewired)
  })
})
