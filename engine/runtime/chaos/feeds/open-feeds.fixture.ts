import { getAbiItem, type Hex } from 'viem'
import { feedAbi } from '../../../contracts/abi.gen'
import { assessDeployments } from '../../health/assess-deployments'
import { tick } from '../../scheduler/tick'
import { secondGeneration } from '../../testing/second-generation.fixture'
import { signedMessage, started } from '../../testing/webhook.fixture'
import { type LaggingModel, openLaggingModel } from '../model/lagging-model.fixture'
import { count, type Tally } from '../model/ledger.fixture'
import { OPERATORS } from '../model/open-model.fixture'
import { createJudge } from './rule.fixture'
import type { Step } from './sequences.fixture'
import { BLOCK_MS, feedsGraph, INTERVAL_BLOCKS, INTERVAL_MS, type Reading, WORKFLOWS } from './workflows.fixture'

const FIRST_DUE_MS = Date.UTC(2027, 0, 1, 12)
const FIRST_READING: Reading = { first: 1_000, second: 1_000, spiky: 1_000, result: 0 }
const ANSWER_UPDATED = getAbiItem({ abi: feedAbi, name: 'AnswerUpdated' })

/** Deploys each workflow with each trigger. Two consecutive seeds give each of those both simulated workers and nodes. */
async function deploySubjects({ engine }: LaggingModel, seed: number) {
  const subjects = []
  for (const [at, { name: workflow, feeds: plans, isGroup }] of WORKFLOWS.entries())
    for (const isPushed of [false, true]) {
      const hasNodes = (seed + at + Number(isPushed)) % 2 === 0
      const name = `${workflow}, ${isPushed ? 'pushed' : 'scheduled'}, ${hasNodes ? 'four nodes' : 'simulated workers'}`
      const graph = feedsGraph(plans, isPushed ? null : `https://source-${at}.example.com/`)
      const terms = secondGeneration(hasNodes ? OPERATORS : [], isGroup && { group: true })
      const deployment = await engine.deploy(engine.createOwner(name), graph, terms)
      const { targets } = await engine.api().getDeployment(deployment)
      const feeds = plans.map((plan) => ({
        ...plan,
        address: targets[plan.field]?.[0]?.receiver,
        ...createJudge(plan, isPushed, plans.length === 1),
      }))
      subjects.push({ name, deployment, isPushed, feeds })
    }
  return subjects
}

/** Opens a model whose feeds exist and hold their first values. Its clock is then at a due time. */
export async function openFeeds(seed: number, finalityLag: number, tally: Tally) {
  let polled = { reading: FIRST_READING, atMs: 0 }
  let pushed = polled
  const request = async () => ({ status: 200, headers: {}, body: JSON.stringify(polled.reading), receivedAtMs: polled.atMs })
  const model = await openLaggingModel({ startMs: FIRST_DUE_MS - 2 * BLOCK_MS, blockTimeMs: BLOCK_MS, finalityLag, sources: { request } })
  const { clock, chain, engine } = model
  const subjects = await deploySubjects(model, seed)

  async function publish({ reading, isPushed }: Pick<Step, 'reading' | 'isPushed'>) {
    polled = { reading, atMs: clock.nowMs() }
    if (isPushed) pushed = polled
    for (const subject of subjects) {
      const { reading: current, atMs } = subject.isPushed ? pushed : polled
      for (const { field, offer } of subject.feeds) offer({ value: current[field], atMs }, clock.nowMs())
      if (isPushed && subject.isPushed)
        await started(engine.api().deliver(subject.deployment, signedMessage(JSON.stringify(reading), atMs)))
    }
  }

  async function play({ disturbance, ...market }: Step) {
    await publish(market)
    if (disturbance.kind === 'hang') return chain.mine(1)
    await tick(engine.deps())
    if (await engine.run(Number.POSITIVE_INFINITY, disturbance.kind === 'kill' ? disturbance.afterWrites : undefined)) count(tally, 'kills')
    if (disturbance.kind === 'drop') await chain.dropPending()
    await chain.mine(1)
    await engine.monitor()
    if (disturbance.kind !== 'reorg') return
    const before = (await readLogs()).length
    await chain.reorg(disturbance.depth, 0)
    if ((await readLogs()).length < before) count(tally, 'reorgs that remove writes')
    await engine.monitor()
  }

  const readLogs = () => chain.reader.getLogs({ event: ANSWER_UPDATED, fromBlock: 0n, strict: true })

  await chain.mine(1)
  await publish({ reading: FIRST_READING, isPushed: true })
  await tick(engine.deps())
  await model.whileMining(async () => {
    await engine.store.advanceQueues(clock.nowMs())
    const runs = await engine.database.dueRuns(clock.nowMs())
    await Promise.all(runs.map((run) => engine.register(run).then(() => engine.drive(run))))
  })
  await chain.mine(1)
  for (let block = 1; block < INTERVAL_BLOCKS; block++)
    await play({ reading: FIRST_READING, isPushed: false, disturbance: { kind: 'none' } })

  return {
    ...model,
    play,
    /** Returns each feed as the chain has it, with the health that its owner sees. */
    async inspect() {
      const [logs, healths] = await Promise.all([readLogs(), assessDeployments(engine.deps(), { isEngineUp: true })])
      const roundsOf = (address: Hex | undefined) =>
        logs
          .filter((log) => log.address.toLowerCase() === address)
          .map(({ args }) => ({ value: Number(args.current), atMs: Number(args.updatedAt) * 1_000 }))
      return subjects.flatMap(({ name, deployment, isPushed, feeds }) => {
        const awaitsResult = feeds.some(({ guard, address }) => guard === 'once' && roundsOf(address).length === 0)
        const shared = { deployment, isPushed, awaitsResult, hasNeighbours: feeds.length > 1, health: healths.get(deployment) }
        return feeds.map(({ field, address, judge }) => {
          const rounds = roundsOf(address)
          return { ...shared, name: `“${field}” of ${name}`, field, rounds, ...judge(rounds, clock.nowMs()) }
        })
      })
    },
    /** Describes a deployment’s newest runs, each with the step at which it was due. */
    async describeRuns(deployment: Hex): Promise<string[]> {
      const runs = (await engine.store.runs({ deployment, limit: 6 })).toReversed()
      return runs.map(
        ({ dueMs, status, reason }) => `run of step ${(dueMs - FIRST_DUE_MS - INTERVAL_MS) / BLOCK_MS} is ${status}: ${reason}`,
      )
    },
  }
}
