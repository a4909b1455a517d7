import { encodeFunctionData } from 'viem'
import { expect, test, vi } from 'vitest'
import { sampleTokenAbi } from '../../../contracts/abi.gen'
import { TEST_TOKEN, testSafeAddress } from '../../../contracts/sample-addresses'
import { callFromTestSafe, fundTestSafe, isMintable, topUpCallOf } from './stand-in-safe'

const local = { id: 'eip155:31337', name: 'Local', local: true, rpcUrls: ['http://chain.invalid'] }
const [safe, other] = [testSafeAddress(1), `0x${'01'.repeat(20)}`]

test.each([
  ['a chain that only has the local chain’s id', { ...local, local: false }, safe],
  ['another local chain', { ...local, id: 'eip155:31338' }, safe],
  ['a real Safe', local, other],
])('nothing is funded or called for %s', async (_, settings, address) => {
  const fetch = vi.spyOn(globalThis, 'fetch').mockRejectedValue(new Error('A request was made.'))
  const refusal = { code: 'test_safe_unavailable' }
  await expect(fundTestSafe(settings, { safe: address, allowances: [] })).rejects.toMatchObject(refusal)
  await expect(callFromTestSafe(settings, address, [{ to: other, data: '0x' }])).rejects.toMatchObject(refusal)
  expect(fetch).not.toHaveBeenCalled()
})

test('only the test token and the sample token are minted', () => {
  const sample = `0x${'ab'.repeat(20)}`
  const settings = { samples: { token: `0x${'AB'.repeat(20)}` } }
  expect([TEST_TOKEN.address, sample, other].filter((asset) => isMintable(settings, asset))).toEqual([TEST_TOKEN.address, sample])
})

test.each([
  [30n, 20n],
  [49n, 1n],
  [50n, undefined],
])('a top-up to ten allowances of 5, for a Safe that holds %s, mints %s', (held, amount) => {
  const asset = TEST_TOKEN.address
  const mint = amount && { to: asset, data: encodeFunctionData({ abi: sampleTokenAbi, functionName: 'mint', args: [safe, amount] }) }
  expect(topUpCallOf(safe, { asset, limit: 5n }, held)).toEqual(mint)
})
