import { expect, it } from 'vitest'
import { KeptValues } from './kept-values'

const PATH = '/w/new'

function openTab() {
  const items = new Map<string, string>()
  const storage = {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
    removeItem: (key: string) => void items.delete(key),
  }
  const first = new KeptValues(storage, { path: PATH, isReload: false })
  function leave(page: KeptValues, next = { path: PATH, isReload: true }) {
    page.store(PATH)
    return new KeptValues(storage, next)
  }
  return { items, first, leave }
}

it('restores the latest value after a reload, and leaves nothing in the storage', () => {
  const { items, first, leave } = openTab()
  let answer = { column: 'id' }
  first.keep('answer', () => answer)
  answer = { column: 'invoice' }
  expect(leave(first).restore('answer')).toEqual({ column: 'invoice' })
  expect(items.size).toBe(0)
})

it.each([
  { path: PATH, isReload: false },
  { path: '/workflows', isReload: true },
])('restores nothing on the next page %o', (next) => {
  const { items, first, leave } = openTab()
  first.keep('answer', () => 1)
  expect([leave(first, next).restore('answer'), items.size]).toEqual([undefined, 0])
})

it('carries a value through a second reload, and forgets it once its dialog has closed', () => {
  const { first, leave } = openTab()
  first.keep('answer', () => 1)
  const third = leave(leave(first))
  expect(third.restore('answer')).toBe(1)
  const close = third.keep('answer', () => 1)
  close()
  expect([third.restore('answer'), leave(third).restore('answer')]).toEqual([undefined, undefined])
})
