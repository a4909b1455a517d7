import { numberToHex } from 'viem'
import * as z from 'zod'
import { Fault, type Host, type Json, type SightedEvent } from '../../../bricks/kit'
import { transferEvent } from '../../../bricks/substrate-event/transfer.fixture'
import type { WallClock } from '../../interfaces'
import { readerOf } from '../../protocol/chain-watch/reader'

export const SUBSTRATE_CHAIN = `polkadot:${'ab'.repeat(16)}`

/** A Substrate chain in memory that makes a block every second of `clock`, and finalizes it two blocks later. It starts at block 1,000. */
export function simulateSubstrate(clock: WallClock) {
  const chain = {
    genesisS: Math.floor(clock.nowMs() / 1000) - 1_000,
    events: new Map<number, SightedEvent[]>(),
    /** The blocks whose events were requested. */
    scanned: [] as number[],
    /** Returns the excerpt of the watched event in a block’s state. */
    excerptAt: (_block: number): SightedEvent['excerpt'] => transferEvent(0n).excerpt,
    /** Returns the fault with which a request for a block fails. */
    refuse: (_method: string, _block: number): Fault | undefined => undefined,
    head: () => Math.floor(clock.nowMs() / 1000) - chain.genesisS,
    /** Adds transfers of these amounts, in DOT, to a block. */
    transfer(block: number, ...amounts: number[]) {
      const excerpt = chain.excerptAt(block - 1)
      chain.events.set(
        block,
        amounts.map((dot, position) => transferEvent(BigInt(dot) * 10n ** 10n, { index: 3 * position + 2, excerpt })),
      )
    },
  }
  /** Changing `genesisS` starts another history. The block’s number is in the last four bytes. */
  const hashOf = (number: number) => numberToHex((BigInt(chain.genesisS) << 32n) | BigInt(number), { size: 32 })
  const request: Host['chain']['request'] = async ({ method, params: [first, second, proof] }): Promise<Json> => {
    const name = z.union([z.string(), z.number()]).parse(method === 'phat_getExcerpt' ? second : first)
    const number = name === 'latest' ? chain.head() : name === 'finalized' ? chain.head() - 2 : Number(BigInt.asUintN(32, BigInt(name)))
    const fault = chain.refuse(method, number)
    // The proof of a block’s events is the block’s hash here.
    if (fault && String(proof) !== hashOf(number)) throw fault
    if (number > chain.head()) return null
    if (method === 'phat_getExcerpt') return { specVersion: 1, excerpt: chain.excerptAt(number) }
    const block = { number, hash: hashOf(number), parentHash: hashOf(Math.max(0, number - 1)), timeMs: (chain.genesisS + number) * 1000 }
    if (method === 'phat_getBlock') return block
    chain.scanned.push(number)
    return { block, events: chain.events.get(number) ?? [] }
  }
  return { chain, request, reader: readerOf({ request }, SUBSTRATE_CHAIN) }
}

/** Returns the adapter’s fault for a block whose state is gone. With `retry`, another node did not respond. */
export const prunedFault = (retry = false) => new Fault('block_pruned', 'The state is gone.', { remedy: 'Add an archive node.', retry })
