import { text } from 'node:stream/consumers'
import { expect, onTestFinished, test, vi } from 'vitest'
import { startLoopback } from '@/engine/adapters/http/loopback.fixture'
import { log } from '@/engine/host/telemetry'
import { startCollector } from '@/engine/host/telemetry/collector.fixture'
import { problemResponse } from '../http/problem'
import { addRequestFacts } from '../http/request-facts'
import { watchRequests } from './watch-requests'

const [run, deployment, traceId] = [`0x${'1a'.repeat(32)}`, `0x${'2b'.repeat(32)}`, '3c'.repeat(16)]

test('a request is logged and traced by its route, with its run, and without any credential', async () => {
  const collector = await startCollector()
  const said = vi.spyOn(console, 'log').mockReturnValue()
  // The collector is a server of this process too: its requests, which name no parent, must make no spans.
  const env = { ...collector.env, OTEL_TRACES_SAMPLER: 'parentbased_always_off', PHAT_LOG_FORMAT: 'json' }
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value)
  const { stop, flushSpans } = await watchRequests()
  const app = await startLoopback(async (request, response) => {
    await text(request)
    if (request.url?.includes('/hook')) addRequestFacts({ run })
    else response.statusCode = problemResponse(new Error('a defect')).status
    response.end()
  })
  onTestFinished(async () => {
    await stop()
    await Promise.all([app.close(), collector.close()])
    log('notice', 'Lines that wait are written before this one, and not into the next test.')
    said.mockRestore()
    vi.unstubAllEnvs()
  })
  const headers = { authorization: 'Bearer SESAME', traceparent: `00-${traceId}-${'4d'.repeat(8)}-01` }
  for (const path of ['/readyz', `/under/api/v1/deployments/${deployment}/hook?word=SESAME`, '/join/SESAME'])
    await fetch(app.origin + path, { method: 'POST', headers, body: 'SESAME' })

  await flushSpans()
  await expect.poll(collector.spans, { timeout: 30_000 }).toMatchObject([
    { name: 'POST /api/v1/deployments/{id}/hook', traceId, links: [{ traceId: run.slice(2, 34) }] },
    { name: 'POST', status: { code: 2 }, links: [] },
  ])
  const lines = said.mock.calls.flatMap(([lines]) => String(lines).split('\n')).map((line) => JSON.parse(line))
  expect(lines).toContainEqual(expect.objectContaining({ level: 'info', run, deployment, trace_id: traceId, status: 200 }))
  expect(lines).toContainEqual(expect.objectContaining({ level: 'error', trace_id: traceId, stack: expect.stringContaining('a defect') }))
  expect(JSON.stringify([lines, collector.sent])).not.toContain('SESAME')
})
