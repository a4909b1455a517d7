// Replays a synthetic crash in real time into a single feed, a group of 20, and a plain script that polls at the same times. The chain has
// 2 s blocks that are final after 64. Every figure but the backtest’s comes from its logs. A missed target gives the exit code 1.
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { formatUnits, getAbiItem, type Hex, zeroAddress } from 'viem'
import { bricks } from '../../bricks'
import { providePrograms } from '../../scripts/build/programs.mjs'
import { startLoopback } from '../adapters/http/loopback.fixture'
import { backtest } from '../analysis/backtest/backtest'
import { feedAbi } from '../contracts/abi.gen'
import { startEngine } from '../host/start/start-engine'
import {
  bundleOf,
  deployGraph,
  FULL_SIZE,
  guardedGraph,
  openInstallation,
  readerOf,
  termsOf,
} from '../runtime/testing/installation.fixture'
import { openTestEngine } from '../runtime/testing/test-engine.fixture'
import { catalogueOf } from '../workflow/compile/resolve'
import type { Graph, PortRef } from '../workflow/graph/graph'
import { BLOCK_S, startLaggingChain } from './lagging-chain'
import { print, quantile } from './print'
import { crashPrices, FIRST_PRICE, type Point } from './tracking/crash'
import { measureTracking, priceAt, THRESHOLD_PERCENT } from './tracking/measure'
import { DECIMALS, openPlainScript } from './tracking/plain-script'

const PAIRS = 20
/** About five blocks, as a minute is on Ethereum. It is no multiple of the block time, so polls fall evenly between blocks. */
const INTERVAL_MS = 10_200
const ANCHOR = '2026-01-01T00:00:00Z'
const POLLS = 20
const STEPS_PER_POLL = 10
const STEP_MS = INTERVAL_MS / STEPS_PER_POLL
const MAX_SETUP_POLLS = 20
/** The defaults of `phat deploy`. */
const [MEMBERS, VALIDITY_MS] = [7, 600_000]
const TARGETS = { outsideRatio: 1.2, writesError: 0.1 }
const ANSWER_UPDATED = getAbiItem({ abi: feedAbi, name: 'AnswerUpdated' })

let markets: Point[][] = Array.from({ length: PAIRS }, () => [])
const source = await startLoopback((_, response) => {
  const prices = markets.map((market) => String(priceAt(market, Date.now()) ?? FIRST_PRICE))
  response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify({ prices }))
})
await providePrograms(path.resolve(import.meta.dirname, '../..'))
const [base, { anvil, chain }] = await Promise.all([openInstallation({ allow: [source.host] }, FULL_SIZE), startLaggingChain()])
const engine = openTestEngine({ ...base.settings, chains: [...base.settings.chains, chain] }, { run: startEngine })
const reader = readerOf({ anvil })

/** One request for all prices, and then JSON select → Median → Deviation → Feed write for each pair. */
function graphOf(pairs: number): Graph {
  const graph = guardedGraph(source.origin, { brick: 'interval', config: { everyMs: INTERVAL_MS, anchor: ANCHOR, spreadMs: 0 } })
  const isShared = (id: string) => id === 'start' || id === 'fetch'
  const copies = Array.from({ length: pairs }, (_, pair) => {
    const idOf = (id: string) => (isShared(id) ? id : `${id}-${pair}`)
    const rename = (ref: PortRef) => ({ ...ref, node: idOf(ref.node) })
    const changes: Record<string, object> = {
      select: { config: { path: `$.prices[${pair}]`, as: 'decimal' } },
      guard: { version: 2, config: { percent: `${THRESHOLD_PERCENT}`, heartbeatMs: 3_600_000 } },
      write: { config: { decimals: DECIMALS, description: `Pair ${pair}` } },
    }
    const isNew = (id: string) => pair === 0 || !isShared(id)
    return {
      nodes: graph.nodes.filter(({ id }) => isNew(id)).map((node) => ({ ...node, ...changes[node.id], id: idOf(node.id) })),
      wires: graph.wires.filter(({ to }) => isNew(to.node)).map(({ from, to }) => ({ from: rename(from), to: rename(to) })),
    }
  })
  return { ...graph, nodes: copies.flatMap(({ nodes }) => nodes), wires: copies.flatMap(({ wires }) => wires) }
}

/** Deploys the first pairs, and returns their feeds. */
async function deploy(pairs: number): Promise<Hex[]> {
  const graph = graphOf(pairs)
  const deployment = await deployGraph({ ...base, engine }, graph, MEMBERS, {
    ...termsOf(bundleOf(graph), MEMBERS, chain.id),
    chains: { [chain.id]: { controller: zeroAddress, ...(pairs > 1 && { group: true }) } },
    validityMs: VALIDITY_MS,
  })
  const { targets } = await engine.getDeployment(deployment)
  return Array.from({ length: pairs }, (_, pair) => targets[`write-${pair}`]?.[0]?.receiver ?? zeroAddress)
}

const logsOf = (address: Hex | Hex[]) => reader.getLogs({ address, event: ANSWER_UPDATED, fromBlock: 0n, strict: true })
const nextDueMs = (nowMs: number) => nowMs + INTERVAL_MS - ((nowMs - Date.parse(ANCHOR)) % INTERVAL_MS)
const sum = (numbers: number[]) => numbers.reduce((total, one) => total + one, 0)
const seconds = (ms: number) => `${(ms / 1_000).toFixed(1)} s`

async function measure(feeds: Hex[], toMs: number) {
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
async function predictWrites(market: Point[]): Promise<number> {
  const history = { timesMs: market.map(({ atMs }) => atMs), values: market.map(({ price }) => `${price}`), label: 'Crash', notes: [] }
  const { points } = await backtest({ graph: graphOf(1), catalogue: catalogueOf(bricks), history })
  return (points.find(({ isCurrent }) => isCurrent)?.count ?? Number.NaN) - 1
}

async function compare(name: string, feeds: Hex[], plainFeeds: Hex[], toMs: number) {
  const [ours, plain] = await Promise.all([measure(feeds, toMs), measure(plainFeeds.slice(0, feeds.length), toMs)])
  const predicted = sum(await Promise.all(markets.slice(0, feeds.length).map(predictWrites)))
  const [ratio, error] = [ours.outsideMs / plain.outsideMs, ours.writes / predicted - 1]
  for (const [label, q] of Object.entries({ median: 0.5, '95th percentile': 0.95, max: 1 }))
    print(`${name}: move → block, ${label}`, seconds(quantile(ours.delaysMs, q)), `script ${seconds(quantile(plain.delaysMs, q))}`)
  if (feeds.length === 1) print(`${name}: moves`, `${ours.delaysMs.length}`, ours.delaysMs.map(seconds).join(', '))
  print(`${name}: time outside the threshold`, seconds(ours.outsideMs), `per feed; script ${seconds(plain.outsideMs)}`)
  print(`${name}: that time ÷ the script’s`, ratio.toFixed(2), `at most ${TARGETS.outsideRatio}`)
  print(`${name}: writes`, `${ours.writes}`, `backtest ${predicted}, script ${plain.writes}`)
  print(`${name}: difference from the backtest`, `${(100 * error).toFixed(1)} %`, `within ${100 * TARGETS.writesError} %`)
  if (!(ratio <= TARGETS.outsideRatio && Math.abs(error) <= TARGETS.writesError)) process.exitCode = 1
}

try {
  await engine.start()
  const [script, single, group] = [await openPlainScript(anvil.url, source.origin, PAIRS), await deploy(1), await deploy(PAIRS)]
  const feeds = [...script.feeds, ...single, ...group]
  await script.poll()
  for (let poll = 0; new Set((await logsOf(feeds)).map(({ address }) => address)).size < feeds.length; poll++) {
    if (poll === MAX_SETUP_POLLS) throw new Error(`Some feeds have no first value after ${seconds(poll * INTERVAL_MS)}.`)
    await sleep(INTERVAL_MS)
  }

  // Prices change half a step before and after each poll, so that no poll races with a change.
  const fromMs = nextDueMs(Date.now())
  const timeOf = (step: number) => fromMs + (step - 0.5) * STEP_MS
  markets = markets.map((_, pair) => crashPrices(pair, POLLS * STEPS_PER_POLL + 1).map((price, step) => ({ atMs: timeOf(step), price })))
  for (let poll = 0; poll <= POLLS; poll++) {
    await sleep(Math.max(fromMs + poll * INTERVAL_MS - Date.now(), 0))
    await script.poll()
  }
  await sleep(4 * BLOCK_S * 1_000)

  const toMs = Date.now()
  const [head, final] = await Promise.all([reader.getBlock(), reader.getBlock({ blockTag: 'finalized' })])
  print('blocks until finality', `${head.number - final.number}`, `of ${BLOCK_S} s`)
  print('replay of a synthetic crash', seconds(toMs - fromMs), `polled every ${seconds(INTERVAL_MS)}, threshold ${THRESHOLD_PERCENT} %`)
  await compare('single feed', single, script.feeds, toMs)
  await compare(`group of ${PAIRS}`, group, script.feeds, toMs)
} finally {
  await engine.close()
  await Promise.all([anvil.stop(), base.close(), source.close()])
}
