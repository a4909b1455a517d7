import { expect, onTestFinished, test } from 'vitest'
import { pingHttp } from '../supervisor/http-request'
import { PING_INTERVAL_MS } from '../supervisor/watchdog'
import { createEngineMetrics } from './engine-metrics'
import { type MonitoredEngine, openEnginePort } from './engine-port'
import { watchReadiness } from './readiness'

function engineThat(state: ReturnType<MonitoredEngine['state']>, hasDatabase: boolean, code?: string): MonitoredEngine {
  const readiness = watchReadiness({
    databaseAnswers: async () => hasDatabase,
    dispatcherProblem: async () => (code ? { code, problem: 'The problem.', remedy: 'The remedy.' } : undefined),
  })
  return {
    state: () => state,
    isStuck: () => false,
    readiness,
    health: async () => ({}),
    metrics: createEngineMetrics({ readiness, backlog: async () => 7 }),
  }
}

test.each([
  ['starting', true, [200, 503, 503]],
  ['running', true, [200, 200, 200]],
  ['running', false, [200, 503, 200]],
  ['draining', true, [200, 503, 200]],
] as const)('an engine that is %s, with a database: %s', async (state, hasDatabase, statuses) => {
  const { url, close } = await openEnginePort(engineThat(state, hasDatabase), '127.0.0.1', '0')
  onTestFinished(close)
  expect(await Promise.all(['/healthz', '/readyz?x', '/health'].map(async (path) => (await fetch(url + path)).status))).toEqual(statuses)
})

test.each([
  [undefined, 200, 'ready\n', ['backlog 7', 'dispatcher_up 1']],
  ['dispatcher_mismatch', 200, 'ready\nThe problem. The remedy.\n', ['backlog 7', 'dispatcher_up 0']],
  ['temporal_unreachable', 503, 'not ready\nThe problem. The remedy.\n', ['dispatcher_up 0']],
])('with the dispatcher problem %s, an engine is alive and /readyz responds with %i', async (code, status, body, gauges) => {
  const { url, close } = await openEnginePort(engineThat('running', true, code), '127.0.0.1', '0')
  onTestFinished(close)
  const ready = await fetch(`${url}/readyz`)
  expect([ready.status, await ready.text()]).toEqual([status, body])
  expect((await fetch(`${url}/healthz`)).status).toBe(200)
  expect((await (await fetch(`${url}/metrics`)).text()).match(/(?<=^phat_engine_)\w+ \d+$/gm)).toEqual(gauges)
})

test('an engine with a stuck loop fails both probes and the supervisor’s ping', async () => {
  let isStuck = false
  const { url, close } = await openEnginePort({ ...engineThat('running', true), isStuck: () => isStuck }, '127.0.0.1', '0')
  onTestFinished(close)
  await pingHttp(`${url}/healthz`, { needsOk: true })
  isStuck = true
  expect(await Promise.all(['/healthz', '/readyz'].map(async (path) => (await fetch(url + path)).status))).toEqual([503, 503])
  await expect(pingHttp(`${url}/healthz`, { needsOk: true })).rejects.toThrow('503')
})

test('a connection stays open between the supervisor’s pings', async () => {
  const { url, close } = await openEnginePort(engineThat('running', true), '127.0.0.1', '0')
  onTestFinished(close)
  const seconds = (await fetch(`${url}/healthz`)).headers.get('keep-alive')?.replace('timeout=', '')
  expect(1_000 * Number(seconds)).toBeGreaterThan(2 * PING_INTERVAL_MS)
})

test('a port that is taken, or is none, is named with its variable', async () => {
  const engine = engineThat('running', true)
  const { url, close } = await openEnginePort(engine, '127.0.0.1', '0')
  onTestFinished(close)
  for (const port of [new URL(url).port, 'abc'])
    await expect(openEnginePort(engine, '127.0.0.1', port)).rejects.toMatchObject({
      message: expect.stringContaining(port),
      remedy: expect.stringContaining('ENGINE_PORT'),
    })
})
