import { compact } from '@polkadot-api/substrate-bindings'
import { bytesToHex, concatHex, type Hex, numberToHex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import { assetHub } from '../../../../bricks/kit/substrate/asset-hub.fixture'
import { encodeMark, type Mark } from '../../../protocol/polkadot/feed-value'

export const BLOCK_MS = 6_000
export const FINAL = 10_000
export const runOf = (number: number): Hex => numberToHex(number, { size: 32 })
export const markOf = (number: number): Mark => ({ run: runOf(number), observedAtMs: number * BLOCK_MS })

/** A chain on which each mark is delivered in the block of its time, and whose node keeps the states from the block `oldest` on. */
export function chainWithMarks(marks: readonly Mark[], oldest = 0) {
  async function block(number: number) {
    if (number < oldest) throw new Fault('block_pruned', 'State already discarded.', { remedy: '' })
    return { number, hash: number, timeMs: number * BLOCK_MS }
  }
  async function storage(_key: unknown, number: number) {
    const mark = marks.findLast(({ observedAtMs }) => observedAtMs <= number * BLOCK_MS)
    return mark ? concatHex([bytesToHex(compact.enc(40)), encodeMark(mark), `0x${'00'.repeat(17)}`]) : null
  }
  return {
    settings: {},
    block,
    blockHash: async () => null,
    storage,
    final: () => block(FINAL),
    runtimeAt: async () => ({ metadata: assetHub }),
  }
}
