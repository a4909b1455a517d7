import { formatDuration, type SightedBlock } from '../../../bricks/kit'
import { type Blocks, blockBefore, finalBlock, needBlock } from '../../chain-watch/blocks'
import type { WatchCursor } from '../../chain-watch/place'
import type { PlannedWatch } from '../../chain-watch/sighting'
import type { ChainCursor } from '../../world'
import { skippedRun } from '../runs/new-run'
import { type FollowWorld, type Step, watchOf } from './world'

/** How many blocks are looked at again when the last one was replaced. Events are searched in ranges; blocks cost a question each. */
const REWIND = { event: 256, block: 32 }
/** A shorter break is no downtime, ms. */
const BREAK_MS = 60_000

/** Where a deployment goes on from: its first block, a way back after a reorganisation, or as far back as it makes up for. */
export async function beginStep(world: FollowWorld, blocks: Blocks, cursor: ChainCursor): Promise<Step> {
  const nowMs = world.clock.nowMs()
  const { watch } = await watchOf(world, cursor)
  const final = await finalBlock(blocks, watch.finality)
  const place = cursor.place?.digest === watch.digest ? cursor.place : await firstPlace(blocks, cursor, watch, nowMs)
  const step = { cursor, watch, final, place }
  if (watch.kind === 'state' || final.number < place.block.number) return step

  if (nowMs - place.lookedMs > Math.max(watch.backfillMs, BREAK_MS) && place.block.timeMs < final.timeMs - watch.backfillMs) {
    const why = `they are older than the ${formatDuration(watch.backfillMs)} that the trigger makes up for`
    const oldest = await blockBefore(blocks, final, final.timeMs - watch.backfillMs)
    if (oldest.number > place.block.number) return leaveOut(blocks, step, oldest, why, nowMs)
  }
  if (world.chains.get(watch.chain)?.settings.local && !(await blocks.header(place.block.number)))
    return leaveOut(blocks, step, await blockBefore(blocks, final, place.block.timeMs), 'the local chain keeps them no more', nowMs)

  if ((await needBlock(blocks, place.block.number)).hash === place.block.hash) return step
  return { ...step, place: { ...place, block: await needBlock(blocks, Math.max(place.from - 1, place.block.number - REWIND[watch.kind])) } }
}

/** From the second in which it was deployed or resumed. With other settings, from where the last version stood, if that is earlier. */
async function firstPlace(
  blocks: Blocks,
  { place, sinceMs, changedMs }: ChainCursor,
  { digest }: PlannedWatch,
  nowMs: number,
): Promise<WatchCursor> {
  const head = await needBlock(blocks, 'latest')
  // The clock of a chain for trials may have been set ahead.
  const aheadMs = head.timeMs - nowMs > BREAK_MS ? head.timeMs - nowMs : 0
  const before = await blockBefore(blocks, head, Math.floor(((place ? changedMs : sinceMs) + aheadMs) / 1000) * 1000)
  const block = place && place.block.number < before.number ? place.block : before
  return { digest, from: block.number + 1, block, lookedMs: place?.lookedMs ?? sinceMs }
}

async function leaveOut(blocks: Blocks, step: Step, upTo: SightedBlock, why: string, nowMs: number): Promise<Step> {
  const { cursor, watch, final, place } = step
  const every = watch.kind === 'block' ? watch.everyBlocks : 1
  // The newest block that was due runs in any case.
  const due = final.number - (final.number % every)
  const isDueAmong = due > place.block.number && due <= upTo.number && (await blocks.header(due - 1)) !== null
  const block = isDueAmong ? await needBlock(blocks, due - 1) : upTo
  const moved = { ...step, place: { ...place, block, from: block.number + 1 } }
  if (Math.floor(block.number / every) === Math.floor(place.block.number / every)) return moved
  const first = place.block.number + 1
  const { deployment, version } = cursor
  const start = { deployment, version, triggerKey: `${watch.brick}:gap:${first}`, input: null, dueMs: nowMs, atMs: nowMs }
  const gap = skippedRun(start, {
    code: 'blocks_left_out',
    reason: `Nothing in blocks ${first} to ${block.number} of ${watch.chain} started a run: ${why}.`,
    remedy: 'Look at these blocks in an explorer. Let the trigger make up for longer, and keep an engine and a node running.',
  })
  return { ...moved, gap }
}
