import { expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { NODE_DOWN } from '../testing/stand-ins.fixture'
import { surchargesOf } from './surcharges-of'

test.each([
  ['has no surcharges', new Fault('call_reverted', 'It reverted.', { remedy: 'None.' }), [true, false, true]],
  ['does not respond', NODE_DOWN, [true, true, true]],
])('whether a chain that %s is asked again within ten minutes, and after them', async (_, fault, expected) => {
  const chain = { settings: {}, call: vi.fn(() => Promise.reject(fault)) }
  const asked = []
  for (const atMs of [0, 599_999, 600_000]) {
    vi.spyOn(performance, 'now').mockReturnValue(atMs)
    chain.call.mockClear()
    await surchargesOf(chain)
    asked.push(chain.call.mock.calls.length > 0)
  }
  vi.restoreAllMocks()
  expect(asked).toEqual(expected)
})
