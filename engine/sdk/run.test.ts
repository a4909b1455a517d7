import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { expect, onTestFinished, test, vi } from 'vitest'
import { freshNumberFile } from './graphs.fixture'
import { bricks, compile, customBrick, dryRun, stress, verify, workflow } from './index'

const URL = 'https://api.example.com/eth'
const replies = { [URL]: { json: { usd: '3000.5' } } }
const readJson = (file: string) => JSON.parse(readFileSync(file, 'utf8'))

function feed(url = `${URL}?currency=usd`) {
  const flow = workflow('Feed')
  const trigger = flow.add('trigger', bricks.manual.v1())
  const api = flow.add('api', bricks.httpFetch.v3({ url }, { run: trigger.run }))
  const price = flow.add('price', bricks.jsonSelect.v3({ path: '$.usd' }, { json: api.body }))
  const agree = flow.add('agree', bricks.median.v1({}, { value: price.value }))
  flow.add('feed', bricks.feedWrite.v1({}, { value: agree.value }))
  return flow
}

test('compile gives the id, the types and the hosts', async () => {
  expect(await compile(feed())).toMatchObject({ ok: true, types: { 'agree.value': 'decimal' }, hosts: ['api.example.com'] })
})

test.each([[null], [{ format: 'phat.graph/1', nodes: [] }], [workflow('Empty')]])('%j is a result, not an exception', async (source) => {
  const diagnostics = expect.arrayContaining([expect.objectContaining({ severity: 'error' })])
  expect(await compile(source)).toEqual({ ok: false, diagnostics })
  expect(await dryRun(source)).toMatchObject({ status: 'invalid', diagnostics })
  expect(await stress(source)).toMatchObject({ verdict: 'inconclusive', diagnostics })
})

test('a dry run is repeatable, also from its recording, and outvotes faulty workers', async () => {
  const options = { nowMs: 1_800_000_000_000, faults: { lie: 1, crash: 1 } }
  const run = await dryRun(feed(), { ...options, replies })
  expect(run).toMatchObject({ status: 'completed', agreed: { agree: { value: '3000.5' } }, writes: [{ node: 'feed' }] })
  expect(
    run.workers
      .map(({ status }) => status)
      .filter((status) => status !== 'inlier')
      .sort(),
  ).toEqual(['crashed', 'outlier'])
  expect(await dryRun(feed(), { faults: options.faults, recording: JSON.parse(JSON.stringify(run.recording)) })).toEqual(run)
})

test('a request without a reply names the options that would answer it', async () => {
  const { status, steps } = await dryRun(feed())
  expect([status, steps.api.fault]).toMatchObject(['failed', { code: 'not_recorded', remedy: expect.stringContaining('“replies”') }])
})

test('only a live run reaches a server, and its recording replays offline', async () => {
  const urls: unknown[] = []
  const server = createServer((request, response) => response.end(`{"usd": ${urls.push(request.url) && 7}}`)).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const host = `127.0.0.1:${server.address().port}`
  vi.stubEnv('PHAT_ALLOW_HOSTS', host)
  vi.stubEnv('PHAT_DIR', '.cache/no-installation')
  vi.stubEnv('CHAIN_RPC_URL', '')
  const flow = feed(`http://${host}/`)
  expect([(await dryRun(flow)).status, urls]).toEqual(['failed', []])
  const { agreed, recording } = await dryRun(flow, { live: true, committee: 1 })
  expect([agreed, urls]).toEqual([{ agree: { value: '7' } }, ['/']])
  expect([(await dryRun(flow, { recording })).agreed, urls]).toEqual([agreed, ['/']])
})

test('samples, pins and the trigger’s input replace network data', async () => {
  expect((await dryRun(readJson('public/templates/eth-usd-feed.json'), { sample: true })).status).toBe('completed')
  expect((await dryRun(readJson('public/templates/eth-usd-demo.json'))).status).toBe('completed')
  expect((await dryRun(feed(), { pins: { api: { body: { usd: 5 } } } })).agreed).toEqual({ agree: { value: '5' } })
  expect((await dryRun(feed(), { replies, trigger: { pressedAtMs: 1234 } })).steps.trigger.outputs.time).toBe(1234)
})

test.each([
  [{ committee: 0 }, '“committee” must be'],
  [{ faults: { lies: 1 } }, 'not “lies”'],
  [{ faults: { lie: 8 } }, 'from 0 to 7'],
  [{ sourceFaults: { 'api.example.org': '429' } }, 'reads api.example.com'],
  [{ sourceFaults: { 'api.example.com': '500' } }, 'not “500”'],
  [{ pins: { fetch: {} } }, 'names “fetch”'],
  [{ recording: {} }, 'not the recording'],
  [{ sample: true, live: true }, 'cannot be combined'],
  [{ replies: { [URL]: { usd: 1 } } }, 'under “json”'],
  [{ replies: () => Promise.reject(new Error('my mistake')) }, 'my mistake'],
])('the options %j are refused', (options, message) => expect(dryRun(feed(), options)).rejects.toThrow(message))

test('a stress test looks inside custom bricks, and names a guard', async () => {
  const flow = workflow('Feed')
  const price = flow.add('price', customBrick(freshNumberFile())({ url: URL }, { run: flow.add('trigger', bricks.manual.v1()).run }))
  flow.add('feed', bricks.feedWrite.v1({}, { value: flow.add('agree', bricks.median.v1({}, { value: price.value })).value }))
  const { verdict, reached } = await stress(flow, { replies: () => ({ json: { price: '3000', time: new Date().toISOString() } }) })
  expect(verdict).toBe('reached')
  expect(reached).toContainEqual(expect.objectContaining({ corruption: '× 1000', value: '3000000', guard: expect.any(String) }))
})

test('verify accepts released evidence, and nothing else', async () => {
  const evidence = readJson('e2e/released/ea396256/evidence.json')
  expect((await verify(evidence)).ok).toBe(true)
  expect((await verify({ ...evidence, observations: [] })).ok).toBe(false)
  expect(await verify('text')).toMatchObject({ ok: false, checks: [{ id: 'format', ok: false }] })
})
