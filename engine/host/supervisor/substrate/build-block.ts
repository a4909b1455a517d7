import { Blake2256, Bytes, compact, u64, Vector } from '@polkadot-api/substrate-bindings'
import type { Block } from './block-tree'
import { inherentData } from './inherents'
import { concat, fromHex, type Hex, storageKey, toHex, withLength } from './runtime/bytes'
import type { Runtime } from './runtime/load-runtime'
import type { Overlay } from './runtime/overlay'

/** The entries with which a runtime limits the rate of blocks. They are cleared, so that a block can be built at any time. */
const RATE_LIMITS = [
  storageKey('Timestamp', 'Now'),
  storageKey('Aura', 'CurrentSlot'),
  storageKey('AuraExt', 'SlotInfo'),
  storageKey('AuraExt', 'RelaySlotInfo'),
  storageKey('ParachainSystem', 'UnincludedSegment'),
  storageKey('ParachainSystem', 'AggregatedUnincludedSegment'),
]
const PRE_RUNTIME_DIGEST = 6

/** Encodes a header whose roots are still zero. */
export const blankHeader = (parentHash: Hex, number: number, digests: Uint8Array[] = []): Buffer =>
  concat(fromHex(parentHash), compact.enc(number), new Uint8Array(64), compact.enc(digests.length), ...digests)

/** Returns the engine id and payload of the digest that claims a block’s slot. */
export type Consensus = (runtime: Runtime, storage: Overlay, timeMs: number) => Uint8Array

const aura: Consensus = (runtime, storage, timeMs) => {
  const slot = BigInt(timeMs) / u64.dec(runtime.call('AuraApi_slot_duration', concat(), storage).output)
  return concat(Buffer.from('aura'), withLength(u64.enc(slot)))
}

/** Begins a child of `parent` and applies its inherents. `storage` is an overlay on the parent’s state, and receives the block’s changes. */
export function beginBlock(runtime: Runtime, parent: Block, storage: Overlay, consensus = aura) {
  const timeMs = Math.max(Date.now(), parent.timeMs + 1)
  const extrinsics: Hex[] = []

  /** Keeps the call’s writes only if `isAccepted` holds for its output. */
  function execute(method: string, input: Uint8Array, isAccepted = (_output: Uint8Array) => true): Uint8Array {
    const result = runtime.call(method, input, storage)
    if (isAccepted(result.output)) for (const [key, value] of result.storage.changes) storage.set(key, value)
    return result.output
  }

  /** Returns the encoded `TransactionValidityError` if the block cannot include the extrinsic. A call that fails is included. */
  function apply(extrinsic: Hex): Uint8Array | undefined {
    const output = execute('BlockBuilder_apply_extrinsic', fromHex(extrinsic), ([isError]) => !isError)
    if (output[0] !== 0) return output.subarray(1)
    extrinsics.push(extrinsic)
    return undefined
  }

  function finish(): Block {
    const header = execute('BlockBuilder_finalize_block', concat())
    const hash = toHex(Blake2256(header))
    return { number: parent.number + 1, hash, parentHash: parent.hash, header: toHex(header), timeMs, extrinsics, changes: storage.changes }
  }

  for (const key of RATE_LIMITS) storage.set(key, null)
  const digest = concat([PRE_RUNTIME_DIGEST], consensus(runtime, storage, timeMs))
  execute('Core_initialize_block', blankHeader(parent.hash, parent.number + 1, [digest]))
  const { output } = runtime.call('BlockBuilder_inherent_extrinsics', inherentData(parent, timeMs), storage)
  for (const inherent of Vector(Bytes()).dec(output))
    if (apply(toHex(withLength(inherent))) !== undefined) throw new Error(`The runtime rejected an inherent of block ${parent.number + 1}.`)
  return { apply, finish }
}
