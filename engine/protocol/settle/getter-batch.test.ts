import { concatHex, pad } from 'viem'
import { expect, test } from 'vitest'
import { decodeGetterBatch } from './getter-batch'

const reply = concatHex([pad('0x02'), '0xabcd', pad('0x00')])

test.each([
  ['a result and a failure', reply, 2, ['0xabcd', null]],
  ['too few results', reply, 3, null],
  ['a byte too many', `${reply}00`, 2, null],
  ['a result that is cut off', concatHex([pad('0x02'), '0xab']), 1, null],
  ['no hex', null, 0, null],
])('decodes a reply with %s', (_, given, count, results) => {
  expect(decodeGetterBatch(given, count)).toEqual(results)
})
