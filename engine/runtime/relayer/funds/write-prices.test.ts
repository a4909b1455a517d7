import { compact, u128 } from '@polkadot-api/substrate-bindings'
import { bytesToHex, concatBytes, size, zeroHash } from 'viem'
import { expect, test, vi } from 'vitest'
import { assetHub } from '../../../../bricks/kit/substrate/asset-hub.fixture'
import { estimateCosts } from '../../../protocol/polkadot/costs'
import { OPERATOR_TERMS, SIMULATED_TERMS } from '../../testing/stand-ins.fixture'
import { priceSubstrateWrites, readEvmPrices, readSubstratePrices, substrateUpdateOf } from './write-prices'

const writes = [
  [true, 24],
  [true, 4],
  [false, 2],
].map(([isFeed, perDay]) => ({ isFeed, perDay, deliveryGas: 100_000 }))
const grouped = { chains: { 'eip155:1': { group: true, deliveryMultiplier: 1 } } }

test.each([
  ['separate feeds and a call', SIMULATED_TERMS, 30, true],
  ['a group of feeds and a call', { ...SIMULATED_TERMS, ...grouped }, 26, true],
  ['operators, who are not drawn daily', { ...OPERATOR_TERMS, ...grouped }, 26, false],
])('the daily transactions of %s, and whether a new committee costs gas', async (_, terms, count, rotates) => {
  const chain = { settings: { id: 'eip155:1', local: true }, gasPriceWei: async () => 2n }
  const { plannedPerDay, rotation, costOf } = await (await readEvmPrices({ learnedTip: async () => 0n }, chain)).price(terms, writes)
  expect([plannedPerDay, rotation > 0n, costOf(1_000)]).toEqual([count, rotates, 2_000n])
})

test.each([
  [SIMULATED_TERMS, 21n],
  [OPERATOR_TERMS, 0n],
])('on a Substrate chain, a run’s writes share one update (%#)', (terms, rotation) => {
  expect(substrateUpdateOf(terms, writes)).toMatchObject({ n: 4, q: 3, feeds: 2, calls: 1 })
  const priced = priceSubstrateWrites(terms, writes, 21n)
  expect({ ...priced, fee: priced.costOf() }).toMatchObject({ plannedPerDay: 24, fee: 21n, rotation })
})

test('a Substrate chain is asked for the fee of a usual update and for that of a run’s own, once for each', async () => {
  vi.spyOn(performance, 'now').mockReturnValue(0)
  // The chain charges one planck for each byte. Its reply has the two parts of a weight, a dispatch class and the fee.
  const infoOf = (extrinsic) => concatBytes([compact.enc(1), compact.enc(1), Uint8Array.of(0), u128.enc(BigInt(size(extrinsic)))])
  const chain = {
    settings: { genesis: zeroHash },
    final: async () => ({ number: 1, hash: zeroHash }),
    runtimeAt: async () => ({ metadata: assetHub, specVersion: 1, transactionVersion: 1 }),
    callApi: vi.fn(async (_method, extrinsic) => bytesToHex(infoOf(extrinsic))),
  }
  const feeOf = async (feeds, calls) => (await estimateCosts(chain, { n: 4, q: 3, feeds, calls })).updateFee
  const [usual, own] = [await feeOf(1, 0), await feeOf(2, 1)]
  expect(own).toBeGreaterThan(usual)
  async function read() {
    const { gasPrice, updateFee, price } = await readSubstratePrices(chain)
    return [gasPrice, updateFee, (await price(SIMULATED_TERMS, writes)).costOf()]
  }
  expect(await read()).toEqual([usual, usual, own])
  chain.callApi.mockClear()
  expect([await read(), chain.callApi.mock.calls]).toEqual([[usual, usual, own], []])
})
