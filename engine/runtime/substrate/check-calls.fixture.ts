import { bytesToHex, type Hex } from 'viem'
import { encodeSs58 } from '../../../bricks/kit/chains/ss58'
import { SUBSTRATE_CHAINS } from '../../../bricks/kit/chains/substrate-chains'
import { assetHub } from '../../../bricks/kit/substrate/asset-hub.fixture'
import { substrateCallConfig } from '../../../bricks/substrate-call/config'
import { encodePayload } from '../../../bricks/substrate-call/encode'
import type { NeedsReader } from '../../protocol/polkadot/call-needs'

export const ACCOUNT: Hex = `0x${'0a'.repeat(32)}`
export const USER: Hex = `0x${'0b'.repeat(32)}`
/** 0.03 DOT. */
export const DELIVERY_FEE = 300_000_000n

/** Returns the payload of an XCM message to the relay chain. */
export const messagePayload = (onBehalfOf = ''): Hex =>
  encodePayload(substrateCallConfig.parse({ mode: 'transact', destination: 'relay', remoteCall: '0x0007', refundTo: USER, onBehalfOf }), {})

/** A chain with Polkadot Asset Hub’s metadata. `ACCOUNT` holds deposits and `free` planck, and with a `delay` it is a proxy of `USER`. */
export function fakeAssetHub({ free = 0n, delay }: { free?: bigint; delay?: number }): NeedsReader {
  const { build } = assetHub
  const [accounts, proxies] = [build.buildStorage('System', 'Account'), build.buildStorage('Proxy', 'Proxies')]
  const data = { free, reserved: 1n, frozen: 0n, flags: 0n }
  const delegates = delay === undefined ? [] : [{ delegate: encodeSs58(ACCOUNT), proxy_type: { type: 'Any' }, delay }]
  const state = new Map([
    [accounts.keys.enc(encodeSs58(ACCOUNT)), accounts.value.enc({ nonce: 0, consumers: 1, providers: 1, sufficients: 0, data })],
    [proxies.keys.enc(encodeSs58(USER)), proxies.value.enc([delegates, 1n])],
  ])
  const fee = { id: { parents: 1, interior: { type: 'Here' } }, fun: { type: 'Fungible', value: DELIVERY_FEE } }
  const fees = build.buildRuntimeCall('XcmPaymentApi', 'query_delivery_fees').value
  return {
    settings: { ...SUBSTRATE_CHAINS.polkadotAssetHub, rpcUrls: [], blockTimeMs: 2_000, local: false, isWritable: true },
    runtimeAt: async () => ({ specVersion: 1, transactionVersion: 1, metadata: assetHub }),
    storageKeys: async () => [],
    async storage(key) {
      const value = state.get(key)
      return value ? bytesToHex(value) : null
    },
    callApi: async () => bytesToHex(fees.enc({ success: true, value: { type: 'V5', value: [fee] } })),
  }
}
