import { cpus } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { Client } from 'pg'
import type { Hex } from 'viem'
import { startLoopback } from '../adapters/http/loopback.fixture'
import { deployGraph, FULL_SIZE, feedGraph, openInstallation } from '../runtime/testing/installation.fixture'
import { type EngineChild, spawnEngine } from '../runtime/testing/spawn-engine.fixture'
import { defaultTimeouts } from '../runtime/world'
import { print, secondsOf } from './print'
import { holdToQuota } from './quota'

// One and several engine processes, which share runs whose source takes its time. One engine can keep a small machine busy, and more gain nothing
// then: so they are also measured with a part of a core each, as if each had a machine of its own.
const ENGINES = [1, 3]
const RUNS_EACH = 300
const DEPLOYMENTS = 6
const SOURCE_MS = 200
const QUOTA = 0.25

const source = await startLoopback(async (_, response) => {
  await sleep(SOURCE_MS)
  response.writeHead(200, { 'content-type': 'application/json' }).end('{"price":"1999.25"}')
})
const installation = await openInstallation(
  {
    allow: [source.host],
    requestsPerHost: 100_000,
    timeouts: { ...defaultTimeouts, observeMs: 60_000, attestMs: 60_000 },
  },
  FULL_SIZE,
)
const { engine, owner, settings } = installation
const database = new Client({ connectionString: settings.databaseUrl })
const children: EngineChild[] = []
const deployments: Hex[] = []

const idleMs = () => cpus().reduce((sum, { times }) => sum + times.idle, 0) / cpus().length

/** Settled runs a second, and for which part of that time the machine’s cores worked. */
async function settle(runs: number): Promise<{ perSecond: number; busy: number }> {
  const acts = Array.from({ length: runs }, (_, i) => owner.act('run', deployments[i % DEPLOYMENTS] ?? '0x'))
  const [fromMs, idleBefore] = [Date.now(), idleMs()]
  await Promise.all(acts.map((act) => engine.act(act)))
  while ((await database.query('select 1 from run where ended_ms is null limit 1')).rowCount) await sleep(200)
  const tookMs = Date.now() - fromMs
  const [astray] = (await database.query(`select status, reason from run where status <> 'settled' limit 1`)).rows
  if (astray) throw new Error(`A run of the benchmark ended ${astray.status}: ${astray.reason}`)
  return { perSecond: (runs / tookMs) * 1_000, busy: 1 - (idleMs() - idleBefore) / tookMs }
}

const firsts = new Map<string, number>()

async function measure(how: string) {
  const { perSecond, busy } = await settle(RUNS_EACH * children.length)
  const first = firsts.get(how) ?? perSecond
  firsts.set(how, first)
  const remark = `${(perSecond / first).toFixed(2)} times one; the machine was ${(busy * 100).toFixed(0)} % busy`
  print(`settled a second by ${children.length}, ${how}`, perSecond.toFixed(1), remark)
}

/** From the death of the engine that has a run until another asks the source for it, ms. */
async function takeOver(): Promise<number> {
  const [doomed, ...others] = children
  const untilAsked = async (times: number) => {
    while (source.asked.length < times) await sleep(2, undefined, { ref: false })
  }
  const before = source.asked.length
  for (const other of others) other.kill('SIGSTOP')
  const settled = settle(1)
  await untilAsked(before + 4)
  for (const other of others) other.kill('SIGCONT')
  // The worst moment: the others have just looked, and found the run taken.
  await sleep(SOURCE_MS / 4)
  doomed?.kill('SIGKILL')
  const seconds = await secondsOf(() => Promise.race([untilAsked(before + 5), settled]))
  await settled
  return seconds * 1_000
}

try {
  await database.connect()
  for (const count of ENGINES) {
    while (children.length < count) children.push(await spawnEngine(settings))
    while (deployments.length < DEPLOYMENTS) deployments.push(await deployGraph(installation, feedGraph(source.origin), 4))
    await settle(DEPLOYMENTS)
    await settle(RUNS_EACH * count)
    await measure('sharing all cores')
    const releases = children.map(({ pid }) => holdToQuota(pid, QUOTA))
    try {
      await measure(`${QUOTA} cores each`)
    } finally {
      for (const release of releases) release()
    }
  }
  print('a dead engine’s run goes on after', `${(await takeOver()).toFixed(0)} ms`)
} finally {
  for (const child of children) child.kill('SIGKILL')
  await database.end()
  await Promise.all([source.close(), installation.close()])
}
