import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { GET as metrics } from '@/app/(probes)/metrics/route'
import { GET as readyz } from '@/app/(probes)/readyz/route'
import { createEngineMetrics } from '@/engine/host/telemetry/engine-metrics'
import { lintMetrics } from '@/engine/host/telemetry/promtool.fixture'
import { deployGraph, feedGraph, type Installation, pressRun, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { database } from '../database'
import { serveInstallation } from '../testing/installed.fixture'

const patient = { timeout: 30_000 }
const CHAIN = '{chain="eip155:31337"}'
let installation: Installation
beforeAll(async () => {
  installation = await serveInstallation({ isRunning: false })
}, 180_000)
afterAll(() => installation.close())

async function scrape(): Promise<Record<string, number>> {
  const samples = [...(await (await metrics()).text()).matchAll(/^(phat\S+) (\S+)$/gm)]
  return Object.fromEntries(samples.map(([, name, value]) => [name, Number(value)]))
}

test('metrics follow runs from the queue to their ends, name none, and are those of the manual', async () => {
  const { engine, source } = installation
  const deployment = await deployGraph(installation, feedGraph(source.origin), 4)
  const first = await pressRun(installation, deployment)
  const waiting = { 'phat_runs_under_way{status="due"}': 1, 'phat_part_up{part="engine"}': 0, 'phat_runs_total{end="settled"}': 0 }
  await expect.poll(scrape, patient).toMatchObject(waiting)
  await expect.poll(async () => (await scrape()).phat_queue_wait_seconds, patient).toBeGreaterThan(0)
  await expect.poll(async () => (await readyz()).status, patient).toBe(200)

  await engine.start()
  await untilEnded(engine, first)
  installation.setPrice('no number')
  const { events } = await untilEnded(engine, await pressRun(installation, deployment))
  const code = events.find((event) => event.type === 'run.ended')?.data.code
  await expect.poll(scrape, patient).toMatchObject({
    'phat_runs_total{end="settled"}': 1,
    [`phat_run_codes_total{end="refused",code="${code}"}`]: 1,
    'phat_deployments{status="running"}': 1,
    'phat_deployments_health{state="failing"}': 1,
    [`phat_settlements_total${CHAIN}`]: 1,
    phat_queue_wait_seconds: 0,
    phat_engines: 1,
  })
  const seen = await scrape()
  for (const name of ['settlement_gas_total', 'fees_coins_total', 'relayer_balance_coins'])
    expect(seen[`phat_${name}${CHAIN}`]).toBeGreaterThan(0)
  expect(Object.keys(seen).join('\n')).not.toMatch(/0x|A feed/)

  const operator = (name: string, source: string, seenMs: number) => ({ name, address: `0x${name}`, source, seenMs, createdMs: 0 })
  await database().operator.createMany({ data: [operator('a', 'added', Date.now()), operator('b', 'added', 1), operator('c', 'pool', 1)] })
  const operatorsUp = async () => Object.entries(await scrape()).filter(([name]) => name.startsWith('phat_operator_up'))
  await expect.poll(operatorsUp, patient).toEqual([
    ['phat_operator_up{operator="a",address="0xa"}', 1],
    ['phat_operator_up{operator="b",address="0xb"}', 0],
  ])
  expect(lintMetrics(await (await metrics()).text())).toEqual({ status: 0, output: '' })
  const all = Object.keys(await scrape()).join('\n')
  const namesIn = (text: string) => new Set(text.match(/\bphat_\w+/g)?.map((name) => name.replace(/_(bucket|sum|count)$/, '')))
  const readPage = (page: string) => readFileSync(new URL(`../../../docs/${page}.md`, import.meta.url), 'utf8')
  const manual = `${readPage('reference/metrics')}\n${readPage('monitoring')}`
  const engineMetrics = createEngineMetrics({ readiness: async () => ({ isReady: true, dispatcher: null }), backlog: async () => 0 })
  expect(namesIn(manual)).toEqual(namesIn(`${all}\n${await engineMetrics.read()}`))
}, 180_000)

test('without its database it is not ready, says no more than that, and leaves counters out', async () => {
  vi.stubEnv('DATABASE_URL', `${installation.settings.databaseUrl}_gone`)
  onTestFinished(() => void vi.unstubAllEnvs())
  await expect.poll(async () => (await readyz()).status, patient).toBe(503)
  expect(await (await readyz()).text()).toBe('not ready\n')
  await expect.poll(scrape, patient).toMatchObject({ 'phat_part_up{part="database"}': 0, [`phat_chain_up${CHAIN}`]: 1 })
  expect(Object.keys(await scrape()).filter((name) => name.includes('_total'))).toEqual([])
})
