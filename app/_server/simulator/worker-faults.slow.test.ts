import { afterAll, beforeAll, expect, test } from 'vitest'
import type { WorkerFaults } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { connect } from '@/engine/adapters/prisma/connect'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

const { getWorkerFaults: get, saveWorkerFaults: put, offenceProof: proof } = handlers

let installation: Awaited<ReturnType<typeof serveInstallation>>
beforeAll(async () => {
  installation = await serveInstallation({ isRunning: false })
}, 120_000)
afterAll(() => installation?.close())

const save = (body: object) => ask<WorkerFaults>(put, { method: 'PUT', body })

test('which workers misbehave is set, read and taken back, and what somebody else writes counts for nothing', async () => {
  expect((await ask(get)).body).toEqual({ parts: {}, seed: '1', owner: null, sinceMs: 0, fixed: false })
  const owner = `0x${'ab'.repeat(20)}`
  const { body } = await save({ parts: { lie: 5, crash: 0.5 }, seed: 'two', owner })
  expect(body).toEqual({ parts: { lie: 5, crash: 0.5 }, seed: 'two', owner, sinceMs: expect.any(Number), fixed: false })
  expect((await ask(get)).body).toEqual(body)

  const client = await connect(installation.settings.databaseUrl)
  await client.query(
    `update instance set worker_faults = jsonb_set(worker_faults, '{text}', to_jsonb(replace(worker_faults->>'text', '"lie":5', '"lie":99')))`,
  )
  await client.end()
  expect((await ask(get)).body).toMatchObject({ parts: {}, sinceMs: 0 })
  expect((await save({ parts: {} })).body).toMatchObject({ parts: {}, seed: '1', owner: null })
})

test('more than all workers, kinds that nobody knows and strikes that there are not are refused', async () => {
  for (const parts of [{ lie: 60, crash: 50 }, { lie: -1 }, { steal: 5 }])
    expect((await save({ parts })).body).toMatchObject({ code: 'bad_request', status: 400 })
  const run = `0x${'12'.repeat(32)}`
  expect((await ask(proof, { params: { run, worker: '7' } })).body).toMatchObject({ code: 'run_unknown', status: 404 })
})
