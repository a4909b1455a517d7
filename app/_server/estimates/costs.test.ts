import { expect, test } from 'vitest'
import { mayBeIdle } from './costs'

test.each([
  ['may only publish ahead', {}, true],
  ['close', { announcedGapMs: 1 }, false],
  ['wait for a condition', { hasCondition: true }, false],
  ['need a warm-up', { warmUpMs: 1 }, false],
])('the least cost counts scheduled writes only if the sources are never idle: they %s', (_, fields, isCounted) => {
  expect(mayBeIdle({ announcedGapMs: 0, hasCondition: false, warmUpMs: 0, ...fields })).toBe(!isCounted)
})

test('sources that are always available are never idle', () => {
  expect(mayBeIdle(undefined)).toBe(false)
})
