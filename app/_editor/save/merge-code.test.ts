import { expect, it, vi } from 'vitest'
import { emptyGraph } from '@/engine/core'
import { createEditorStore } from '../state/store'
import { MemoryKeeper, MemoryShelf } from './memory-keeper.fixture'
import { Saver } from './saver'

const network = vi.hoisted(() => ({ isUp: true }))
vi.mock('../../_ui/load-code', () => ({
  loadCode: <T>(load: () => Promise<T>) => (network.isUp ? load() : Promise.reject(new Error('Offline.'))),
}))

it('keeps an edit and retries if the merge code does not load, and merges once it does', async () => {
  const keeper = new MemoryKeeper()
  const first = emptyGraph('First')
  keeper.keep('w', first)
  const store = createEditorStore([], first)
  const saver = new Saver({ store, keeper, shelf: new MemoryShelf(), now: Date.now, newSaveId: () => crypto.randomUUID() }, 'w', 1)
  await keeper.save('w', 1, { ...first, meta: { ...first.meta, summary: 'Theirs' } }, 'theirs')
  store.getState().commit({ graph: { ...first, name: 'Mine' } })

  network.isUp = false
  await saver.check()
  expect(await saver.settled()).toBeUndefined()
  expect(saver.view.getState().save).toMatchObject({ state: 'waiting', code: 'offline' })

  network.isUp = true
  await vi.waitFor(async () => expect(await saver.settled()).toBe(3), 20_000)
  expect(keeper.kept.get('w')?.graph).toMatchObject({ name: 'Mine', meta: { summary: 'Theirs' } })
  saver.close()
})
