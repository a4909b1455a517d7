import { expect, test } from 'vitest'
import { identicalText, sharedText } from './shared-text'

test('an identical text needs more than f workers', () => {
  expect([[], ['a', 'b', 'b'], ['a', 'b', 'b', 'b']].map((texts) => identicalText(texts, 2))).toEqual([undefined, undefined, 'b'])
})

test.each([
  [['Key a1 expired.', 'Key b2 expired.'], 'Key … expired.'],
  [['Timeout', 'Timeout', 'Timeout now'], 'Timeout'],
  [['Refused', 'Timeout', ''], undefined],
  [['a1 failed', 'b2 failed'], '… failed'],
  [['Key a b c expired.', 'Key d e f expired.'], 'Key … expired.'],
  [['Key a:b expired.', 'Key c;d expired.'], 'Key … expired.'],
  [['Refused', 'Key a b c d expired', 'Key e f g h expired'], 'Key … expired'],
  [['Key a b expired now', 'Key expired now'], 'Key expired now'],
  [['', ' '], undefined],
  [['a1.', 'b2.'], undefined],
  [['?!', '?!'], '?!'],
])('the wording that more than one of %j share is %s', (texts, shared) => {
  expect(sharedText(texts, 1)).toBe(shared)
})
