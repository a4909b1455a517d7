import { expect, test, vi } from 'vitest'
import { Fault } from '@/bricks/kit'
import * as server from '@/engine/server'
import { readGroupState } from './control-reads'

test.each([
  ['absent', async () => null],
  ['frozen', async () => true],
  ['active', async () => false],
  ['unknown', () => Promise.reject(new Fault('chain_unreachable', 'The node is down.', { remedy: '' }))],
])('a group is %s', async (state, read) => {
  vi.spyOn(server, 'readIsFrozen').mockImplementation(read)
  expect(await readGroupState({}, '0x01')).toBe(state)
})
