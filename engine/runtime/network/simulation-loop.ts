import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { Strike } from '../../network/offences/strike'
import { epochOf } from '../../schedule/due'
import type { NetworkPlayer } from '../../world'
import { type PollContext, startPollLoop } from '../async/poll-loop'
import type { RuntimeWorld } from '../world'
import { judgeRuns, type WorkOut } from './judge-runs'
import { blockAt, lookBlocks, usualBlockMs } from './pace'

/** An engine that has just begun has better things to do. */
const firstMs = 20_000
const leadAgainMs = 10_000
/** After so many blocks the whole state is written down: until then they are played again after a restart. */
const blocksAState = 1_200
/** Those who look at workers see them as they were so many blocks ago, at most. */
const blocksACensus = 100
/** After a machine slept, the network does not make up for more looks than this. */
const maxLooks = 10

const restFactor = 3

/** How the network is played. */
export interface PlayOptions {
  blockMs?: number | undefined
  afterMs?: number
}

/** Plays the installation’s simulated network, until stopped. Of all engines one does; when it dies another goes on from what is stored. */
export function startSimulationLoop(
  { store, clock, log, roster, workOut }: Pick<RuntimeWorld, 'store' | 'clock' | 'log' | 'roster'> & { workOut: WorkOut },
  createPlayer: () => NetworkPlayer,
  { blockMs = usualBlockMs, afterMs = firstMs }: PlayOptions = {},
): { stop(): Promise<void> } {
  let playing: NetworkPlayer | undefined
  const lookMs = lookBlocks(blockMs) * blockMs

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

  /** Runs under way come first: after each run that is worked out again they have the engine to themselves for longer. */
  async function workOutGently(run: Hex, { sleep }: PollContext): Promise<Strike[]> {
    const beganMs = clock.monotonicMs()
    try {
      return await workOut(run)
    } finally {
      await sleep(restFactor * (clock.monotonicMs() - beganMs))
    }
  }

  async function play(player: NetworkPlayer, isLost: () => boolean, context: PollContext) {
    let { figures, slashes, stateBlock } = await open(player)
    let playedMs = clock.monotonicMs()
    let countedBlock = Number.NEGATIVE_INFINITY
    const isOver = () => context.signal.aborted || isLost()
    while (!isOver()) {
      await store.saveSlashes(slashes)
      const record = { ...figures, blockMs, atMs: clock.nowMs() }
      // Committees of the next epoch are drawn from who is online now. With many runs to judge, the next look ends one later.
      const endsEpoch = epochOf(record.atMs) !== epochOf(record.atMs + 2 * lookMs)
      const isDue = figures.blocks - stateBlock >= blocksAState || endsEpoch
      const saved = isDue ? await player.save() : undefined
      if (isOver()) return
      await store.saveNetwork(record, saved)
      if (isDue) stateBlock = figures.blocks
      // Whoever was just punished finds it on its page.
      if (figures.blocks - countedBlock >= blocksACensus || slashes.length > 0) {
        await store.saveCensus(await player.count(), record.atMs)
        await store.saveGovernance(await player.govern(), record.atMs)
        countedBlock = figures.blocks
      }
      await context.sleep(lookMs - (clock.monotonicMs() - playedMs))
      if (isOver()) return
      const due = Math.floor((clock.monotonicMs() - playedMs) / blockMs)
      const blocks = Math.min(due, maxLooks * lookBlocks(blockMs))
      playedMs = due > blocks ? clock.monotonicMs() : playedMs + blocks * blockMs
      const look = { block: figures.blocks, nowMs: clock.nowMs(), monotonicMs: clock.monotonicMs, withinMs: lookMs, isOver, log }
      const works = await judgeRuns(store, (run) => workOutGently(run, context), look)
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
    playing = createPlayer()
    try {
      await play(playing, () => isLost, context)
    } finally {
      await Promise.allSettled([playing.stop(), lease.release()])
    }
  }

  const onError = (message: string) => log(`The simulated network: ${message}`)
  const loop = startPollLoop({ clock, onError, initialDelayMs: afterMs, retryMs: leadAgainMs }, async (context) => {
    await lead(context)
    return leadAgainMs
  })
  return {
    async stop() {
      const done = loop.stop()
      // Whatever it is at follows from what is stored.
      await playing?.stop().catch(() => {})
      await done
    },
  }
}
