import { expect, onTestFinished, test } from 'vitest'
import { createEngineMetrics } from './engine-metrics'
import { openEnginePort, type Watched } from './engine-port'

const engineThat = (state: ReturnType<Watched['state']>, hasDatabase: boolean): Watched => ({
  state: () => state,
  databaseAnswers: async () => hasDatabase,
  health: async () => ({}),
  metrics: createEngineMetrics(),
})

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
