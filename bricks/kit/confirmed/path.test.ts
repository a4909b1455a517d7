import fc from 'fast-check'
import { expect, it } from 'vitest'
import { formatPath, parsePath } from './path'

it('parses every path that it formats, whatever the names and texts are', () => {
  const text = fc.string({ unit: fc.constantFrom(...'a1 "\\]&=@.*~\n\u0085é') })
  const step = fc.oneof(text, fc.integer({ min: -9, max: 99 }), fc.record({ where: fc.array(fc.tuple(text, text), { minLength: 1 }) }))
  fc.assert(fc.property(fc.array(step), (steps) => void expect(parsePath(formatPath(steps))).toEqual(steps)))
})

it.each(['price', '$..price', '$[*].a[*]', '$.a~', '$[?@.a>1]', '$["\\x"]'])('refuses %s', (path) => {
  expect(parsePath(path)).toBeUndefined()
})
