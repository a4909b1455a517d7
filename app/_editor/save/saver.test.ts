import fc from 'fast-check'
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { bricks } from '@/bricks'
import { emptyGraph, type Graph } from '@/engine/core'
import { addNode, rename } from '../edit/nodes'
import { createEditorStore } from '../state/store'
import { diffGraphs } from '../versions/diff/diff-graphs'
import { summarizeDiff } from '../versions/diff/summarize-diff'
import { type DraftStorage, readDraft } from './draft'
import { MemoryBackend, MemoryBrowser, MemoryDraftStorage } from './memory-backend.fixture'
import { loadMergeCode } from './merge-code'
import { Saver } from './saver'

let saveCount = 0
function open(backend: MemoryBackend, draftStorage: DraftStorage, id?: string) {
  const row = id === undefined ? undefined : backend.kept.get(id)
  const store = createEditorStore(bricks, row?.graph ?? emptyGraph())
  const saver = new Saver({ store, backend, draftStorage, now: Date.now, newSaveId: () => `save-${saveCount++}` }, id, row?.revision ?? 0)
  const call = (name: string) => store.getState().commit(rename(store.getState().history.present, name))
  return { store, saver, call, name: () => store.getState().history.present.name, save: () => saver.view.getState().save.state }
}
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms)

// Fake timers do not wait for an import.
beforeAll(async () => void (await loadMergeCode()))

describe('saving', () => {
  let backend: MemoryBackend
  let draftStorage: MemoryDraftStorage
  beforeEach(() => {
    vi.useFakeTimers()
    backend = new MemoryBackend()
    draftStorage = new MemoryDraftStorage()
    backend.keep('w', emptyGraph('First'))
  })
  afterEach(() => vi.useRealTimers())

  it('makes a revision of what was edited once the hands rest', async () => {
    const { call, save } = open(backend, draftStorage, 'w')
    call('S')
    call('Sec')
    call('Second')
    expect(save()).toBe('dirty')
    await pass(5000)
    expect(backend.kept.get('w')).toMatchObject({ revision: 2, graph: { name: 'Second' } })
    expect(save()).toBe('saved')
    expect(draftStorage.map.size).toBe(0)
  })

  it('gives a new workflow an id at its first brick, and none while it is empty', async () => {
    const { store, saver, save } = open(backend, draftStorage)
    await pass(5000)
    expect(save()).toBe('nothing')
    store.getState().commit(addNode(store.getState().history.present, { id: 'manual', version: 1 }, { x: 0, y: 0 }))
    await pass(5000)
    expect(saver.view.getState()).toMatchObject({ id: 'workflow1', revision: 1 })
    expect(backend.kept.get('workflow1')?.graph.nodes).toHaveLength(1)
  })

  it('keeps no template that is only looked at; its first change does, with a number where the name is taken', async () => {
    const template = addNode(emptyGraph('First'), { id: 'manual', version: 1 }, { x: 0, y: 0 }).graph
    const left = open(backend, draftStorage)
    backend.away = true
    left.store.getState().commit({ graph: { ...template, name: 'Left behind' } })
    await pass(5000)
    left.saver.close()
    backend.away = false
    const store = createEditorStore(bricks, template)
    const saver = new Saver(
      { store, backend, draftStorage, now: Date.now, newSaveId: () => `save-${saveCount++}`, asked: true },
      undefined,
      0,
    )
    const name = () => store.getState().history.present.name
    await pass(5000)
    expect([saver.view.getState().save.state, name(), backend.kept.size]).toEqual(['nothing', 'First', 1])
    store.getState().commit(addNode(template, { id: 'manual', version: 1 }, { x: 200, y: 0 }))
    store.getState().undo()
    expect(saver.view.getState().save.state).toBe('nothing')
    store.getState().redo()
    await pass(5000)
    const { id = '' } = saver.view.getState()
    expect([name(), backend.kept.get(id)?.graph.name]).toEqual(['First 2', 'First 2'])
    store.getState().undo()
    await pass(5000)
    expect(backend.kept.get(id)?.graph).toMatchObject({ name: 'First 2', nodes: template.nodes })
  })

  it('saves a whole workflow that a guide puts on an empty canvas, without a further edit', async () => {
    const { saver, store, save } = open(backend, draftStorage)
    store.getState().commit({ graph: addNode(emptyGraph('Feed'), { id: 'manual', version: 1 }, { x: 0, y: 0 }).graph })
    await pass(5000)
    expect([save(), backend.kept.get(saver.view.getState().id ?? '')?.graph.name]).toEqual(['saved', 'Feed'])
  })

  it('keeps edits in the browser while the server is away, and saves them when it is back', async () => {
    const { call, save } = open(backend, draftStorage, 'w')
    backend.away = true
    call('Offline')
    await pass(5000)
    expect(save()).toMatch(/waiting|saving/)
    expect(readDraft(draftStorage, 'w')?.graph.name).toBe('Offline')
    backend.away = false
    await pass(60_000)
    expect(backend.kept.get('w')?.graph.name).toBe('Offline')
    expect(save()).toBe('saved')
  })

  it('takes unsaved edits up again after the page was closed', async () => {
    const first = open(backend, draftStorage, 'w')
    backend.away = true
    first.call('Left behind')
    await pass(1000)
    first.saver.close()
    backend.away = false
    const second = open(backend, draftStorage, 'w')
    expect(second.name()).toBe('Left behind')
    await pass(5000)
    expect(backend.kept.get('w')?.graph.name).toBe('Left behind')
  })

  it('makes one revision of a save whose answer was lost', async () => {
    const { call } = open(backend, draftStorage, 'w')
    backend.losesAnswers = true
    call('Once')
    await pass(900)
    backend.losesAnswers = false
    await pass(10_000)
    expect(backend.kept.get('w')?.revision).toBe(2)
  })

  it('overwrites nothing when someone else saved: both are there to choose from', async () => {
    const { call, saver, save } = open(backend, draftStorage, 'w')
    const other = open(backend, new MemoryDraftStorage(), 'w')
    other.call('Theirs')
    await pass(3000)
    call('Mine')
    await pass(3000)
    expect(saver.view.getState().save).toMatchObject({ state: 'conflict', revision: 2, theirs: { name: 'Theirs' } })
    call('Mine, further')
    await pass(60_000)
    expect(backend.kept.get('w')?.graph.name).toBe('Theirs')
    expect(readDraft(draftStorage, 'w')?.graph.name).toBe('Mine, further')
    saver.keepMine()
    await pass(3000)
    expect(backend.kept.get('w')).toMatchObject({ revision: 3, graph: { name: 'Mine, further' } })
    expect(save()).toBe('saved')
  })

  it('brings mine back by undo after theirs was taken', async () => {
    const { call, saver, store, name } = open(backend, draftStorage, 'w')
    const other = open(backend, new MemoryDraftStorage(), 'w')
    other.call('Theirs')
    await pass(3000)
    call('Mine')
    await pass(3000)
    saver.takeTheirs()
    expect(name()).toBe('Theirs')
    await pass(3000)
    expect(backend.kept.get('w')?.revision).toBe(2)
    store.getState().undo()
    expect(name()).toBe('Mine')
    await pass(3000)
    expect(backend.kept.get('w')).toMatchObject({ revision: 3, graph: { name: 'Mine' } })
  })

  it('makes a workflow of its own from mine and shows theirs here', async () => {
    const { call, saver, name } = open(backend, draftStorage, 'w')
    const other = open(backend, new MemoryDraftStorage(), 'w')
    other.call('Theirs')
    await pass(3000)
    call('Mine')
    await pass(3000)
    const id = await saver.saveCopy()
    expect(backend.kept.get(id ?? '')?.graph.name).toBe('Mine (copy)')
    expect(name()).toBe('Theirs')
  })

  it('shows a draft beside what others saved meanwhile', async () => {
    const first = open(backend, draftStorage, 'w')
    backend.away = true
    first.call('Mine')
    await pass(900)
    first.saver.close()
    backend.away = false
    const other = open(backend, new MemoryDraftStorage(), 'w')
    other.call('Theirs')
    await pass(3000)
    const second = open(backend, draftStorage, 'w')
    await pass(3000)
    expect(second.saver.view.getState().save).toMatchObject({ state: 'conflict', theirs: { name: 'Theirs' } })
    expect(second.name()).toBe('Mine')
  })
})

/** Sets one setting of a brick, so that edits of different bricks are told apart. */
const put = (graph: Graph, id: string, key: string, value: number): Graph => ({
  ...graph,
  nodes: graph.nodes.map((node) => (node.id === id ? { ...node, config: { ...node.config, [key]: value } } : node)),
})
const settingsOf = (graph: Graph) => Object.fromEntries(graph.nodes.map(({ id, config }) => [id, config]))

describe('two who edit one workflow', () => {
  let backend: MemoryBackend
  const start: Graph = {
    ...emptyGraph('Feed'),
    nodes: ['a', 'b'].map((id) => ({ id, brick: 'median', version: 1, config: {}, position: { x: 0, y: 0 } })),
  }
  function tab(draftStorage: DraftStorage, browser?: MemoryBrowser) {
    const row = backend.kept.get('w')
    const store = createEditorStore(bricks, row?.graph ?? emptyGraph())
    const news: string[] = []
    const name = `tab-${saveCount++}`
    const tabChannel = browser?.open()
    const saver = new Saver(
      {
        store,
        backend,
        draftStorage,
        now: Date.now,
        newSaveId: () => `save-${saveCount++}`,
        ...(browser && tabChannel ? { tabChannel, tab: browser.name(name) } : {}),
        onRemoteEdit: ({ kind, before, after }) => news.push(`${kind}: ${summarizeDiff(diffGraphs(before, after))}`),
      },
      'w',
      row?.revision ?? 0,
    )
    const edit = (id: string, key: string, value: number) =>
      store.getState().commit({ graph: put(store.getState().history.present, id, key, value) })
    const die = () => {
      saver.close()
      browser?.forget(name)
    }
    return { store, saver, edit, news, die, graph: () => store.getState().history.present, save: () => saver.view.getState().save }
  }
  beforeEach(() => {
    vi.useFakeTimers()
    backend = new MemoryBackend()
    backend.keep('w', start)
  })
  afterEach(() => vi.useRealTimers())

  it('merges what does not clash, as one step of undo, and says so', async () => {
    const [one, two] = [tab(new MemoryDraftStorage()), tab(new MemoryDraftStorage())]
    one.edit('a', 'x', 1)
    await pass(3000)
    two.edit('b', 'y', 2)
    await pass(3000)
    expect(settingsOf(two.graph())).toEqual({ a: { x: 1 }, b: { y: 2 } })
    expect(two.news).toEqual(['merged: 1 brick changed'])
    expect(backend.kept.get('w')).toMatchObject({ revision: 3 })
    expect(settingsOf(backend.kept.get('w')?.graph ?? start)).toEqual({ a: { x: 1 }, b: { y: 2 } })
    two.store.getState().undo()
    expect(settingsOf(two.graph())).toEqual({ a: {}, b: { y: 2 } })
  })

  it('asks about a setting that both changed, and goes on with what is chosen', async () => {
    const [one, two] = [tab(new MemoryDraftStorage()), tab(new MemoryDraftStorage())]
    one.edit('a', 'x', 1)
    one.edit('b', 'z', 5)
    await pass(3000)
    two.edit('a', 'x', 2)
    two.edit('b', 'y', 2)
    await pass(3000)
    expect(two.save()).toMatchObject({ state: 'conflict', revision: 2, base: start })
    two.saver.resolve(new Map([['setting a ["x"]', 'theirs']]))
    await pass(3000)
    expect(settingsOf(backend.kept.get('w')?.graph ?? start)).toEqual({ a: { x: 1 }, b: { y: 2, z: 5 } })
    expect(two.save().state).toBe('saved')
  })

  it('follows another tab at once, keeping what is selected and what can be undone', async () => {
    const browser = new MemoryBrowser()
    const draftStorage = new MemoryDraftStorage()
    const [one, two] = [tab(draftStorage, browser), tab(draftStorage, browser)]
    two.edit('b', 'mine', 1)
    await pass(3000)
    expect(settingsOf(one.graph())).toEqual({ a: {}, b: { mine: 1 } })
    two.store.getState().select(['b'])
    one.edit('a', 'x', 1)
    await pass(3000)
    expect(settingsOf(two.graph())).toEqual({ a: { x: 1 }, b: { mine: 1 } })
    expect([...two.store.getState().selection]).toEqual(['b'])
    expect(two.save().state).toBe('saved')
    two.store.getState().undo()
    expect(settingsOf(two.graph())).toEqual({ a: { x: 1 }, b: {} })
    await pass(3000)
    expect(settingsOf(one.graph())).toEqual({ a: { x: 1 }, b: {} })
  })

  it('looks for what another browser saved', async () => {
    const [one, two] = [tab(new MemoryDraftStorage()), tab(new MemoryDraftStorage())]
    one.edit('a', 'x', 1)
    await pass(3000)
    await two.saver.check()
    expect(settingsOf(two.graph())).toEqual({ a: { x: 1 }, b: {} })
    expect(two.saver.view.getState()).toMatchObject({ revision: 2, save: { state: 'saved' } })
  })

  it('knows its own save again when the page died before the answer', async () => {
    const draftStorage = new MemoryDraftStorage()
    const first = tab(draftStorage)
    let answer = () => {}
    backend.takes = () => new Promise((resolve) => (answer = resolve))
    first.edit('a', 'x', 1)
    await pass(800)
    first.edit('a', 'y', 1)
    expect(backend.kept.get('w')?.revision).toBe(2)
    first.saver.close()
    answer()
    backend.takes = async () => {}
    const other = tab(new MemoryDraftStorage())
    other.edit('a', 'x', 9)
    await pass(3000)
    const second = tab(draftStorage)
    await pass(5000)
    expect(second.save().state).toBe('saved')
    expect(settingsOf(backend.kept.get('w')?.graph ?? start)).toEqual({ a: { x: 9, y: 1 }, b: {} })
    expect(draftStorage.map.size).toBe(0)
  })

  it('keeps the drafts of two tabs that both died without a server', async () => {
    const draftStorage = new MemoryDraftStorage()
    const [one, two] = [tab(draftStorage), tab(draftStorage)]
    backend.away = true
    one.edit('a', 'x', 1)
    two.edit('b', 'y', 2)
    await pass(2000)
    one.saver.close()
    two.saver.close()
    backend.away = false
    const next = tab(draftStorage)
    await pass(10_000)
    expect(settingsOf(backend.kept.get('w')?.graph ?? start)).toEqual({ a: { x: 1 }, b: { y: 2 } })
    expect(settingsOf(next.graph())).toEqual({ a: { x: 1 }, b: { y: 2 } })
    expect(draftStorage.map.size).toBe(0)
  })

  it('ends with every edit of both, whatever came in between', async () => {
    const who = fc.constantFrom(0, 1)
    const step = fc.oneof(
      { weight: 5, arbitrary: fc.record({ kind: fc.constant('edit' as const), who }) },
      { weight: 4, arbitrary: fc.record({ kind: fc.constant('pass' as const), ms: fc.constantFrom(1, 300, 701, 2500) }) },
      { weight: 1, arbitrary: fc.record({ kind: fc.constant('look' as const), who }) },
      { weight: 1, arbitrary: fc.record({ kind: fc.constant('die' as const), who }) },
      { weight: 1, arbitrary: fc.record({ kind: fc.constant('away' as const) }) },
      { weight: 1, arbitrary: fc.record({ kind: fc.constant('losesAnswers' as const) }) },
    )
    await fc.assert(
      fc.asyncProperty(fc.array(step, { maxLength: 24 }), fc.boolean(), fc.constantFrom(0, 5, 900), async (steps, oneBrowser, delay) => {
        backend = new MemoryBackend()
        backend.takes = () => (delay === 0 ? Promise.resolve() : new Promise((resolve) => setTimeout(resolve, delay)))
        backend.keep('w', start)
        const browser = oneBrowser ? new MemoryBrowser() : undefined
        const draftStorage = new MemoryDraftStorage()
        const shelves = [draftStorage, oneBrowser ? draftStorage : new MemoryDraftStorage()]
        const open = (at: number) => tab(shelves[at] ?? draftStorage, browser)
        const tabs = [open(0), open(1)]
        const expected: Record<string, Record<string, number>> = { a: {}, b: {} }
        let count = 0
        for (const one of steps) {
          const at = 'who' in one ? one.who : 0
          if (one.kind === 'edit') {
            const id = at === 0 ? 'a' : 'b'
            count++
            expected[id] = { ...expected[id], [`k${count % 3}`]: count }
            tabs[at]?.edit(id, `k${count % 3}`, count)
          } else if (one.kind === 'pass') await pass(one.ms)
          else if (one.kind === 'look') await Promise.all([tabs[at]?.saver.check(), pass(1)])
          else if (one.kind === 'die') {
            tabs[at]?.die()
            tabs[at] = open(at)
          } else backend[one.kind] = !backend[one.kind]
        }
        backend.away = false
        backend.losesAnswers = false
        await pass(120_000)
        for (const one of tabs) await Promise.all([one.saver.check(), pass(1)])
        await pass(120_000)
        for (const one of tabs) await Promise.all([one.saver.check(), pass(1)])
        expect(settingsOf(backend.kept.get('w')?.graph ?? start)).toEqual(expected)
        for (const one of tabs) {
          expect(settingsOf(one.graph())).toEqual(expected)
          expect(one.save().state).toBe('saved')
          one.saver.close()
        }
        for (const one of shelves) expect([...one.map.keys()]).toEqual([])
      }),
      { numRuns: 60 },
    )
  })
})
