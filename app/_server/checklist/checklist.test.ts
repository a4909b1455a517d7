import { expect, test } from 'vitest'
import { endsWaiver } from './checklist'

test.each([
  [{ state: 'done' }, true],
  [{ state: 'done', isUnchecked: true }, false],
  [{ state: 'open' }, false],
  [{ state: 'waived' }, false],
])('an item with %j loses its waiver: %s', (item, expected) => {
  expect(endsWaiver(item)).toBe(expected)
})
