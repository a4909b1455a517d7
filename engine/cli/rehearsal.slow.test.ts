import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { database } from '@/app/_server/database'
import { installation as loadInstallation } from '@/app/_server/installation'
import { serveInstallation } from '@/app/_server/testing/installed.fixture'
import { configure, graphOf } from '../analysis/rehearse/record.fixture'
import { MAX_RECORDING_BYTES } from '../analysis/rehearse/rehearse'
import type { Hex } from '../protocol/observe/witness'
import { type Installation, untilEnded } from '../runtime/testing/installation.fixture'
import { seededKey } from '../runtime/testing/seed.fixture'
import { type Client, createClient } from '../sdk/client'
import type { Graph } from '../workflow/graph/graph'
import { type Interceptor, serveApi } from './deploying/api.fixture'
import { readKey } from './deploying/read-key'
import { main } from './main'

const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-rehearsal-'))
const keyFile = path.join(folder, 'key')
const SOURCES = ['a', 'b', 'c', 'd', 'e', 'f']
/** Run number → the price from that run on. Three steps are between 1 % and 2 %, and the others are larger. */
const PRICES: Record<number, string> = { 1: '1000', 3: '1015', 4: '1100', 6: '1116', 7: '1200', 9: '1218' }
const runs: Hex[] = []
let installation: Installation
let api: Awaited<ReturnType<typeof serveApi>>
let client: Client
let intercept: Interceptor = (_, reply) => reply()
let graph: Graph
let stricter: Graph
let id: Hex

/** The mean of six sources, written when it has risen by 1 %. */
function sixSources(origin: string): Graph {
  const nodes: Parameters<typeof graphOf>[0] = {
    start: ['manual'],
    mean: ['formula', { expression: `(${SOURCES.join(' + ')}) / 6`, inputs: Object.fromEntries(SOURCES.map((name) => [name, 'decimal'])) }],
    agree: ['median'],
    guard: ['deviation', { percent: '1', direction: 'up' }],
    write: ['feed-write'],
  }
  for (const name of SOURCES) {
    nodes[`fetch${name}`] = ['http-fetch', { url: `${origin}/${name}` }]
    nodes[`pick${name}`] = ['json-select', { path: '$.price', as: 'decimal' }]
  }
  const wires = SOURCES.map((name) => `start.run>fetch${name}.run fetch${name}.body>pick${name}.json pick${name}.value>mean.${name}`)
  return graphOf(nodes, `${wires.join(' ')} mean.result>agree.value agree.value>guard.value guard.value>write.value guard.pass>write.run`)
}

async function deploy(next: Graph, ...args: string[]) {
  const printed: string[] = []
  for (const level of ['log', 'error'] as const) vi.spyOn(console, level).mockImplementation((line) => printed.push(line))
  const file = path.join(folder, 'feed.json')
  writeFileSync(file, JSON.stringify(next))
  const code = await main(['deploy', file, '--url', api.url, '--key-file', keyFile, '--committee', '4', '--confidence', '5', ...args])
  return { code, text: printed.join('\n'), ...(args.includes('--json') && JSON.parse(printed.at(-1) ?? '')) }
}

const rehearse = (next: Graph) => client.rehearseUpgrade({ params: { id }, body: { graph: next } })

beforeAll(async () => {
  installation = await serveInstallation()
  api = await serveApi((...call) => intercept(...call))
  client = createClient({ url: api.url })
  writeFileSync(keyFile, seededKey('owner').slice(2), { mode: 0o600 })
  graph = sixSources(installation.source.origin)
  stricter = configure(graph, 'guard', { percent: '2' })
  id = (await deploy(graph, '--json')).deployment.id
})
afterAll(async () => {
  api.close()
  await installation.close()
  rmSync(folder, { recursive: true })
})
beforeEach(() => {
  intercept = (_, reply) => reply()
})

test('a deployment without runs has nothing to compare', async () => {
  expect((await deploy(stricter, '--dry-run')).text).toContain('Rehearsal: The deployment had no finished runs')
  expect((await deploy(stricter, '--dry-run', '--strict')).code).toBe(3)
})

test('an upgrade that changes 3 of 10 runs names exactly those, and requests nothing', async () => {
  const { engine, source } = installation
  const signer = await readKey({ 'key-file': keyFile })
  const act = { action: 'run', deployment: id, instance: (await engine.instance()).id, owner: signer.owner } as const
  for (let number = 1; number <= 10; number++) {
    const price = PRICES[number]
    if (price) installation.setPrice(price)
    const { run } = await engine.act(signer.sign({ ...act, nonce: number, expiryMs: installation.clock.nowMs() + 60_000 }))
    if (run) runs.push((await untilEnded(engine, run)).run.id)
  }
  const requests = source.asked.length
  expect(await rehearse(graph)).toMatchObject({ counts: { total: 10, same: 10 }, notes: [] })
  const { counts, runs: rehearsed } = await rehearse(stricter)
  expect(counts).toEqual({ total: 10, same: 7, different: 3, cannotTell: 0 })
  expect(rehearsed.filter(({ verdict }) => verdict === 'different').map((run) => run.id)).toEqual([runs[8], runs[5], runs[2]])

  const { code, text } = await deploy(stricter, '--dry-run')
  expect([code, text.match(/Run #\d+/g)]).toEqual([0, ['Run #9', 'Run #6', 'Run #3']])
  expect(text).toContain('Rehearsal: 3 of the last 10 runs would have ended differently.')
  expect(text).toContain(`Run #3: Write → Skip  ${api.url}/runs/${runs[2]}`)
  expect(await deploy(stricter, '--dry-run', '--json')).toMatchObject({ deployment: { version: 1 }, rehearsal: { ok: true, counts } })

  const moved = await deploy(configure(graph, 'fetcha', { url: `${source.origin}/new` }), '--dry-run')
  expect(moved.text).toContain('Cannot tell for 10 runs (#1–10): The new version makes a request that was never recorded')
  expect(source.asked).toHaveLength(requests)
})

test('--strict passes only if no run differs and the rehearsal covers the whole upgrade', async () => {
  const strict = (next: Graph, ...args: string[]) => deploy(next, '--dry-run', '--strict', ...args)
  expect(await strict(graph)).toMatchObject({ code: 0, text: expect.stringContaining('No changes') })
  expect(await strict(configure(graph, 'guard', { percent: '1.1' }))).toMatchObject({ code: 0, text: expect.stringContaining('the same') })
  expect(await strict(stricter)).toMatchObject({ code: 1, text: expect.stringContaining('--strict. 3 of the last 10 runs') })
  const moved = configure(graph, 'fetcha', { url: `${installation.source.origin}/new` })
  expect(await strict(moved)).toMatchObject({ code: 3, text: expect.stringContaining('--strict. Cannot tell') })
  expect(await strict(graph, '--validity', '5')).toMatchObject({ code: 3, text: expect.stringContaining('has a caveat: The validity') })
})

test('the recording of a run has the gas that its delivery used', async () => {
  expect(await loadInstallation().getRecordedRun(runs[0] ?? '0x')).toMatchObject({ deliveries: [{ gasUsed: expect.any(Number) }] })
})

test('pruned and oversized recordings cannot be told', async () => {
  const db = database()
  await db.run.update({ where: { id: runs[0] ?? '' }, data: { clearedMs: 1 } })
  await db.$executeRaw`update observation set exchanges = to_jsonb(repeat('x', ${MAX_RECORDING_BYTES / 4}::int)) where run_id = ${runs[1]}`
  const rehearsal = await rehearse(graph)
  expect([rehearsal.counts.same, ...rehearsal.runs.slice(-2)]).toMatchObject([8, { cause: 'too_large' }, { cause: 'pruned' }])
})

test('a request that cannot be rehearsed is refused with its reason', async () => {
  await expect(rehearse({ ...graph, wires: [] })).rejects.toMatchObject({ code: 'does_not_compile' })
  await expect(client.rehearseUpgrade({ params: { id }, body: { graph, targets: {} } })).rejects.toMatchObject({ code: 'target_missing' })
  const unknown = client.rehearseUpgrade({ params: { id: `0x${'11'.repeat(32)}` }, body: { graph } })
  await expect(unknown).rejects.toMatchObject({ code: 'deployment_unknown' })
})

test.each([
  ['refuses', () => Response.json({ code: 'replies_withheld', detail: 'It uses a secret.' }, { status: 403 }), 'It uses a secret.'],
  ['replies with something else', () => Response.json({ counts: {} }), 'is not a rehearsal'],
])('a dry run still succeeds if the installation %s', async (_, respond, message) => {
  intercept = async (name, reply) => (name === 'rehearseUpgrade' ? respond() : reply())
  const { code, text } = await deploy(stricter, '--dry-run')
  expect([code, text]).toEqual([0, expect.stringMatching(/The rehearsal failed[\s\S]*Dry run: nothing was signed/)])
  expect((await deploy(stricter, '--dry-run', '--json')).rehearsal).toMatchObject({ ok: false, message: expect.stringContaining(message) })
  expect((await deploy(stricter, '--dry-run', '--strict')).code).toBe(3)
})

test('after an upgrade, earlier runs are compared with the running version', async () => {
  expect((await deploy(stricter, '--json')).deployment.version).toBe(2)
  expect(await rehearse(stricter)).toMatchObject({ counts: { same: 8, different: 0 }, notes: [] })
  expect((await rehearse(graph)).runs.filter(({ verdict }) => verdict === 'different')).toMatchObject(
    Array(3).fill({ reason: 'Skip → Write' }),
  )
})
