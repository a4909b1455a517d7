import pg from 'pg'
import { concat, encodeFunctionData, type Hex, pad, size, toHex } from 'viem'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { withChainReads } from '../../adapters/evm'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { sampleReceiverAbi } from '../../contracts/abi.gen'
import { readerOf } from '../../protocol/chain-watch/reader'
import { chainOverHttp } from '../../protocol/observe/chain-reads'
import { openCoordinator, type TestCoordinator } from '../member/coordinator.fixture'
import { settleRun } from '../member/drive.fixture'
import { bundleOf, termsOf } from '../testing/installation.fixture'
import { secondGeneration, testOperators } from '../testing/second-generation.fixture'
import { createCachedChainReader } from './cached-chain-reader'
import { createChainPoller } from './poll-chain'
import { createLogRescanner } from './rescan-logs'
import { createRunStarter } from './start-runs'
import { openEmitter, PRICE_SET, soon } from './watched.fixture'

const operators = testOperators('North', 'East', 'South', 'West')
let at: TestCoordinator
let database: pg.Pool
beforeAll(async () => {
  at = await openCoordinator({}, { finalityLag: 2 })
  database = new pg.Pool({ connectionString: at.installation.settings.databaseUrl })
  for (const operator of operators) at.startNode(operator)
}, 180_000)
afterAll(() => database.end().then(at.close))

const REPORTED = 'Reported(address indexed caller, bytes metadata, bytes report)'
const call = (functionName, ...args) => encodeFunctionData({ abi: sampleReceiverAbi, functionName, args })
const setPrice = (price: number) => call('setPrice', BigInt(price))
const report = (bytes: Hex) => call('onReport', '0x', bytes)

/** Init code that makes the calls in order, so that one transaction has the events of several contracts. */
function batch(calls: [to: Hex, data: Hex][]): Hex {
  const push = (value: number) => concat(['0x61', toHex(value, { size: 2 })])
  const store = (data: Hex) =>
    (data.slice(2).match(/.{1,64}/g) ?? []).flatMap((word, index) => ['0x7f', pad(`0x${word}`, { dir: 'right' }), push(32 * index), '0x52'])
  return concat(
    calls.flatMap(([to, data]) => [...store(data), push(0), push(0), push(size(data)), push(0), push(0), '0x73', to, '0x5af150']),
  )
}

/** Calls `onReport` with a text that describes each event. */
function graphOf(config, ports) {
  const position = { x: 0, y: 0 }
  const template = Object.keys(ports).map((name) => `{{${name}}}`)
  return {
    format: 'phat.graph/1',
    name: 'Several events',
    nodes: [
      { id: 'start', brick: 'chain-event', version: 3, config: { finality: 'finalized', event: PRICE_SET, ...config }, position },
      { id: 'text', brick: 'text-template', version: 1, config: { inputs: ports, template: template.join(' ') }, position },
      { id: 'write', brick: 'contract-write', version: 2, config: { mode: 'function', signature: 'say(string text)' }, position },
    ],
    wires: [
      ...Object.keys(ports).map((port) => ({ from: { node: 'start', port }, to: { node: 'text', port } })),
      { from: { node: 'text', port: 'value' }, to: { node: 'write', port: 'text' } },
    ],
    meta: { summary: '', tags: [], targets: {} },
  }
}

test('four nodes run the listed events once each, in chain order, across upgrades and a reorg', { timeout: 180_000 }, async () => {
  const { deps, clock, installation } = at
  const { engine, owner, anvil, node, settings } = installation
  const chain = settings.homeChain
  const { miner, receiver: a } = await openEmitter(anvil.url)
  const { receiver: b } = await openEmitter(anvil.url)
  const sink = pad('0x5111', { size: 20 })
  // The sink logs its calldata.
  await miner.setCode({ address: sink, bytecode: '0x366000600037366000a0' })
  const sender = pad('0x5e4d', { size: 20 })
  await miner.setBalance({ address: sender, value: 10n ** 20n })
  await miner.impersonateAccount({ address: sender })
  async function emit(...calls: [Hex, Hex][]) {
    const hash = await miner.request({ method: 'eth_sendTransaction', params: [{ from: sender, data: batch(calls), gas: toHex(3e6) }] })
    await expect.poll(() => miner.getTransactionReceipt({ hash }), soon).toMatchObject({ status: 'success' })
  }
  async function pass() {
    await at.pass(5_000)
    installation.clock.shiftWallClock(5_000)
    await node.finalize()
  }
  const reader = readerOf(chainOverHttp(withChainReads({}, { nodes: settings.chains, clock })), chain)
  // Each poll has a new poller, as after a restart.
  async function poll() {
    const poller = createChainPoller(deps, createCachedChainReader(reader))
    while ((await poller.pollOnce(new Set())).isBehind);
  }
  const queued = async () => (await database.query('select from sighting where input is not null')).rowCount
  async function runNext() {
    await createRunStarter(deps, () => reader, chain)()
    const [{ id }] = (await database.query(`select id from run where status = 'due'`)).rows
    expect(await settleRun(at, id)).toMatchObject({ status: 'settled' })
    return id
  }
  const sign = ({ act }) => owner.sign({ ...act, expiryMs: clock.nowMs() + 600_000 })
  function versionOf(config, ports) {
    const bundle = bundleOf(graphOf({ chain, contract: a, ...config }, ports))
    const terms = { ...termsOf(bundle, 4), ...secondGeneration(operators), targets: { write: [{ chain, contract: sink }] } }
    return { terms, bundleText: bundle.text }
  }

  const name = 'Several events'
  const first = versionOf({}, { price: 'decimal' })
  const { deployment } = await engine.deploy({ signed: sign(owner.deploy(first.terms, name)), bundleText: first.bundleText, name })
  await pass()
  await poll()
  await emit([a, setPrice(1)], [b, setPrice(11)], [a, setPrice(2)])
  await pass()
  await poll()
  await runNext()
  // At the upgrade, 1 has run, 2 is queued, and 3 has not been scanned.
  await emit([a, setPrice(3)])

  const moreEvents = [
    { contract: b, events: PRICE_SET, where: { price: '>= 10' } },
    { contract: b, events: REPORTED },
  ]
  const ports = { event: 'text', contract: 'address(evm)', arguments: 'json' }
  const second = versionOf({ moreEvents }, ports)
  await engine.deploy({ signed: sign(owner.upgrade(deployment, second.terms, name)), bundleText: second.bundleText, name })
  await pass()
  await poll()
  const snapshot = await miner.snapshot()
  await emit([b, setPrice(99)])
  await poll()
  expect(await queued()).toBe(2)
  await miner.revert({ id: snapshot })
  await emit([b, report('0xbb')], [a, report('0xaa')], [b, setPrice(12)], [b, setPrice(9)], [a, setPrice(4)], [b, setPrice(13)])
  await pass()
  await poll()
  expect(await queued()).toBe(6)
  const runs: Hex[] = []
  // Each of these versions has another first event, while events of the earlier ones are queued.
  async function watchFirst(first) {
    const listed = [{ contract: a, events: PRICE_SET }, ...moreEvents]
    const [{ events: event, ...own }] = listed.splice(first, 1)
    const { terms, bundleText } = versionOf({ ...own, event, moreEvents: listed }, ports)
    await engine.deploy({ signed: sign(owner.upgrade(deployment, terms, name)), bundleText, name })
  }
  for (const first of [2, 1]) {
    await watchFirst(first)
    for (let count = 0; count < 3; count++) runs.push(await runNext())
  }
  await watchFirst(0)

  const said = await miner.getLogs({ address: sink, fromBlock: 0n })
  const texts = said.map(({ data }) =>
    Buffer.from(data.slice(2 + 2 * 68), 'hex')
      .toString()
      .replaceAll('\0', '')
      .toLowerCase(),
  )
  const price = (contract: Hex, value: number) => expect.stringMatching(`^priceset ${contract.toLowerCase()} .*"price":"${value}"`)
  const reported = expect.stringMatching(`^reported ${b.toLowerCase()} .*"report":"0xbb"`)
  expect(texts).toEqual(['1', price(a, 2), price(a, 3), reported, price(b, 12), price(a, 4), price(b, 13)])
  await createLogRescanner({ ...deps, clock: { ...clock, sleep: async () => {} } }, reader)(new AbortController().signal)
  expect([await queued(), (await database.query('select from open_item')).rowCount]).toEqual([0, 0])
  for (const run of [runs[0], runs[2]]) {
    const { checks } = await verifyEvidence(JSON.parse(JSON.stringify(await engine.getEvidence(run))), deps.catalogue)
    expect(checks.filter(({ ok }) => !ok)).toEqual([])
  }
})
