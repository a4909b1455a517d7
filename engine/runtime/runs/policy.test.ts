import { expect, test } from 'vitest'
import { writePoliciesOf } from './policy'

test.each([
  ['a list’s first report', { slot: 0 }, [0]],
  ['a list’s later report', { slot: 3 }, [0]],
  ['a write’s second target', { slot: 257 }, [257]],
  ['a group of feeds', { slot: 256, feeds: [{ slot: 256 }, { slot: 257 }] }, [256, 257]],
  ['a slot without a write', { slot: 512 }, []],
])('the writes whose rules apply to %s', (_, report, slots) => {
  expect(writePoliciesOf({ writes: [0, 256, 257].map((slot) => ({ slot })) }, report).map(({ slot }) => slot)).toEqual(slots)
})
