import type { MemberTask } from '../../interfaces'
import { settledKeys } from '../../protocol/attest/settled-feeds'
import type { SettledRead } from '../../protocol/observe/observation'
import { findBrick } from '../../workflow/compile/resolve'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { type ReadFeed, targetReaderOf } from '../runs/target-reader'
import type { MemberDeps } from './deps'
import { createIdentityMemo } from './identity-memo'
import { refuse } from './refuse'
import type { VerifiedTask } from './verify-task'

const memoizeReads = createIdentityMemo<Record<string, SettledRead>>()

/**
 * Reads the latest settled value of each feed for the bricks that compare against it (`state.reads`). All members get the same value,
 * because they read at the newest final block at or before the run’s start. While a queued write is not final, they take the value from the
 * signed state instead. Simulated members in one thread use the same chain clients, so they share the reads.
 */
export const readSettled = (task: MemberTask, verified: VerifiedTask, deps: MemberDeps): Promise<Record<string, SettledRead>> =>
  memoizeReads([verified, task.run, task.prepared, task.state, deps], () => readFeeds(task, verified, deps))

async function readFeeds(
  { run, prepared, state }: MemberTask,
  { bundle, catalogue }: VerifiedTask,
  deps: MemberDeps,
): Promise<Record<string, SettledRead>> {
  const { startedMs = run.dueMs, pendingWrite } = prepared.queue ?? {}
  const lastPasses = new Map<string, SettledRead>()
  for (const { id, brick, version, guards } of bundle.content.plan.steps)
    for (const key of guards ? settledKeys(guards, prepared.targets) : []) {
      const passed = findBrick(catalogue, brick, version)?.flow?.gate?.lastPass(ownEntryOf(state.values, id))
      // With several gates before a feed, the state does not say which of them wrote last.
      lastPasses.set(key, lastPasses.has(key) ? null : (passed ?? null))
    }
  const feeds = new Map(bundle.content.settlements.toReversed().map(({ node, feed }) => [node, feed]))
  // Finding the block takes several requests, so it is done once for each chain.
  const readers = new Map<string, Promise<ReadFeed> | undefined>()
  const entries = [...lastPasses].map(async ([key, passed]) => {
    if (pendingWrite) return [key, pendingWrite === 'last_pass' ? passed : null] as const
    const [node = '', index = ''] = key.split('/')
    const target = prepared.targets[node]?.[Number(index)]
    const feed = feeds.get(node)
    if (target && !readers.has(target.chain)) readers.set(target.chain, targetReaderOf(deps, target.chain)?.feedsAt(startedMs))
    const readFeed = target && (await readers.get(target.chain))
    if (!target || !feed || !readFeed) throw refuse(`There is no feed at ${key}.`)
    return [key, await readFeed(target, feed.decimals)] as const
  })
  return Object.fromEntries(await Promise.all(entries))
}
