import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { NetworkPlayer } from '../../interfaces'
import type { Strike } from '../../protocol/offences/strike'
import { epochOf } from '../../protocol/schedule/due'
import { type PollContext, startPollLoop } from '../async/poll-loop'
import type { RuntimeDeps } from '../deps'
import { judgeRuns, type ReplayRun } from './judge-runs'
import { blockAt, blocksPerStep, DEFAULT_NETWORK_BLOCK_MS } from './pace'

/** The simulation starts this long after the engine, so that it does not compete with the backlog of runs. */
const START_DELAY_MS = 20_000
const LEADER_RETRY_MS = 10_000
/** The full state is stored every this many blocks. After a restart, the blocks since the last snapshot are simulated again. */
const BLOCKS_PER_SNAPSHOT = 1_200
/** The census, which the workers’ pages show, is refreshed every this many blocks. */
const BLOCKS_PER_CENSUS = 100
/** After the machine was suspended, the simulation catches up on at most this many steps. */
const MAX_CATCH_UP_STEPS = 10

const REPLAY_SLEEP_FACTOR = 3

/** Options of the simulation: its block time, and in `afterMs` the delay before it starts. */
export interface SimulationLoopOptions {
  blockMs?: number | undefined
  afterMs?: number
}

/**
 * Advances the installation’s simulated network until stopped. Only the engine with the leader lock does so. When it dies, another resumes
 * from the stored state.
 */
export function startSimulationLoop(
  { store, clock, log, roster, replayRun }: Pick<RuntimeDeps, 'store' | 'clock' | 'log' | 'roster'> & { replayRun: ReplayRun },
  createPlayer: () => NetworkPlayer,
  { blockMs = DEFAULT_NETWORK_BLOCK_MS, afterMs = START_DELAY_MS }: SimulationLoopOptions = {},
): { stop(): Promise<void> } {
  let activePlayer: NetworkPlayer | undefined
  const stepMs = blocksPerStep(blockMs) * blockMs

  async function open(player: NetworkPlayer) {
    const [record, stored, works] = await Promise.all([store.network(), store.networkState(), store.networkWorks()])
    try {
      const from = { ...roster, state: stored?.state ?? null, block: record ? blockAt(record, clock.nowMs()) : 0, works }
      return { ...(await player.open(from)), stateBlock: stored?.block ?? 0 }
    } catch (error) {
      const { code, message, remedy } = Fault.from(error)
      if (code !== 'network_damaged') throw error
      log(`The simulated network: ${message} ${remedy}`)
      return { ...(await player.open({ ...roster, state: null, block: 0, works: [] })), stateBlock: Number.NEGATIVE_INFINITY }
    }
  }

  /** Replays a run, then sleeps several times as long as the replay took, so that active runs keep most of the CPU. */
  async function replayThrottled(run: Hex, { sleep }: PollContext): Promise<Strike[]> {
    const beganMs = clock.monotonicMs()
    try {
      return await replayRun(run)
    } finally {
      await sleep(REPLAY_SLEEP_FACTOR * (clock.monotonicMs() - beganMs))
    }
  }

  async function play(player: NetworkPlayer, isLost: () => boolean, context: PollContext) {
    let { figures, slashes, stateBlock } = await open(player)
    let simulatedUntilMs = clock.monotonicMs()
    let lastCensusBlock = Number.NEGATIVE_INFINITY
    const isOver = () => context.signal.aborted || isLost()
    while (!isOver()) {
      await store.saveSlashes(slashes)
      const record = { ...figures, blockMs, atMs: clock.nowMs() }
      // The next epoch’s committees are drawn from the stored roster, so a snapshot is taken just before an epoch ends. The check reaches
      // two steps ahead, because judging many runs can delay the next step by one.
      const endsEpoch = epochOf(record.atMs) !== epochOf(record.atMs + 2 * stepMs)
      const isDue = figures.blocks - stateBlock >= BLOCKS_PER_SNAPSHOT || endsEpoch
      const saved = isDue ? await player.save() : undefined
      if (isOver()) return
      await store.saveNetwork(record, saved)
      if (isDue) stateBlock = figures.blocks
      // A slash refreshes the census immediately, so that it appears on the worker’s page.
      if (figures.blocks - lastCensusBlock >= BLOCKS_PER_CENSUS || slashes.length > 0) {
        await store.saveCensus(await player.count(), record.atMs)
        await store.saveGovernance(await player.govern(), record.atMs)
        lastCensusBlock = figures.blocks
      }
      await context.sleep(stepMs - (clock.monotonicMs() - simulatedUntilMs))
      if (isOver()) return
      const due = Math.floor((clock.monotonicMs() - simulatedUntilMs) / blockMs)
      const blocks = Math.min(due, MAX_CATCH_UP_STEPS * blocksPerStep(blockMs))
      simulatedUntilMs = due > blocks ? clock.monotonicMs() : simulatedUntilMs + blocks * blockMs
      const judgeOptions = { block: figures.blocks, nowMs: clock.nowMs(), monotonicMs: clock.monotonicMs, withinMs: stepMs, isOver, log }
      const works = await judgeRuns(store, (run) => replayThrottled(run, context), judgeOptions)
      if (isOver()) return
      ;({ figures, slashes } = await player.play(blocks, works))
    }
  }

  async function lead(context: PollContext) {
    const lease = await store.tryLead('network')
    if (lease === null) return
    let isLost = false
    void lease.lost.then(() => {
      isLost = true
    })
    activePlayer = createPlayer()
    try {
      await play(activePlayer, () => isLost, context)
    } finally {
      await Promise.allSettled([activePlayer.stop(), lease.release()])
    }
  }

  const onError = (message: string) => log(`The simulated network: ${message}`)
  const loop = startPollLoop({ clock, onError, initialDelayMs: afterMs, retryMs: LEADER_RETRY_MS }, async (context) => {
    await lead(context)
    return LEADER_RETRY_MS
  })
  return {
    async stop() {
      const done = loop.stop()
      // The player can be terminated in mid-step, because its state can be rebuilt from the database.
      await activePlayer?.stop().catch(() => {})
      await done
    },
  }
}
