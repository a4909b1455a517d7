import { numberToHex } from 'viem'
import { expect, test } from 'vitest'
import { Fault } from '@/bricks/kit'
import { readGroupState } from './control-reads'

test.each([
  ['absent', async () => null],
  ['frozen', async () => numberToHex(1, { size: 32 })],
  ['active', async () => numberToHex(0, { size: 32 })],
  ['unknown', () => Promise.reject(new Fault('chain_unreachable', 'The node is down.', { remedy: '' }))],
])('a group is %s', async (state, call) => {
  expect(await readGroupState({ call }, '0x01')).toBe(state)
})
