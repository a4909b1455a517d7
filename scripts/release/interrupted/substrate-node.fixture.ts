// A Substrate node without a runtime, whose blocks follow from the time. The local Asset Hub cannot replace it: it has no state trie
// for proofs, and its state is under the GPL.
import { bytesToHex, concat, type Hex, numberToBytes, numberToHex } from 'viem'
import { substrateChainId } from '../../../bricks/kit/chains/chain-id'
import { readPublishedMetadata } from '../../../bricks/kit/substrate/published-metadata/read.fixture'
import { TIMESTAMP_KEY } from '../../../engine/adapters/substrate/blocks'
import { RUNTIME_KEY } from '../../../engine/adapters/substrate/event-proof'
import { EVENTS_KEY } from '../../../engine/adapters/substrate/split-events'
import { buildStateTrie } from '../../../engine/adapters/substrate/state-trie.fixture'

/** All that a recording must keep of the chain. Recorded proofs depend on how blocks are derived from it, so never change that. */
export interface SubstrateHistory {
  genesisMs: number
  /** The blocks that have a `Balances.Transfer` event. */
  transferBlocks: number[]
}

const BLOCK_MS = 6_000
const FINALITY_LAG = 2
const PRUNED = { error: { code: 4003, message: 'Client error: UnknownBlock: State already discarded' } }

const littleEndian = (value: number | bigint, size: number) => bytesToHex(numberToBytes(value, { size }).reverse())
const hashOf = (block: number): Hex => concat([`0x${'ab'.repeat(28)}`, numberToHex(block, { size: 4 })])
/** A list of one record: extrinsic 2, pallet 10 with its event 2, two accounts, an amount, and no topics. */
const TRANSFER = concat(['0x04', '0x0002000000', '0x0a02', `0x${'a1'.repeat(32)}`, `0x${'b0'.repeat(32)}`, littleEndian(1, 16), '0x00'])

export const SUBSTRATE_CHAIN = substrateChainId(hashOf(0))

/** The result of `ReviveApi.balance` in a block. It needs more than one word of a U256. */
export const balanceAt = (block: number): bigint => BigInt(block) * 10n ** 18n

export function createSubstrateNode(history: SubstrateHistory, nowMs: () => number) {
  /** What the node can no longer read in the blocks that have a transfer. */
  const pruned = { balances: false, events: false }
  const head = () => Math.floor((nowMs() - history.genesisMs) / BLOCK_MS)
  const blockOf = (hash: unknown) => (typeof hash === 'string' ? Number.parseInt(hash.slice(-8), 16) : head())
  const hasTransfer = (hash: unknown) => history.transferBlocks.includes(blockOf(hash))
  const stateAt = (hash: unknown): Record<string, Hex> => ({
    [EVENTS_KEY]: hasTransfer(hash) ? TRANSFER : '0x00',
    [TIMESTAMP_KEY]: littleEndian(history.genesisMs + blockOf(hash) * BLOCK_MS, 8),
    [RUNTIME_KEY]: '0x0400',
  })

  function answer(method: string, [first, second, third]: unknown[]): object {
    switch (method === 'state_call' ? first : method) {
      case 'chain_getBlockHash':
        return { result: Number(first) > head() ? null : hashOf(Number(first ?? head())) }
      case 'chain_getFinalizedHead':
        return { result: hashOf(head() - FINALITY_LAG) }
      case 'chain_getHeader': {
        const number = blockOf(first)
        return { result: { number, parentHash: hashOf(Math.max(number - 1, 0)), stateRoot: buildStateTrie(stateAt(first)).stateRoot } }
      }
      case 'state_getStorage':
        return pruned.events && first === EVENTS_KEY && hasTransfer(second) ? PRUNED : { result: stateAt(second)[String(first)] ?? null }
      case 'state_getReadProof':
        return pruned.events && hasTransfer(second) ? PRUNED : { result: buildStateTrie(stateAt(second)) }
      case 'state_getRuntimeVersion':
        return { result: { specName: 'statemine', specVersion: 1_009_003, transactionVersion: 15 } }
      case 'Metadata_metadata_at_version':
        return { result: readPublishedMetadata('asset-hub-kusama') }
      case 'ReviveApi_balance':
        return pruned.balances && hasTransfer(third) ? PRUNED : { result: littleEndian(balanceAt(blockOf(third)), 32) }
      default:
        return { error: { code: -32_601, message: 'Method not found' } }
    }
  }
  return { answer, pruned, addTransfer: () => history.transferBlocks.push(head() + 1) }
}
