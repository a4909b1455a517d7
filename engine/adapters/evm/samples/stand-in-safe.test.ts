import { decodeFunctionData, toHex } from 'viem'
import { expect, test, vi } from 'vitest'
import { sampleTokenAbi } from '../../../contracts/abi.gen'
import { TEST_TOKEN, testSafeAddress } from '../../../contracts/sample-addresses'
import * as sender from './sample-sender'
import { callFromTestSafe, fundTestSafe } from './stand-in-safe'

const local = { id: 'eip155:31337', name: 'Local', local: true, rpcUrls: ['http://chain.invalid'] }
const [safe, other] = [testSafeAddress(1), `0x${'01'.repeat(20)}`]

/** Stands for a chain that has all contracts, and on which the Safe holds `held` of every token. */
function fakeChain(held = 0n) {
  const connect = vi.spyOn(sender, 'connectSampleSender').mockReturnValue({ code: async () => '0x01', call: async () => toHex(held) })
  return { connect, send: vi.spyOn(sender, 'sendToSample').mockResolvedValue({}) }
}

test.each([
  ['a chain that only has the local chain’s id', { ...local, local: false }, safe],
  ['another local chain', { ...local, id: 'eip155:31338' }, safe],
  ['a real Safe', local, other],
])('nothing is funded or called for %s', async (_, settings, address) => {
  const { connect } = fakeChain()
  const refusal = { code: 'test_safe_unavailable' }
  await expect(fundTestSafe(settings, { safe: address, allowances: [] })).rejects.toMatchObject(refusal)
  await expect(callFromTestSafe(settings, address, [{ to: other, data: '0x' }])).rejects.toMatchObject(refusal)
  expect(connect).not.toHaveBeenCalled()
})

test.each([
  ['the test token', TEST_TOKEN.address, 30n, [20n]],
  ['enough of the test token', TEST_TOKEN.address, 50n, []],
  ['a foreign token', other, 0n, []],
])('a top-up to ten allowances, for a Safe with %s', async (_, asset, held, mints) => {
  const { send } = fakeChain(held)
  await fundTestSafe(local, { safe, allowances: [{ asset, limit: 5n }] })
  const calls = send.mock.calls.map(([, call]) => call).filter(({ to }) => to !== safe)
  expect(calls.map(({ data }) => decodeFunctionData({ abi: sampleTokenAbi, data }).args)).toEqual(
    mints.map((amount) => [expect.stringMatching(new RegExp(safe, 'i')), amount]),
  )
})
