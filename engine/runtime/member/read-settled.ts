import { writeDecimal } from '../../../bricks/kit'
import type { MemberTask } from '../../interfaces'
import type { ResolvedTarget } from '../../protocol/attest/attestation'
import { settledKeys } from '../../protocol/attest/settled-feeds'
import { isValidPendingWrite } from '../../protocol/delivery/pending-writes'
import type { SettledRead } from '../../protocol/observe/observation'
import { decodeFeedWrites, type FeedWrite } from '../../protocol/settle/feed-writes'
import { findBrick } from '../../workflow/compile/resolve'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { waitAtMost } from '../async/wait-at-most'
import { type FeedReader, targetReaderOf } from '../runs/target-reader'
import type { MemberDeps } from './deps'
import { createIdentityMemo } from './identity-memo'
import { refuse } from './refuse'
import type { VerifiedTask } from './verify-task'

type Reads = Record<string, SettledRead>

/** A feed that bricks compare with. `key` is `<settle step>/<target index>`. */
interface GuardedFeed {
  key: string
  node: string
  target: ResolvedTarget
  decimals: number
  /** The value that passed its gate last, if the state says so. */
  lastPass: SettledRead
  /** Whether a brick such as Jump limit has no reference in its state, and would let any value pass without this feed’s. */
  isOnlyReference: boolean
}

/** Once one chain has answered, the others get this long. */
const SLOW_CHAIN_MS = 3_000

const memoizeReads = createIdentityMemo<Reads>()

/**
 * Reads the value of each feed for the bricks that compare against it (`state.reads`). Simulated members in one thread use the same chain
 * clients, so they share the reads.
 */
export const readSettled = (task: MemberTask, verified: VerifiedTask, deps: MemberDeps): Promise<Reads> =>
  memoizeReads([verified, task.run, task.prepared, task.state, deps], async () => {
    const feeds = guardedFeedsOf(task, verified)
    if (feeds.length === 0) return {}
    return readLatest(task, feeds, deps)
  })

function guardedFeedsOf({ prepared, state }: MemberTask, { bundle, catalogue }: VerifiedTask): GuardedFeed[] {
  const decimalsOf = new Map(bundle.content.settlements.toReversed().map(({ node, feed }) => [node, feed?.decimals]))
  const feeds = new Map<string, GuardedFeed>()
  for (const { id, brick, version, guards = [] } of bundle.content.plan.steps)
    for (const key of settledKeys(guards, prepared.targets)) {
      const [node = '', index = ''] = key.split('/')
      const target = prepared.targets[node]?.[Number(index)]
      const decimals = decimalsOf.get(node)
      if (!target || decimals === undefined) throw refuse(`There is no feed at ${key}.`)
      const { gate, hold } = findBrick(catalogue, brick, version)?.flow ?? {}
      const own = ownEntryOf(state.values, id)
      const earlier = feeds.get(key)
      // With several gates before a feed, the state does not say which of them wrote last.
      const lastPass = earlier ? null : (gate?.lastPass(own) ?? null)
      const isOnlyReference = earlier?.isOnlyReference || (hold !== undefined && !hold.hasReference(own))
      feeds.set(key, { key, node, target, decimals, lastPass, isOnlyReference })
    }
  return [...feeds.values()]
}

/** Starts to read the feeds of each chain in its latest block. */
function readByChain(
  feeds: readonly GuardedFeed[],
  deps: MemberDeps,
  read: (reader: FeedReader, feed: GuardedFeed) => Promise<SettledRead>,
): Promise<Reads>[] {
  return [...new Set(feeds.map(({ target }) => target.chain))].map(async (chain) => {
    const own = feeds.filter(({ target }) => target.chain === chain)
    const reader = await targetReaderOf(deps, chain)?.feeds()
    if (!reader) throw refuse(`There is no feed at ${own[0]?.key}.`)
    return Object.fromEntries(await Promise.all(own.map(async (feed) => [feed.key, await read(reader, feed)] as const)))
  })
}

/** Returns the newer of each feed’s value in the latest block and its pending write. A chain that is slow or down delays no other. */
async function readLatest(task: MemberTask, feeds: readonly GuardedFeed[], deps: MemberDeps): Promise<Reads> {
  const pending = pendingWritesOf(task, deps)
  function pendingOf({ target, isOnlyReference }: GuardedFeed): CheckedWrite | undefined {
    const write = pending.get(`${target.chain}/${target.receiver}`)
    // The write of a previous committee cannot be verified. The next scheduled run corrects what it leaves, but no further message may
    // come, so a queued run counts the feed as empty, and writes it.
    return write?.isVerified || (task.prepared.queue && !isOnlyReference) ? write : undefined
  }
  const reads: Reads = {}
  const chains = readByChain(feeds, deps, async (reader, feed) => {
    const write = pendingOf(feed)
    if (write && (await reader.observedAtMs(feed.target)) <= write.observedAtMs) return toRead(write, feed)
    return reader.value(feed.target, feed.decimals)
  }).map(async (reading) => void Object.assign(reads, await reading))
  await Promise.any(chains).catch(() => Promise.all(chains))
  if (chains.length > 1) await waitAtMost(deps.clock, SLOW_CHAIN_MS, Promise.allSettled(chains))
  // A step writes the same value to all of its targets, so members that can read a chain and those that cannot usually still agree.
  const twinOf = (feed: GuardedFeed) => feeds.find(({ key, node }) => node === feed.node && key in reads)
  if (feeds.some((feed) => feed.isOnlyReference && !twinOf(feed))) await Promise.all(chains)
  function assume(feed: GuardedFeed): SettledRead | undefined {
    const [write, twin] = [pendingOf(feed), twinOf(feed)]
    return write ? toRead(write, feed) : twin ? reads[twin.key] : feed.lastPass
  }
  return Object.fromEntries(feeds.map((feed) => [feed.key, (feed.key in reads ? reads[feed.key] : assume(feed)) ?? null]))
}

type CheckedWrite = FeedWrite & { isVerified: boolean }

/** Returns the newest pending write by `<chain>/<feed>`. */
function pendingWritesOf({ run, deployment, prepared }: MemberTask, { recover }: MemberDeps): Map<string, CheckedWrite> {
  const { committee, queue, pendingWrites = [] } = prepared
  const context = { deployment: deployment.id, startMs: queue?.startedMs ?? run.dueMs, committee }
  const writes = pendingWrites.flatMap((pending) => {
    const isVerified = isValidPendingWrite(pending, context, recover)
    return decodeFeedWrites({ ...pending, receiver: pending.report.receiver }).map((write) => ({
      ...write,
      isVerified,
      chain: pending.chain,
    }))
  })
  return new Map(writes.sort((a, b) => a.observedAtMs - b.observedAtMs).map((write) => [`${write.chain}/${write.feed}`, write]))
}

/** A feed keeps its time in seconds. */
const toRead = ({ answer, observedAtMs, isVerified }: CheckedWrite, { decimals }: GuardedFeed): SettledRead =>
  isVerified ? { amount: writeDecimal({ coefficient: answer, scale: decimals }), updatedAtMs: observedAtMs - (observedAtMs % 1_000) } : null
