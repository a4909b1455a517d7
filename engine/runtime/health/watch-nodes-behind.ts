import type { NodeLag, NodeLagStore } from '../../adapters/prisma/store'
import type { Clock } from '../../interfaces'
import { type BlockTag, describeNodesBehind, type LaggingNode } from '../../protocol/health/nodes-behind'
import { type PollLoop, startPollLoop } from '../async/poll-loop'

const INTERVAL_MS = { usual: 15_000, suspect: 3_000 }
/** The backends of one URL can differ for a moment, so a lag is recorded only after this many checks in a row have found it. */
const MIN_CHECKS = 5
/** Listing what all deployments read is the costly part of a check. */
const RELIST_MS = 60_000

/** The dependencies of the check for nodes that are behind. */
export interface LagDeps {
  store: NodeLagStore
  clock: Clock
  /** The chains whose nodes can be behind. */
  chains(): readonly { id: string; name?: string }[]
  /** Lists the tags at which running deployments read. */
  listReads(): Promise<{ chain: string; tag: BlockTag }[]>
  /** Returns the nodes that are behind, none if the chain has a good node, and undefined if no node responds. */
  findBehind(chain: string, tag: BlockTag): Promise<LaggingNode[] | undefined>
  log(message: string, about?: { chain: string }): void
}

/** Records where running deployments have no node to read from, because all are behind, so that pages and health checks agree. */
export function watchNodesBehind({ store, clock, chains, listReads, findBehind, log }: LagDeps): PollLoop {
  const keyOf = ({ chain, tag }: Pick<NodeLag, 'chain' | 'tag'>) => `${chain} ${tag}`
  const streaks = new Map<string, number>()
  let reads = new Map<string, Pick<NodeLag, 'chain' | 'tag' | 'name'>>()
  let listedMs = Number.NEGATIVE_INFINITY

  async function relist() {
    const names = new Map(chains().map(({ id, name = id }) => [id, name]))
    const listed = names.size > 0 ? (await listReads()).filter(({ chain }) => names.has(chain)) : []
    reads = new Map(listed.map((read) => [keyOf(read), { ...read, name: names.get(read.chain) ?? read.chain }]))
    listedMs = clock.monotonicMs()
  }

  /** Returns whether a lag is suspected, but not recorded yet. */
  async function check(read: Pick<NodeLag, 'chain' | 'tag' | 'name'>, recorded: NodeLag | undefined): Promise<boolean> {
    const nodes = await findBehind(read.chain, read.tag)
    const streak = nodes?.length ? (streaks.get(keyOf(read)) ?? 0) + 1 : 0
    streaks.set(keyOf(read), streak)
    if (recorded && nodes?.length === 0) await store.clearNodeLag(read)
    if (!nodes?.length) return false
    if (!recorded && streak < MIN_CHECKS) return true
    await store.saveNodeLag({ ...read, nodes, sinceMs: recorded?.sinceMs ?? clock.nowMs() })
    if (!recorded) log(describeNodesBehind(read.name, nodes), { chain: read.chain })
    return false
  }

  const onError = (message: string) => log(`Checking whether RPC nodes are behind: ${message}`)
  return startPollLoop({ clock, onError, initialDelayMs: INTERVAL_MS.usual, retryMs: INTERVAL_MS.usual }, async () => {
    if (clock.monotonicMs() - listedMs >= RELIST_MS) await relist()
    const recorded = new Map((await store.nodeLags()).map((lag) => [keyOf(lag), lag]))
    for (const [key, lag] of recorded) if (!reads.has(key)) await store.clearNodeLag(lag)
    const suspects = await Promise.all([...reads].map(([key, read]) => check(read, recorded.get(key))))
    return suspects.includes(true) ? INTERVAL_MS.suspect : INTERVAL_MS.usual
  })
}
