import type { Hex } from 'viem'
import type { ScanProblem } from '../../adapters/prisma/store'
import type { Http } from '../../interfaces'
import { readerOf } from '../../protocol/chain-watch/reader'
import { chainOverHttp, type LogSearchMode, searchingLogs } from '../../protocol/observe/chain-reads'
import { type PollLoop, type PollOptions, startPollLoop } from '../async/poll-loop'
import type { RuntimeDeps } from '../deps'
import { createCachedChainReader } from './cached-chain-reader'
import { pollSettingsOf } from './deps'
import { createProofFetcher } from './fetch-proofs'
import { createChainPoller } from './poll-chain'
import { startContractCreator } from './request-contracts'
import { createLogRescanner } from './rescan-logs'
import { searchPrunedGaps } from './search-gaps'
import { createRunStarter } from './start-runs'
import { createEventProofKeeper } from './store-event-proofs'

/** How often an engine that is not the leader tries to take the leader lock. */
const LEADER_RETRY_MS = 700
const RESCAN_INTERVAL_MS = 120_000
const GAP_INTERVAL_MS = 60_000
/** A chain is polled once per block, but within these bounds. */
const POLL_MS = { min: 1_000, max: 15_000 }
/** The local chain mines on demand and its requests are free, so its block height is polled this often. */
const LOCAL_POLL_MS = 150
/**
 * While sightings are queued, their queues are polled with exponential backoff from `min` to `max`. Empty queues are polled every `idle` ms,
 * which only serves to find sightings that another engine has queued.
 */
const QUEUE_POLL_MS = { min: 25, max: 1_000, idle: 10_000 }

/**
 * Follows one chain for all deployments that it triggers. The engine that holds the leader lock polls the chain and starts runs, and another
 * takes over when it dies. Every engine also rescans the blocks that the leader has passed. Call `kick` when deployments have changed.
 */
export function followChain(deps: RuntimeDeps, http: Http, chain: string): PollLoop {
  const options: PollOptions = { clock: deps.clock, onError: (message) => deps.log(`Following ${chain}: ${message}`, { chain }) }
  let leader: PollLoop | undefined

  const election: PollLoop = startPollLoop(options, async ({ signal, pause }) => {
    const lease = await deps.store.tryLead(`follow:${chain}`)
    if (!lease) return LEADER_RETRY_MS
    let isLost = false
    void lease.lost.then(() => {
      isLost = true
      election.kick()
    })
    leader = startLeader(deps, http, chain, options)
    while (!isLost && !signal.aborted) await pause(Number.POSITIVE_INFINITY)
    await leader.stop()
    await lease.release().catch(() => {})
    return 0
  })

  // The first rescan covers the whole backfill window, which would take too many requests within the strictest node’s block range.
  let rescanMode: LogSearchMode = 'longest'
  const rescanLogs = createLogRescanner(deps, readerOf(chainOverHttp(searchingLogs(http, () => rescanMode)), chain))
  const rescans = startPollLoop({ ...options, retryMs: RESCAN_INTERVAL_MS / 4 }, async ({ signal }) => {
    await rescanLogs(signal)
    rescanMode = 'all'
    leader?.kick()
    return RESCAN_INTERVAL_MS
  })

  return { kick: () => leader?.kick(), stop: async () => void (await Promise.all([election.stop(), rescans.stop()])) }
}

/** Starts the leader’s loops, which queue sightings, store their proofs, start their runs, search gaps, and create request contracts. */
function startLeader(deps: RuntimeDeps, http: Http, chain: string, options: PollOptions): PollLoop {
  const { clock } = deps
  const readerOn = (id: string) => readerOf(chainOverHttp(http), id)
  const cachedReader = createCachedChainReader(readerOf(chainOverHttp(searchingLogs(http, () => 'first')), chain))
  const poller = createChainPoller(deps, cachedReader)
  const proofs = createProofFetcher(deps, http, () => queueLoop.kick())
  const startNext = createRunStarter(deps, readerOn, chain, proofs)
  const creator = startContractCreator(deps, chain, options)
  let proofProblems: ReadonlyMap<Hex, ScanProblem> = new Map()
  let fullQueues: ReadonlySet<Hex> = new Set()
  let queueDelayMs = QUEUE_POLL_MS.min
  let last = { height: -1, atMs: Number.NEGATIVE_INFINITY, isBehind: false }

  const queueLoop: PollLoop = startPollLoop(options, async ({ signal }) => {
    const started = await startNext(signal)
    fullQueues = started.full
    proofProblems = started.problems
    queueDelayMs = started.hasAdvanced ? QUEUE_POLL_MS.min : Math.min(1.5 * queueDelayMs, QUEUE_POLL_MS.max)
    return started.isWaiting ? queueDelayMs : QUEUE_POLL_MS.idle
  })

  const keepEventProofs = createEventProofKeeper(deps, chain)
  const proofLoop = startPollLoop(options, ({ signal }) => keepEventProofs(signal).then(() => QUEUE_POLL_MS.idle))
  const gapLoop = startPollLoop(options, ({ signal }) => searchPrunedGaps(deps, readerOn, chain, signal).then(() => GAP_INTERVAL_MS))

  const chainLoop = startPollLoop(options, async ({ signal }) => {
    const atMs = clock.monotonicMs()
    const settings = pollSettingsOf(deps, chain)
    const everyMs = Math.min(Math.max(settings?.blockTimeMs ?? cachedReader.blockMs, POLL_MS.min), POLL_MS.max)
    const height = settings?.local ? await cachedReader.height().catch(() => last.height) : last.height
    const isDue = height !== last.height || atMs - last.atMs >= (settings?.local ? 2 * everyMs : everyMs)
    if (isDue) {
      cachedReader.renew()
      last = { ...last, height, atMs }
    }
    if (isDue || last.isBehind) {
      const { hasFound, isBehind } = await poller.pollOnce(fullQueues, new Map([...proofProblems, ...creator.problems]), signal)
      last.isBehind = isBehind
      if (hasFound) for (const loop of [queueLoop, proofLoop]) loop.kick()
    }
    if (last.isBehind) return 0
    return settings?.local ? LOCAL_POLL_MS : Math.max(1, last.atMs + everyMs - clock.monotonicMs())
  })

  return {
    kick() {
      poller.reload()
      queueLoop.kick()
      creator.kick()
    },
    stop: async () => void (await Promise.all([queueLoop.stop(), chainLoop.stop(), proofLoop.stop(), gapLoop.stop(), creator.stop()])),
  }
}
