import { Fault, type Finality, type SightedBlock } from '../../bricks/kit'
import type { BlockName, ChainReader } from './reader'

/** Whatever gives headers. */
export type Blocks = Pick<ChainReader, 'chain' | 'header'>

/** @throws {Fault} `block_missing`. */
export async function needBlock(blocks: Blocks, name: BlockName): Promise<SightedBlock> {
  const header = await blocks.header(name)
  if (header) return { number: header.number, hash: header.hash, timeMs: header.timeMs }
  throw new Fault('block_missing', `The node of ${blocks.chain} has no block ${name}.`, {
    remedy: typeof name === 'number' ? 'Use a node that keeps this history.' : 'Let the trigger count confirmations, or use another node.',
    retry: true,
  })
}

/** The newest block that is final enough. */
export async function finalBlock(blocks: Blocks, finality: Finality): Promise<SightedBlock> {
  if (typeof finality === 'string') return needBlock(blocks, finality)
  const head = await needBlock(blocks, 'latest')
  return finality === 0 ? head : needBlock(blocks, Math.max(0, head.number - finality))
}

/** A node that lacks one of so many newest blocks is behind, and has not let it go. */
const SURELY_KEPT = 256

/** The newest block before a time, going back from one; the oldest that the node keeps where it has none so old. */
export async function blockBefore(blocks: Blocks, newest: SightedBlock, timeMs: number): Promise<SightedBlock> {
  if (newest.timeMs < timeMs) return newest
  const isBefore = async (number: number) => {
    const block = await (newest.number - number < SURELY_KEPT ? needBlock(blocks, number) : blocks.header(number))
    return block === null || block.timeMs < timeMs
  }
  let after = newest.number
  let step = 1
  for (; after - step > 0 && !(await isBefore(after - step)); step *= 2) after -= step
  let before = Math.max(0, after - step)
  while (after - before > 1) {
    const middle = Math.floor((before + after) / 2)
    if (await isBefore(middle)) before = middle
    else after = middle
  }
  return needBlock(blocks, (await blocks.header(before)) ? before : after)
}
