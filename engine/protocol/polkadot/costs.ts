import { compact, Struct, u32, u64, u128 } from '@polkadot-api/substrate-bindings'
import { bytesToHex, concatHex, type Hex, hexToBytes, size } from 'viem'
import type { Metadata } from '../../../bricks/kit/substrate/metadata'
import type { SubstrateChain, SubstrateRuntime } from '../../interfaces/substrate-chain'
import { type Multisig, multisigOf } from './accounts'
import { checkWritable, findDialect } from './dialect'
import { readConstant } from './encode-call'
import { prepareExtrinsic } from './extrinsic'
import { receiverOf } from './feed-value'
import { callOfIntent } from './intent-call'
import { countRecordEntries, NO_COLLECTION } from './proxy-record'
import type { Intent, Weight } from './request'
import { callOfStep, transferCall } from './step-call'

/** The chain, and the block at which a call is priced. */
export interface PricingContext {
  chain: Pick<SubstrateChain, 'callApi' | 'settings'>
  runtime: SubstrateRuntime
  at: { number: number; hash: Hex }
}

const filler = (bytes: number, byte = 1): Hex => bytesToHex(new Uint8Array(bytes).fill(byte))
/** The bytes that follow the weight in the reply of `query_info`: one for the dispatch class, and 16 for the fee. */
const AFTER_WEIGHT_BYTES = 17

/** Returns a call’s weight, and the fee in planck that a signed extrinsic of it is charged before unused weight is refunded. */
export async function priceCall({ chain, runtime, at }: PricingContext, call: Uint8Array): Promise<{ weight: Weight; fee: bigint }> {
  const options = { runtime, at, genesis: chain.settings.genesis, signer: filler(32), nonce: 0 }
  const raw = prepareExtrinsic(call, options).withSignature(filler(65))
  const args = concatHex([raw, bytesToHex(u32.enc(size(raw)))])
  const info = hexToBytes(await chain.callApi('TransactionPaymentApi_query_info', args, at.hash))
  const weightBytes = info.slice(0, -AFTER_WEIGHT_BYTES)
  const hasProofSize = runtime.metadata.decoded.lookup.some(({ path }) => path.join('::') === 'sp_weights::weight_v2::Weight')
  const { refTime, proofSize } = hasProofSize
    ? Struct({ refTime: compact, proofSize: compact }).dec(weightBytes)
    : { refTime: u64.dec(weightBytes), proofSize: 0 }
  return { weight: { refTime: String(refTime), proofSize: String(proofSize) }, fee: u128.dec(info.slice(-16)) }
}

/** Returns the weight of a multisig account’s call, and the highest fee that one approval of it is charged. */
export async function priceApproval(pricing: PricingContext, multisig: Multisig, intent: Intent, call: Uint8Array) {
  const { weight } = await priceCall(pricing, call)
  const step = { kind: 'approve', intent, timepoint: { height: 1, index: 1 }, maxWeight: weight } as const
  const approval = callOfStep(pricing.runtime.metadata, step, multisig, multisig.signatories[0] ?? '0x', call)
  return { weight, fee: (await priceCall(pricing, approval)).fee }
}

/** Returns the deposits that a runtime reserves, in planck. Those of collections are 0 without an NFT pallet. */
export function depositsOf(metadata: Metadata) {
  checkWritable(metadata)
  const pallet = findDialect(metadata)?.pallet
  const constant = (from: string, ...names: string[]) => readConstant(metadata, from, ...names)
  const nftConstant = (...names: string[]) => (pallet ? constant(pallet, ...names) : 0n)
  return {
    existential: constant('Balances', 'ExistentialDeposit'),
    multisig: (threshold: number) => constant('Multisig', 'DepositBase') + BigInt(threshold) * constant('Multisig', 'DepositFactor'),
    proxyBase: constant('Proxy', 'ProxyDepositBase'),
    proxy: constant('Proxy', 'ProxyDepositFactor'),
    collection: nftConstant('CollectionDeposit', 'ClassDeposit'),
    item: nftConstant('ItemDeposit', 'InstanceDeposit'),
    /** The deposit for the largest attribute: a feed with its 32-byte key and 64-byte value. */
    attribute: nftConstant('AttributeDepositBase') + 96n * nftConstant('DepositPerByte'),
  }
}

/** What a deployment costs on a Substrate chain, in planck. Fees are upper bounds, because unused weight is refunded. */
export interface SubstrateCosts {
  openingFee: bigint
  /** What stays in the founders’ and the deployment’s accounts, most of it reserved. */
  openingDeposit: bigint
  updateFee: bigint
  rotationFee: bigint
}

/** Estimates a deployment’s costs from the chain’s fees and deposits now. A call is priced like a feed, since its weight is not known yet. */
export async function estimateCosts(
  chain: SubstrateChain,
  { n, q, feeds, calls }: { n: number; q: number; feeds: number; calls: number },
): Promise<SubstrateCosts> {
  const at = await chain.final()
  const runtime = await chain.runtimeAt(at.hash)
  const { metadata } = runtime
  const { existential, proxyBase, proxy, collection, item, attribute } = depositsOf(metadata)
  const pricing = { chain, runtime, at }
  const id = filler(32)
  const keys = Array.from({ length: n }, (_, index) => filler(33, index))
  const multisig = multisigOf(keys, id)
  const context = { metadata, deployment: id, holders: { committee: id, controller: id }, controller: id, workers: keys.map(() => 0) }
  const feeOf = async (intent: Intent) => BigInt(q) * (await priceApproval(pricing, multisig, intent, callOfIntent(intent, context))).fee
  const update = { account: { address: id, founderKeys: keys, height: 1, index: 1, collection: 1 }, counter: 1, lastBlock: 1 }
  if (!findDialect(metadata)) {
    const [handoverFee, accountFee, transfer] = await Promise.all([
      feeOf({ kind: 'handover', ...update, account: { ...update.account, collection: NO_COLLECTION }, nextKeys: keys }),
      feeOf({ kind: 'create_account' }),
      priceCall(pricing, transferCall(metadata, id, 10n ** 12n)),
    ])
    // A handover changes at least as many proxies as a delivery. Each call is priced like a transfer.
    return {
      openingFee: accountFee + handoverFee + BigInt(n + 3) * transfer.fee,
      openingDeposit: 2n * existential + proxyBase + BigInt(2 + countRecordEntries(n)) * proxy,
      updateFee: handoverFee + BigInt(q * Math.max(1, calls)) * transfer.fee,
      rotationFee: handoverFee + BigInt(2 * n) * transfer.fee,
    }
  }
  const ids = { deployment: id, bundle: id, run: id, payloadHash: id, setHash: id, receiver: receiverOf(1, id) }
  const report = { ...ids, slot: 0, deliveryGas: 0, setVersion: '0', observedAt: '0', validUntil: '0' }
  const reports = Array.from({ length: Math.max(1, feeds + calls) }, () => ({ report, payload: filler(68, 0), signatures: [] }))
  const [updateFee, handoverFee, accountFee, collectionFee, transfer] = await Promise.all([
    feeOf({ kind: 'deliver', ...update, reports }),
    feeOf({ kind: 'handover', ...update, nextKeys: keys }),
    feeOf({ kind: 'create_account' }),
    feeOf({ kind: 'create_collection', account: update.account, collection: 1 }),
    priceCall(pricing, transferCall(metadata, id, 10n ** 12n)),
  ])
  return {
    openingFee: accountFee + collectionFee + handoverFee + BigInt(n + 4) * transfer.fee,
    // Besides the feeds, the collection has the mark and the list of workers as attributes.
    openingDeposit: 2n * existential + proxyBase + 2n * proxy + collection + item + BigInt(feeds + 2) * attribute,
    updateFee,
    rotationFee: handoverFee + BigInt(2 * n) * transfer.fee,
  }
}
