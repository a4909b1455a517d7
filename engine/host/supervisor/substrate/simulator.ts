import { Bytes, Hex as HexBytes, Struct, str, Tuple, u32, Vector } from '@polkadot-api/substrate-bindings'
import { decodeMetadata } from '../../../../bricks/kit/substrate/metadata'
import { FAUCET, setBalance, signFaucetTransfer } from './accounts'
import { type Block, BlockTree } from './block-tree'
import { beginBlock, type Consensus } from './build-block'
import { CODE_KEY } from './genesis'
import { createPool } from './pool'
import { concat, fromHex, type Hex, storageKey, toHex } from './runtime/bytes'
import { loadRuntime } from './runtime/load-runtime'
import { Overlay } from './runtime/overlay'

const FAUCET_PLANCK = 10n ** 24n
/** How many blocks back an included extrinsic is still banned from the pool. */
const BAN_BLOCKS = 300
const EXTERNAL_SOURCE = 2
const RuntimeVersion = Struct({
  specName: str,
  implName: str,
  authoringVersion: u32,
  specVersion: u32,
  implVersion: u32,
  apis: Vector(Tuple(HexBytes(8), u32)),
  transactionVersion: u32,
})

export type Simulator = ReturnType<typeof createSimulator>

/**
 * Creates a parachain without a network: a real runtime executes every extrinsic, while consensus and the relay chain are simulated.
 * @param oldest the block that holds the whole state. The runtime in it is never upgraded.
 * @param onBlock is called before a new block becomes visible. If it throws, the block is discarded.
 */
export function createSimulator(oldest: Block, onBlock: (block: Block) => void = () => {}, consensus?: Consensus) {
  const tree = new BlockTree(oldest)
  const runtime = loadRuntime(oldest.changes.get(CODE_KEY) ?? '0x')
  const call = (method: string, input: Uint8Array, block = tree.head) => runtime.call(method, input, tree.stateAt(block)).output
  const version = RuntimeVersion.dec(call('Core_version', concat()))
  const rawMetadata = toHex(Bytes().dec(call('Metadata_metadata', concat())))
  const metadata = decodeMetadata(rawMetadata)
  const pool = createPool({
    validate: (extrinsic) =>
      call('TaggedTransactionQueue_validate_transaction', concat([EXTERNAL_SOURCE], fromHex(extrinsic), fromHex(tree.head.hash))),
    isIncluded: (extrinsic) => tree.best.slice(-BAN_BLOCKS).some(({ extrinsics }) => extrinsics.includes(extrinsic)),
  })
  let finalityLag = 0
  let finalized = oldest.number

  function addBlock(block: Block): Block {
    onBlock(block)
    tree.extend(block)
    finalized = Math.max(finalized, block.number - finalityLag)
    return block
  }

  /** Returns an account’s next nonce, counting its extrinsics in the pool. */
  function nextNonce(account: Hex): number {
    let nonce = u32.dec(call('AccountNonceApi_account_nonce', fromHex(account)))
    while (pool.provides(toHex(concat(fromHex(account), u32.enc(nonce))))) nonce++
    return nonce
  }

  return {
    tree,
    pool,
    version,
    metadata,
    rawMetadata,
    call,
    nextNonce,
    finalized: () => tree.byNumber(finalized) ?? tree.oldest,
    /** Makes finality stay `blocks` behind the head. A finalized block stays finalized. */
    setFinalityLag(blocks: number) {
      finalityLag = blocks
      finalized = Math.max(finalized, tree.head.number - blocks)
    },
    /** Reorganises the chain. Retracted extrinsics are lost, and finality moves back if the new head is below it. */
    setHead(block: Block) {
      tree.setHead(block)
      finalized = Math.min(finalized, block.number)
    },
    /** Builds a block with the extrinsics in the pool. */
    build(): Block {
      const block = beginBlock(runtime, tree.head, new Overlay(tree.stateAt(tree.head)), consensus)
      pool.drain(block.apply)
      return addBlock(block.finish())
    },
    /** Builds a block whose number is `count` higher, so that a delay can be tested. All earlier blocks are pruned. */
    skip(count: number): void {
      const parent = { ...tree.head, number: tree.head.number + count }
      const storage = new Overlay(tree.stateAt(tree.head))
      storage.set(storageKey('System', 'Number'), toHex(u32.enc(parent.number)))
      tree.restartAt(beginBlock(runtime, parent, storage, consensus).finish())
      finalized = tree.head.number
    },
    /** Builds a block without extrinsics in which these accounts get this free balance, and the faucet is refilled. */
    setBalances(accounts: readonly Hex[], planck: bigint): Block {
      const storage = new Overlay(tree.stateAt(tree.head))
      setBalance(metadata, storage, FAUCET, FAUCET_PLANCK)
      for (const account of accounts) setBalance(metadata, storage, account, planck)
      return addBlock(beginBlock(runtime, tree.head, storage, consensus).finish())
    },
    /** Submits a transfer from the faucet, and returns the extrinsic’s hash. */
    transfer: (to: Hex, planck: bigint) => pool.submit(signFaucetTransfer(metadata, { to, planck, nonce: nextNonce(FAUCET), version })),
  }
}
