import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { checkTransfer } from './send-coins'
import { loadTransfer, storeTransfer, transferKey, useTransfers } from './transfers'

const key = transferKey('eip155:1', '0xAB')
const pending = { state: 'pending', wei: '1', hash: '0x01' }

beforeEach(() => {
  const stored = new Map()
  vi.stubGlobal('localStorage', { getItem: (name) => stored.get(name) ?? null, setItem: (name, value) => stored.set(name, value) })
})
afterEach(() => useTransfers.setState({}, true))

test('transfers are kept by chain, account and purpose', () => {
  const keys = [transferKey('eip155:1', '0xab', 'gas'), transferKey('eip155:1', '0xab', 'setup'), transferKey('eip155:2', '0xab')]
  expect(keys.map((one) => one === key)).toEqual([true, false, false])
})

test.each([
  ['mined', 10, 'mined'],
  ['mined', 11, undefined],
  ['pending', 1000, 'pending'],
  ['requested', 1000, 'requested'],
])('only a mined transfer is forgotten, after ten minutes: %s for %i minutes', (state, minutes, expected) => {
  const now = vi.spyOn(Date, 'now').mockReturnValue(0)
  storeTransfer(key, { ...pending, state })
  now.mockReturnValue(minutes * 60_000)
  expect(loadTransfer(key)?.state).toBe(expected)
})

test('a transfer that storage has refused is still known to the page', () => {
  vi.spyOn(localStorage, 'setItem').mockImplementationOnce(() => expect.unreachable())
  storeTransfer(key, pending)
  expect(loadTransfer(key)).toMatchObject(pending)
})

test.each([
  [{ status: '0x1' }, 'mined'],
  [{ status: '0x0' }, 'reverted'],
  [{ status: '' }, 'pending'],
  [null, 'pending'],
])('after the receipt %j, a transfer is %s', async (receipt, state) => {
  storeTransfer(key, pending)
  await checkTransfer([{ request: async () => receipt }], key)
  expect(loadTransfer(key).state).toBe(state)
})

test('a late receipt does not end a newer transfer', async () => {
  storeTransfer(key, pending)
  async function request() {
    storeTransfer(key, { ...pending, hash: '0x02' })
    return { status: 1 }
  }
  await checkTransfer([{ request }], key)
  expect(loadTransfer(key)).toMatchObject({ state: 'pending', hash: '0x02' })
})
