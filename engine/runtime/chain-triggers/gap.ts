import type { ChainWatch, SightedBlock } from '../../../bricks/kit'
import type { NewRun } from '../../interfaces'
import { EVENT_RETRY_DAYS, prunedGapKey } from '../../protocol/chain-watch/event-retry'
import { triggerItem } from '../../protocol/record/lost-work'
import { skippedRun } from '../runs/new-run'
import type { GapCause, Step } from './deps'

/** The cause of a gap whose blocks the chain’s nodes have pruned. It names no node, because guests and alerts show it. */
export const PRUNED_GAP: GapCause = {
  why: 'the chain’s nodes no longer keep their history',
  remedy: 'Check these blocks in an explorer. Add a node that keeps more history, so that the next outage loses nothing.',
}

const SEARCH_REMEDY = `Add an archive node on the Chains page within ${EVENT_RETRY_DAYS} days. These blocks are then searched, and each event becomes an open item that you can retry.`

/** Moves a step’s start past `block` without searching, and adds the omitted blocks to its gap. */
export function skipTo<Watch extends ChainWatch>(step: Step<Watch>, block: SightedBlock, cause: GapCause): Step<Watch> {
  const { cursor, place, watch } = step
  const from = Math.max(place.from, block.number + 1)
  if (block.number <= place.block.number) return { ...step, place: { ...place, from } }
  // After a reorg the step starts before its stored cursor. The blocks up to that cursor were searched, so they are no gap.
  const searchedTo = cursor.place?.digest === watch.digest ? Math.max(cursor.place.block.number, place.block.number) : place.block.number
  const causes = [...(step.gap?.causes ?? []).filter((other) => other !== cause), cause]
  return { ...step, place: { ...place, block, from }, gap: { first: step.gap ? step.gap.first : searchedTo + 1, causes } }
}

/** Returns the skipped run that records a step’s gap, or undefined if the trigger could not have fired in it. */
export function gapRun({ cursor: { deployment, version }, watch, place, gap }: Step, nowMs: number): NewRun | undefined {
  const every = watch.kind === 'block' ? watch.everyBlocks : 1
  const last = place.block.number
  if (!gap || Math.floor(last / every) <= Math.floor(((gap.first ?? 1) - 1) / every)) return undefined
  const start = { deployment, version, triggerKey: `${watch.brick}:gap:${gap.first ?? last}`, input: null, dueMs: nowMs, atMs: nowMs }
  const isSearchable = watch.kind === 'substrate-event' || (watch.kind === 'event' && !watch.proof)
  const key = isSearchable && gap.first !== null && gap.causes.includes(PRUNED_GAP) && prunedGapKey(gap.first, last)
  const why = {
    code: 'blocks_left_out',
    reason: `Nothing in blocks ${gap.first ?? 'up'} to ${last} of ${watch.chain} started a run: ${gap.causes.map(({ why }) => why).join(', or ')}.`,
    remedy: key ? SEARCH_REMEDY : (gap.causes.at(-1)?.remedy ?? ''),
  }
  // The next block replaces a missed one, but nothing replaces a missed event.
  return { ...skippedRun(start, why), ...(watch.kind !== 'block' && { openItems: [{ ...triggerItem(why), ...(key && { key }) }] }) }
}
