import { readFileSync, writeFileSync } from 'node:fs'
import { Client } from 'pg'
import { decodeEventLog } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { afterEach, expect, test, vi } from 'vitest'
import { startAnvil } from '../adapters/evm'
import { oracleAnchorAbi } from '../contracts/abi.gen'
import { IS_FULL_RUN } from '../contracts/model-share.fixture'
import { defaultTimeouts } from './deps'
import { DISPATCHERS, settingsFor } from './testing/dispatchers.fixture'
import { deployGraph, feedGraph, type Installation, openInstallation, pressRun, readerOf, untilEnded } from './testing/installation.fixture'
import { chainKeys } from './testing/saved-chain.fixture'
import { type EngineChild, LIGHTWEIGHT, spawnEngine } from './testing/spawn-engine.fixture'

let installation: Installation | undefined
let children: EngineChild[] = []

afterEach(async () => {
  for (const child of children) child.kill('SIGKILL')
  await Promise.all(children.map(({ ended }) => ended))
  children = []
  await installation?.close()
  installation = undefined
})

async function start(settings: Installation['settings'], crashAfter?: string): Promise<EngineChild> {
  // The dispatcher does not reach into the workers, so their threads are started only with the built-in one.
  const child = await spawnEngine(settings, crashAfter, settings.temporal ? LIGHTWEIGHT : {})
  children.push(child)
  return child
}

/** How often each run’s slots settled, by what the chain says. */
async function settledOnChain({ anvil, settings }: Installation): Promise<Map<string, number>> {
  const anchor = settings.chains[0]?.anchor ?? '0x'
  const logs = await readerOf({ anvil }).getLogs({ address: anchor, fromBlock: 0n })
  const counts = new Map<string, number>()
  for (const { data, topics } of logs) {
    const event = decodeEventLog({ abi: oracleAnchorAbi, data, topics, strict: false })
    if (event.eventName !== 'Settled') continue
    const key = `${event.args.run}/${event.args.slot}`
    counts.set(key, (counts.get(key) ?? 0) + 1)
  }
  return counts
}

/** Every nonce from the first is in the table, mined, and counted by the chain. */
async function expectNoGap({ anvil, settings }: Installation) {
  const client = new Client({ connectionString: settings.databaseUrl })
  await client.connect()
  const { rows } = await client.query<{ nonce: number; status: string; address: `0x${string}` }>(
    'select nonce, status, address from nonce order by nonce',
  )
  await client.end()
  expect(rows.map(({ nonce }) => nonce)).toEqual(rows.map((_, index) => index))
  expect(rows.every(({ status }) => status === 'mined')).toBe(true)
  const [first] = rows
  if (first) expect(await readerOf({ anvil }).getTransactionCount({ address: first.address })).toBe(rows.length)
}

const moments = [
  'worker.observed',
  'agreement.reached',
  'worker.signed',
  'feed.signed',
  'signer_set.signed',
  'attestation.received',
  'settlement.signed',
  'settlement.broadcast',
  'settlement.included',
  'settlement.final',
]

// Both dispatchers drive a run's steps with the same code. dispatch/temporal.heavy.test.ts kills engines under Temporal.
test('runs whose engine is killed −9 after each of their steps in turn settle exactly once, without a nonce gap', {
  timeout: 600_000,
}, async () => {
  installation = await openInstallation()
  const { engine, settings, source, owner } = installation
  // Its due times are a year apart; the cursor is set to the last one.
  const graph = feedGraph(source.origin, {
    brick: 'cron',
    config: { expression: `0 0 ${yesterday.getUTCDate()} ${yesterday.getUTCMonth() + 1} *`, timeZone: 'UTC' },
  })
  // A busy machine takes minutes for so many starts, and the reports must outlast them.
  const terms = { validityMs: 3_600_000 }
  const before = await start(settings)
  const scheduled = await deployGraph(installation, graph, 4, terms)
  const deployment = await deployGraph(installation, feedGraph(source.origin), 4, terms)
  before.kill('SIGKILL')
  expect(await before.ended).toBe('SIGKILL')
  const dueMs = await setDue(settings.databaseUrl, scheduled)

  expect(await (await start(settings, 'run.due')).ended).toBe('SIGKILL')
  const [first] = await engine.listRuns({ deployment: scheduled, limit: 1 })
  expect(first).toMatchObject({ status: 'due', dueMs, triggerKey: `cron:${dueMs}` })
  const runs = [first?.id ?? '0x']
  for (const moment of moments) {
    runs.push(await pressRun(installation, deployment), await pressRun(installation, deployment))
    expect({ moment, how: await endOf(await start(settings, moment)) }).toEqual({ moment, how: 'SIGKILL' })
  }
  await start(settings)
  for (const run of runs) {
    const { run: ended, settlements, events } = await untilEnded(engine, run)
    expect(ended.status, ended.reason).toBe('settled')
    expect(settlements).toHaveLength(1)
    expect(events.map(({ seq }) => seq)).toEqual(events.map((_, index) => index + 1))
    for (const type of ['committee.ready', 'agreement.reached', 'settlement.signed', 'run.ended'])
      expect(events.filter((event) => event.type === type)).toHaveLength(1)
  }
  expect(await settledOnChain(installation)).toEqual(new Map(runs.map((run) => [`${run}/0`, 1])))
  await expectNoGap(installation)
  expect(owner.nextNonce()).toBe(2 + 2 * moments.length)
})

/** How a child ended, or that it lives on when its moment never came. */
const endOf = ({ ended }: EngineChild) => Promise.race([ended, new Promise<string>((resolve) => setTimeout(resolve, 60_000, 'lives on'))])

/** The start of yesterday, which workers take for a run that an engine slept through. */
const yesterday = new Date(Math.floor(Date.now() / 86_400_000 - 1) * 86_400_000)

/** Moves the schedule’s cursor to its last due time, as if the engine had slept through it. */
async function setDue(databaseUrl: string, deployment: string): Promise<number> {
  const dueMs = yesterday.getTime()
  const client = new Client({ connectionString: databaseUrl })
  await client.connect()
  await client.query('update trigger_cursor set next_ms = $1 where deployment_id = $2', [dueMs, deployment])
  await client.end()
  return dueMs
}

/**
 * Returns anvil’s saved state, and throws if that is not the state of any block. Anvil writes the file in place, so it may be half written.
 * It also copies blocks, transactions and accounts one after the other while it mines, so a used nonce may have no transaction.
 */
function readConsistentState(stateFile: string): string {
  const text = readFileSync(stateFile, 'utf8')
  const { block, best_block_number: head, blocks, transactions, accounts } = JSON.parse(text)
  expect([Number(block.number), blocks.length - 1]).toEqual([head, head])
  const { nonce } = accounts[privateKeyToAddress(chainKeys.relayer).toLowerCase()]
  expect([blocks.flatMap((one) => one.transactions).length, transactions.length]).toEqual([nonce, nonce])
  return text
}

test.each(IS_FULL_RUN ? DISPATCHERS : [])(
  'three engines share runs, one dies in the middle, the chain loses its last seconds: each slot still settles once (%s)',
  {
    timeout: 600_000,
  },
  async (dispatcher) => {
    installation = await openInstallation(
      { ...(await settingsFor(dispatcher)), timeouts: { ...defaultTimeouts, observeMs: 15_000 } },
      { saveChainEveryS: 1 },
    )
    const { engine, settings, source, anvil } = installation
    const [doomed] = await Promise.all([start(settings), start(settings), start(settings)])
    const deployment = await deployGraph(installation, feedGraph(source.origin), 4)
    const runs: `0x${string}`[] = []
    for (let i = 0; i < 12; i++) {
      runs.push(await pressRun(installation, deployment))
      if (i === 5) doomed?.kill('SIGKILL')
    }
    const port = anvil.port
    const { stateFile } = installation
    await new Promise((resolve) => setTimeout(resolve, 1_500))
    const saved = await vi.waitFor(() => readConsistentState(stateFile), 30_000)
    process.kill(anvil.pid, 'SIGKILL')
    await anvil.exited
    writeFileSync(stateFile, saved)
    installation.anvil = await startAnvil({ port, stateFile, blockTimeSeconds: 1, mixedMining: true })
    for (const run of runs) {
      const { run: ended } = await untilEnded(engine, run, 90_000)
      expect(ended.status, ended.reason).toBe('settled')
    }
    await expect.poll(() => settledOnChain(current()), { timeout: 20_000 }).toEqual(new Map(runs.map((run) => [`${run}/0`, 1])))
    await expectNoGap(current())
  },
)

test.each(IS_FULL_RUN ? DISPATCHERS : [])(
  'an engine that hangs during runs and then resumes settles none twice, and has no worker sign again (%s)',
  {
    timeout: 300_000,
  },
  async (dispatcher) => {
    installation = await openInstallation(await settingsFor(dispatcher))
    const { engine, settings, source } = installation
    const away = await start(settings)
    const deployment = await deployGraph(installation, feedGraph(source.origin), 4, { validityMs: 3_600_000 })
    const runs = [await pressRun(installation, deployment)]
    await untilEnded(engine, runs[0] ?? '0x')
    // One after the other, so that each is in another phase.
    for (let i = 0; i < 12; i++) runs.push(await pressRun(installation, deployment))
    await vi.waitUntil(() => source.asked.length > 4 * 8, { interval: 1, timeout: 60_000 })
    away.kill('SIGSTOP')
    installation.setPrice('1999.5')

    const other = await start(settings)
    const ends = () => Promise.all(runs.map((run) => untilEnded(engine, run, 120_000)))
    const before = await ends()
    other.kill('SIGKILL')
    away.kill('SIGCONT')
    const last = await pressRun(installation, deployment)
    expect((await untilEnded(engine, last, 120_000)).run.status).toBe('settled')
    away.kill('SIGTERM')
    await away.ended

    expect((await ends()).map(({ run, events }) => [run.status, events])).toEqual(before.map(({ events }) => ['settled', events]))
    expect(await settledOnChain(installation)).toEqual(new Map([...runs, last].map((run) => [`${run}/0`, 1])))
    await expectNoGap(installation)
    const client = new Client({ connectionString: settings.databaseUrl })
    await client.connect()
    const { rows } = await client.query(
      'select distinct count(distinct digest)::int as digests from workers.attestation group by run, slot',
    )
    await client.end()
    expect(rows).toEqual([{ digests: 1 }])
  },
)

function current(): Installation {
  if (!installation) throw new Error('The installation is closed.')
  return installation
}
