import { Fault } from '../../../bricks/kit'
import type { QueuedSighting, WatchSession } from '../../adapters/prisma/store'
import { requireBlock } from '../../protocol/chain-watch/blocks'
import { EVENT_RETRY_DAYS, MAX_EVENT_RETRY_AGE_MS } from '../../protocol/chain-watch/event-retry'
import type { ChainReader } from '../../protocol/chain-watch/reader'
import { createLogSearch } from '../../protocol/chain-watch/search-logs'
import { triggerItem } from '../../protocol/record/lost-work'
import { markProgress } from '../async/stuck-loops'
import { skippedRun } from '../runs/new-run'
import { withRestoreWarning } from '../runs/open-items'
import { createCachedChainReader } from './cached-chain-reader'
import { type ChainTriggerDeps, type Step, type StepResult, watchOf } from './deps'
import { findOwnWrite } from './loop-detection'
import { createSubstrateStepper } from './step-substrate-events'
import { stepEvents, stepsOfKind } from './take-step'

/**
 * Searches the blocks that a chain’s triggers have left out as pruned, if a node now serves them. Later events have run meanwhile, so each
 * event that is found becomes an open item, and its owner decides whether to retry it.
 */
export async function searchPrunedGaps(
  deps: ChainTriggerDeps,
  readerOn: (chain: string) => ChainReader,
  chain: string,
  signal?: AbortSignal,
) {
  const { store, clock } = deps
  const reader = createCachedChainReader(readerOn(chain))
  const search = createLogSearch(reader)

  async function take(step: Step): Promise<StepResult | undefined> {
    const [substrate] = stepsOfKind('substrate-event', [step])
    if (substrate) return createSubstrateStepper(reader, [substrate], clock.nowMs(), false)(substrate)
    return (await stepEvents(reader, search, stepsOfKind('event', [step]), clock.nowMs()))[0]
  }

  async function openItem({ deployment, version }: WatchSession, { key, sighting }: QueuedSighting) {
    const why = {
      code: 'event_pruned',
      reason: `The event in block ${sighting.block.number} of ${chain} was found late, because its block had been pruned.`,
      remedy: withRestoreWarning(
        deps,
        sighting.block,
        `Retry the open item, within ${EVENT_RETRY_DAYS} days of the event. It runs after the events that followed it.`,
      ),
    }
    const start = { deployment, version, triggerKey: key, input: sighting, dueMs: clock.nowMs(), atMs: clock.nowMs() }
    await store.recordRun({ ...skippedRun(start, why), openItems: [{ ...triggerItem(why), canRetry: true }] })
  }

  for (const gap of await store.prunedGaps(chain, clock.nowMs() - MAX_EVENT_RETRY_AGE_MS)) {
    const cursor = { deployment: gap.deployment, version: gap.version, sinceMs: 0, changedMs: 0, place: null, problem: null }
    try {
      const watch = await watchOf(deps, cursor)
      if (watch.chain !== chain) continue
      const isRequest = watch.kind === 'event' && watch.requests !== undefined
      let block = await requireBlock(reader, gap.first - 1)
      const final = await requireBlock(reader, gap.last)
      while (block.number < gap.last && !signal?.aborted) {
        markProgress(signal)
        const result = await take({ cursor, watch, final, place: { digest: watch.digest, block, from: block.number + 1, lookedMs: 0 } })
        if (!result || result.step.gap || result.place.block.number <= block.number) break
        for (const found of result.sighted)
          if (isRequest || !(await findOwnWrite(deps, readerOn, { ...cursor, sighting: found.sighting }))) await openItem(cursor, found)
        block = result.place.block
        await store.narrowGap(gap, block.number, clock.nowMs())
      }
    } catch (error) {
      // The nodes still do not serve these blocks, which the gap’s open item already says.
      if (!(error instanceof Fault)) throw error
    }
  }
}
