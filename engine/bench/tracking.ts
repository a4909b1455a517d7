// Replays synthetic falls in real time: a crash into a single feed and a group of 20, and a collapse and a depeg into the feeds that the
// product proposes. A plain script polls at the same times. The chain has 2 s blocks that are final after 64. Every figure but the
// backtest’s comes from its logs. A missed target gives the exit code 1.
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { formatUnits, getAbiItem, type Hex, zeroAddress } from 'viem'
import { startTicker } from '../../app/_editor/empty/guided-feed.fixture'
import { bricks } from '../../bricks'
import { providePrograms } from '../../scripts/build/programs.mjs'
import { backtest } from '../analysis/backtest/backtest'
import { feedAbi } from '../contracts/abi.gen'
import { startEngine } from '../host/start/start-engine'
import { bundleOf, deployGraph, FULL_SIZE, openInstallation, readerOf, termsOf } from '../runtime/testing/installation.fixture'
import { openTestEngine } from '../runtime/testing/test-engine.fixture'
import { catalogueOf } from '../workflow/compile/resolve'
import type { Graph } from '../workflow/graph/graph'
import { BLOCK_S, startLaggingChain } from './lagging-chain'
import { print, quantile } from './print'
import { CRASH, type Point } from './tracking/crash'
import { EVENTS, marketPrice } from './tracking/events'
import { measureTracking, THRESHOLD_PERCENT } from './tracking/measure'
import { DECIMALS, openPlainScript } from './tracking/plain-script'
import { INTERVAL_MS, openReplay, type Replay } from './tracking/replay'
import { PROPOSED_FEEDS, pairsGraph, withInterval } from './tracking/workflows'

const PAIRS = 20
const MAX_SETUP_POLLS = 20
/** The defaults of `phat deploy`. */
const [MEMBERS, VALIDITY_MS] = [7, 600_000]
const TARGETS = { outsideRatio: 1.2, writesError: 0.1 }
const ANSWER_UPDATED = getAbiItem({ abi: feedAbi, name: 'AnswerUpdated' })

const crash = await openReplay(
  Array.from({ length: PAIRS }, () => CRASH),
  0,
)
const cases = EVENTS.flatMap((event) => PROPOSED_FEEDS.map((feed) => ({ event, ...feed })))
const proposed = await Promise.all(
  cases.map(async ({ event, name, markets, build }, index) => {
    // Each case polls at its own time within the interval, as deployments do with Interval’s default jitter.
    const replay = await openReplay([event], ((index + 1) * INTERVAL_MS) / (cases.length + 1))
    const startMarket = (at: number) => startTicker(() => marketPrice(event, replay.priceNow(0), at, markets))
    const tickers = await Promise.all(Array.from({ length: markets }, (_, at) => startMarket(at)))
    return { name: `${event.name}, ${name}`, replay, tickers, graph: await build(tickers.map(({ origin }) => origin)) }
  }),
)
const servers = [crash.source, ...proposed.flatMap(({ replay, tickers }) => [replay.source, ...tickers])]
const allow = servers.map(({ host }) => host)
await providePrograms(path.resolve(import.meta.dirname, '../..'))
const [base, { anvil, chain }] = await Promise.all([openInstallation({ allow }, FULL_SIZE), startLaggingChain()])
const engine = openTestEngine({ ...base.settings, chains: [...base.settings.chains, chain] }, { run: startEngine })
const reader = readerOf({ anvil })

/** A deployment’s feeds, which follow the first pairs of a replay. */
interface Subject {
  name: string
  deployment: Hex
  feeds: Hex[]
}

async function deploy(name: string, workflow: Graph, replay: Replay): Promise<Subject> {
  const graph = withInterval(workflow, replay.schedule)
  const writes = graph.nodes.filter(({ brick }) => brick === 'feed-write')
  const deployment = await deployGraph({ ...base, engine }, graph, MEMBERS, {
    ...termsOf(bundleOf(graph), MEMBERS, chain.id),
    chains: { [chain.id]: { controller: zeroAddress, ...(writes.length > 1 && { group: true }) } },
    validityMs: VALIDITY_MS,
  })
  const { targets } = await engine.getDeployment(deployment)
  return { name, deployment, feeds: writes.map(({ id }) => targets[id]?.[0]?.receiver ?? zeroAddress) }
}

const logsOf = (address: Hex | Hex[]) => reader.getLogs({ address, event: ANSWER_UPDATED, fromBlock: 0n, strict: true })
const sum = (numbers: number[]) => numbers.reduce((total, one) => total + one, 0)
const seconds = (ms: number) => `${(ms / 1_000).toFixed(1)} s`

async function measure(feeds: Hex[], markets: Point[][], toMs: number) {
  const all = []
  for (const [pair, feed] of feeds.entries()) {
    const rounds = (await logsOf(feed)).map(async ({ blockNumber, args }) => ({
      atMs: Number((await reader.getBlock({ blockNumber })).timestamp) * 1_000,
      price: Number(formatUnits(args.current, DECIMALS)),
    }))
    all.push(measureTracking(markets[pair] ?? [], await Promise.all(rounds), toMs))
  }
  return {
    delaysMs: all.flatMap(({ delaysMs }) => delaysMs),
    outsideMs: sum(all.map(({ outsideMs }) => outsideMs)) / feeds.length,
    writes: sum(all.map(({ writes }) => writes)),
  }
}

/** The backtest’s first write is left out, because the feeds held the first price before the replay. */
async function predictWrites(market: Point[], { source, schedule }: Replay): Promise<number> {
  const history = { timesMs: market.map(({ atMs }) => atMs), values: market.map(({ price }) => `${price}`), label: 'Crash', notes: [] }
  const graph = withInterval(pairsGraph(source.origin, 1), schedule)
  const { points } = await backtest({ graph, catalogue: catalogueOf(bricks), history })
  return (points.find(({ isCurrent }) => isCurrent)?.count ?? Number.NaN) - 1
}

async function compare({ name, deployment, feeds }: Subject, replay: Replay, plainFeeds: Hex[], toMs: number) {
  const markets = replay.markets.slice(0, feeds.length)
  const [ours, plain] = await Promise.all([measure(feeds, markets, toMs), measure(plainFeeds.slice(0, feeds.length), markets, toMs)])
  const predicted = sum(await Promise.all(markets.map((market) => predictWrites(market, replay))))
  const [ratio, error] = [ours.outsideMs / plain.outsideMs, ours.writes / predicted - 1]
  for (const [label, q] of Object.entries({ median: 0.5, '95th percentile': 0.95, max: 1 }))
    print(`${name}: move → block, ${label}`, seconds(quantile(ours.delaysMs, q)), `script ${seconds(quantile(plain.delaysMs, q))}`)
  if (feeds.length === 1) print(`${name}: moves`, `${ours.delaysMs.length}`, ours.delaysMs.map(seconds).join(', '))
  print(`${name}: time outside the threshold`, seconds(ours.outsideMs), `per feed; script ${seconds(plain.outsideMs)}`)
  print(`${name}: that time ÷ the script’s`, ratio.toFixed(2), `at most ${TARGETS.outsideRatio}`)
  print(`${name}: writes`, `${ours.writes}`, `backtest ${predicted}, script ${plain.writes}`)
  print(`${name}: difference from the backtest`, `${(100 * error).toFixed(1)} %`, `within ${100 * TARGETS.writesError} %`)
  // Later runs do not count, because the backtests block this process, which also serves the sources.
  const runs = (await engine.listRuns({ deployment, limit: 100 })).filter(({ endedMs }) => endedMs !== null && endedMs <= toMs)
  const unsuccessful = runs.filter(({ status }) => status === 'refused' || status === 'failed')
  print(`${name}: refused or failed runs`, `${unsuccessful.length}`, unsuccessful[0]?.reason ?? '')
  if (!(ratio <= TARGETS.outsideRatio && Math.abs(error) <= TARGETS.writesError)) process.exitCode = 1
}

try {
  await engine.start()
  const single = await deploy('single feed', pairsGraph(crash.source.origin, 1), crash)
  const group = await deploy(`group of ${PAIRS}`, pairsGraph(crash.source.origin, PAIRS), crash)
  const trials = [{ replay: crash, script: await openPlainScript(anvil.url, crash.source.origin, PAIRS), subjects: [single, group] }]
  for (const { name, graph, replay } of proposed)
    trials.push({
      replay,
      script: await openPlainScript(anvil.url, replay.source.origin, 1),
      subjects: [await deploy(name, graph, replay)],
    })
  const feeds = trials.flatMap(({ script, subjects }) => [script, ...subjects]).flatMap((each) => each.feeds)
  for (const { script } of trials) await script.poll()
  for (let poll = 0; new Set((await logsOf(feeds)).map(({ address }) => address)).size < feeds.length; poll++) {
    if (poll === MAX_SETUP_POLLS) throw new Error(`Some feeds have no first value after ${seconds(poll * INTERVAL_MS)}.`)
    await sleep(INTERVAL_MS)
  }

  const fromMs = Math.min(...(await Promise.all(trials.map(({ replay, script }) => replay.play(script.poll)))))
  await sleep(4 * BLOCK_S * 1_000)

  const toMs = Date.now()
  const [head, final] = await Promise.all([reader.getBlock(), reader.getBlock({ blockTag: 'finalized' })])
  print('blocks until finality', `${head.number - final.number}`, `of ${BLOCK_S} s`)
  print('replay of synthetic falls', seconds(toMs - fromMs), `polled every ${seconds(INTERVAL_MS)}, threshold ${THRESHOLD_PERCENT} %`)
  for (const { replay, script, subjects } of trials) for (const subject of subjects) await compare(subject, replay, script.feeds, toMs)
} finally {
  await engine.close()
  await Promise.all([anvil.stop(), base.close(), ...servers.map((server) => server.close())])
}
