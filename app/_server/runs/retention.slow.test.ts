import type { Client } from 'pg'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { Problem, Retention, Run } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { connect } from '@/engine/adapters/prisma/connect'
import { createStore, type Store } from '@/engine/adapters/prisma/store'
import { deployGraph, guardedGraph, type Installation, pressRun, readerOf, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { messageGraph, signedMessage, started } from '@/engine/runtime/testing/webhook.fixture'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

const { getFeedValues, getRetention, saveRetention, runEvidence: getEvidence, pinRun, getRun, listRuns } = handlers

let installation: Installation
beforeAll(async () => {
  installation = await serveInstallation()
}, 180_000)
afterAll(() => installation.close())

/** Adds all ended runs to the totals, which the engine only does once a minute. */
async function countRuns(client: Client, store: Store) {
  await client.query('update agreement set judged = true')
  await store.countUsage()
}

test('a packed run reads as before; a cleared run looks the same in lists and charts, says on its own what is gone, and the next run goes on from its successor’s state', async () => {
  const { engine, settings, source } = installation
  const deployment = await deployGraph(installation, guardedGraph(source.origin), 4)
  const runs: `0x${string}`[] = []
  for (const price of ['1999.25', '2100.5', '2200.5']) {
    installation.setPrice(price)
    const run = await pressRun(installation, deployment)
    expect((await untilEnded(engine, run)).run.status).toBe('settled')
    runs.push(run)
  }
  const [first = '0x', second = '0x'] = runs
  const client = await connect(settings.databaseUrl)
  await client.query('update run set created_ms = created_ms - 864000000, ended_ms = ended_ms - 864000000')
  const look = async () => [
    (await ask(listRuns, { query: `?deployment=${deployment}` })).body,
    (await ask(getFeedValues, { params: { id: deployment } })).body,
  ]
  const before = await look()

  expect((await ask<Retention>(getRetention)).body).toMatchObject({ rule: { days: 30, runs: null }, fixed: false, storage: { runs: 3 } })
  expect((await ask<Retention>(getRetention, { query: '?days=5' })).body).toMatchObject({
    rule: { days: 30 },
    storage: { clears: { runs: 3 } },
  })
  expect((await ask<Problem>(saveRetention, { method: 'PUT', body: { days: 1, runs: null } })).body).toMatchObject({ code: 'bad_request' })
  const rule = { days: 5, runs: null }
  expect((await ask<Retention>(saveRetention, { method: 'PUT', body: rule })).body.rule).toEqual(rule)

  const store = createStore(settings.databaseUrl, { connections: 1 })
  const readWhole = (id: `0x${string}`) =>
    Promise.all([
      ask(getRun, { params: { id } }).then(({ body }) => body),
      ask(getEvidence, { params: { id } }).then(({ body }) => body),
      ...[store.events(id, 0), store.events(id, 3, 5), store.events(id, 16, 1), store.observationRecords(id), store.attestations(id)],
      store.runDigest(id, []),
    ]).then((read) => JSON.stringify(read))
  await countRuns(client, store)
  const unpacked = await Promise.all(runs.map(readWhole))
  expect(await store.packRuns(Date.now(), 20, 0)).toBe(3)
  expect((await client.query('select from observation union all select from attestation')).rowCount).toBe(0)
  expect(await Promise.all(runs.map(readWhole))).toEqual(unpacked)
  expect(await store.hasNewerAttestation({ deploymentId: deployment, number: 1 }, 0)).toBe(true)

  // The newest two states stay, with the runs that made them.
  expect(await store.pruneRuns(await store.retention(), Date.now(), 20)).toBe(1)
  await store.close()
  expect(await look()).toEqual(before)
  const params = { id: first }
  const { body } = await ask<Run>(getRun, { params })
  expect(body).toMatchObject({ status: 'settled', input: null, observations: [], attestations: [], settlements: [{ status: 'final' }] })
  expect(body.clearedMs).toBeGreaterThan(0)
  expect(body.events.map(({ type }) => type)).toEqual(expect.arrayContaining(['settlement.final', 'run.ended']))
  expect(await ask<Problem>(getEvidence, { params })).toMatchObject({ status: 410, body: { code: 'details_cleared' } })
  expect(await ask<Problem>(pinRun, { method: 'PUT', params })).toMatchObject({ status: 410, body: { code: 'details_cleared' } })

  expect((await ask<Run>(getRun, { params: { id: second } })).body.clearedMs).toBeNull()
  expect((await ask(getEvidence, { params: { id: second } })).status).toBe(200)
  installation.setPrice('2300')
  expect((await untilEnded(engine, await pressRun(installation, deployment))).run).toMatchObject({ status: 'settled' })

  // The chain goes back to before the cleared run: its transaction is sent again, and the run stays as it ended.
  const chain = readerOf(installation)
  const [settlement] = body.settlements
  const blockNumber = BigInt(settlement?.blockNumber ?? 0)
  // A block that is mined between the two requests makes the rollback one block too short.
  while ((await chain.getBlock({ blockNumber }).catch(() => null))?.hash === settlement?.blockHash) {
    const depth = Number((await chain.getBlockNumber({ cacheTime: 0 })) - blockNumber) + 1
    await chain.request<{ Method: 'anvil_rollback'; Parameters: [number]; ReturnType: null }>({ method: 'anvil_rollback', params: [depth] })
  }
  const minedAgain = `select 1 from nonce where ref like $1 || '%' and status = 'mined' and block_hash <> $2`
  await expect.poll(async () => (await client.query(minedAgain, [first, settlement?.blockHash])).rowCount, { timeout: 60_000 }).toBe(1)
  await client.end()
  expect((await ask<Run>(getRun, { params })).body).toMatchObject({ status: 'settled', clearedMs: body.clearedMs })
  installation.setPrice('2500')
  // Refused until the newest run is mined again as well.
  const next = await vi.waitFor(() => pressRun(installation, deployment), { timeout: 60_000, interval: 500 })
  expect((await untilEnded(engine, next)).run).toMatchObject({ status: 'settled' })
}, 180_000)

test('deleted runs leave the evidence of the others, the numbering and the totals as they were, and their messages start no run again', async () => {
  const { engine, settings, source } = installation
  const feed = await deployGraph(installation, guardedGraph(source.origin), 4)
  const hook = await deployGraph(installation, messageGraph(), 4)
  const messages = ['1', '2'].map((price) => signedMessage(JSON.stringify({ price })))
  const settle = async (run: `0x${string}`) => (await untilEnded(engine, run)).run
  const [firstMessage = { headers: {}, body: '' }] = messages
  for (const message of messages) await settle((await started(engine.deliver(hook, message))).run)
  const runs: `0x${string}`[] = []
  for (const price of ['1000', '1100', '1200', '1300', '1400', '1500']) {
    installation.setPrice(price)
    runs.push((await settle(await pressRun(installation, feed))).id)
  }
  const [first = '0x', , pinned = '0x', , fifth = '0x'] = runs
  await ask(pinRun, { method: 'PUT', params: { id: pinned } })
  const client = await connect(settings.databaseUrl)
  const store = createStore(settings.databaseUrl, { connections: 1 })
  const column = async (sql: string, id: string) => (await client.query({ text: sql, values: [id], rowMode: 'array' })).rows.flat()
  const kept = () =>
    Promise.all([
      ...[pinned, fifth].map(async (id) => JSON.stringify((await ask(getEvidence, { params: { id } })).body)),
      column('select runs from usage_day where deployment_id = $1', feed),
    ])
  await countRuns(client, store)
  await store.packRuns(Date.now(), 20, 2)
  const before = await kept()

  const save = (deleteAfterDays: number) =>
    ask<Retention>(saveRetention, { method: 'PUT', body: { days: 30, runs: null, deleteAfterDays } })
  expect((await save(9)).status).toBe(400)
  expect((await save(10)).body.rule).toEqual({ days: 30, runs: null, deleteAfterDays: 10 })
  await store.deleteRuns(10, Date.now() + 11 * 86_400_000, 20)

  expect(await column('select number from run where deployment_id = $1 order by 1', feed)).toEqual([3, 5, 6])
  expect(await column('select distinct version from state where deployment_id = $1 order by 1', feed)).toEqual([2, 3, 4, 5, 6])
  expect(await kept()).toEqual(before)
  const left = `select run from workers.worker_bind where run = $1 union all select ref from nonce where starts_with(ref, $1)`
  expect(await column(left, first)).toEqual([])
  const { status, body } = await ask<Problem>(getRun, { params: { id: first } })
  expect([status, body.code, body.detail]).toEqual([404, 'run_unknown', expect.stringContaining('retention setting has deleted it')])

  const repeat = await started(engine.deliver(hook, firstMessage))
  expect(repeat).toMatchObject({ repeated: true })
  expect(await column('select number from run where deployment_id = $1', hook)).toEqual([2])
  expect((await column(left, repeat.run)).length).toBeGreaterThanOrEqual(3)
  installation.setPrice('1600')
  expect(await settle(await pressRun(installation, feed))).toMatchObject({ status: 'settled', number: 7 })
  await Promise.all([client.end(), store.close()])
}, 180_000)
