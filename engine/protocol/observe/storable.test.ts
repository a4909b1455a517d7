import { expect, test } from 'vitest'
import { isStorable, toStorableJson } from './storable'

test.each([
  ['a\u0000b', 'a\ufffdb'],
  ['half: \ud83d', 'half: \ufffd'],
  ['other half: \ude00!', 'other half: \ufffd!'],
  ['whole: \u{1f600}', 'whole: \u{1f600}'],
  ['written out: \\u0000 and \\\\ud83d', 'written out: \\u0000 and \\\\ud83d'],
  ['quotes " and\nlines', 'quotes " and\nlines'],
])('%j is stored as %j', (text, stored) => {
  expect(JSON.parse(toStorableJson({ [text]: [text] }))).toEqual({ [stored]: [stored] })
  for (const value of [text, { [text]: 1 }, { list: [null, { text }] }]) expect(isStorable(value)).toBe(stored === text)
})
