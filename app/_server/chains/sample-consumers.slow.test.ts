import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { graphSchema } from '@/engine/core'
import { deployGraph, type Installation } from '@/engine/runtime/testing/installation.fixture'
import { secondGeneration } from '@/engine/runtime/testing/second-generation.fixture'
import { randomnessAddress, SAMPLE_CONSUMERS } from '@/engine/server'
import { database } from '../database'
import { member, requireToken, root, serveTeam } from '../team/team.fixture'
import { findChain } from './chain-reads'

vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 })

const SOON = { timeout: 90_000, interval: 200 }
const chain = 'eip155:31337'
const params = { chain }
let installation: Installation

const ask = (body: object) => root.does('sendSampleRequest', { params, body })
const tryToAsk = (body: object, who = root) => who.tries('sendSampleRequest', { params, body })
const list = () => root.does('listSampleConsumers', { params })
const transactionOf = (hash: string) => root.does('getTransaction', { params: { chain, hash } })

beforeEach(requireToken)
beforeAll(async () => {
  installation = await serveTeam({ hasSamples: true })
})
afterAll(() => installation.close())

test('concurrent requests and events, also from another server, each get a transaction', async () => {
  const elsewhere = installation.engine.sendSampleRequest(findChain(chain).settings, { kind: 'vrf' })
  const event = root.does('emitSampleEvent', { params, body: { event: 'PriceSet', price: '7' } })
  const [upkeep, anyApi, vrf, other] = await Promise.all([
    ask({ kind: 'upkeep' }),
    ask({ kind: 'any-api', argument: 'BTC' }),
    ask({ kind: 'vrf' }),
    elsewhere,
    event,
  ])
  expect(upkeep.requestId).toBeNull()
  expect(new Set([anyApi.requestId, vrf.requestId, other.requestId]).size).toBe(3)
  expect(await list()).toMatchObject({
    upkeep: { isDue: true, dueCount: 1 },
    anyApi: { requestCount: 1, answerCount: 0, price: null },
    vrf: { requestCount: 2, words: [] },
    cre: { reportCount: 0, price: null, report: null },
  })
  expect(await transactionOf(vrf.transaction)).toMatchObject({
    toName: 'Sample VRF consumer',
    call: { name: 'requestWords' },
    events: [
      { contractName: 'Randomness', event: { name: 'Requested' } },
      { contractName: 'Sample VRF consumer', event: { name: 'RequestSent', args: [{ name: 'id', value: vrf.requestId }] } },
    ],
  })
  expect((await transactionOf(anyApi.transaction)).events[0]).toMatchObject({
    contractName: 'Sample operator',
    event: { name: 'OracleRequest' },
  })
})

test.each([
  [{ kind: 'functions' }, 'bad_request'],
  [{ kind: 'functions', router: '0x12' }, 'bad_request'],
  [{ kind: 'any-api', argument: 'x'.repeat(101) }, 'bad_request'],
  [{ kind: 'vrf', argument: 'ETH' }, 'bad_request'],
  [{ kind: 'upkeep', router: SAMPLE_CONSUMERS.operator }, 'bad_request'],
  [{ kind: 'functions', router: `0x${'12'.repeat(20)}` }, 'sample_router_missing'],
  [{ kind: 'functions', router: randomnessAddress(chain) }, 'sample_router_invalid'],
  [{ kind: 'vrf', router: SAMPLE_CONSUMERS.operator }, 'sample_router_invalid'],
  [{ kind: 'any-api', router: SAMPLE_CONSUMERS.upkeep }, 'sample_router_invalid'],
])('%j is refused with %s', async (body, code) => expect(await tryToAsk(body)).toBe(code))

test('a viewer only sees the results, and only the local chain has samples', async () => {
  const viewer = await member('Vi', 'viewer')
  expect(await viewer.tries('listSampleConsumers', { params })).toBe('ok')
  expect(await tryToAsk({ kind: 'upkeep' }, viewer)).toBe('role_missing')
  expect(await viewer.tries('changeSampleConsumer', { params: { chain, kind: 'vrf' }, body: { isFailing: true } })).toBe('role_missing')
  expect(await root.tries('sendSampleRequest', { params: { chain: 'eip155:5' }, body: { kind: 'upkeep' } })).toBe('chain_unknown')
  const notLocal = { ...findChain(chain).settings, local: false }
  await expect(installation.engine.sendSampleRequest(notLocal, { kind: 'upkeep' })).rejects.toMatchObject({ code: 'samples_missing' })
})

test('one sample’s callback can be set to fail, and back', async () => {
  for (const isFailing of [true, false]) {
    await root.does('changeSampleConsumer', { params: { chain, kind: 'any-api' }, body: { isFailing } })
    expect(await list()).toMatchObject({ anyApi: { isFailing }, functions: { isFailing: false }, vrf: { isFailing: false } })
  }
})

test('a deployment’s router is offered, named in its transactions, and answers the Functions sample', async () => {
  const graph = graphSchema.parse(JSON.parse(readFileSync('public/templates/functions-request.json', 'utf8')))
  const targets = { answer: [{ chain, contract: 'requests' }] }
  const id = await deployGraph(installation, graph, 4, { ...secondGeneration(), targets })
  const { routers } = await list()
  expect(routers).toEqual([{ address: expect.any(String), deployment: { id, name: graph.name } }])
  const router = routers[0].address
  const workflow = await root.does('createWorkflow', { body: { graph } })
  await database().workflow.update({ where: { id: workflow.id }, data: { others: 'none' } })
  await database().deployment.update({ where: { id }, data: { workflowId: workflow.id } })
  const outsider = await member('Out', 'viewer')
  expect((await outsider.does('listSampleConsumers', { params })).routers).toMatchObject([{ deployment: { name: 'A private deployment' } }])
  const creation = { purpose: 'request_contract', contract: 'router', address: router, deployment: { id, name: graph.name } }
  await expect
    .poll(async () => (await root.does('listTransactions', { params })).transactions, SOON)
    .toContainEqual(expect.objectContaining({ status: 'mined', for: creation }))

  const { transaction } = await ask({ kind: 'functions', router, argument: 'BTC' })
  expect((await transactionOf(transaction)).events[0]).toMatchObject({ contractName: 'Functions router', event: { name: 'Requested' } })
  await expect.poll(async () => (await list()).functions, SOON).toMatchObject({ answerCount: 1 })
  expect((await list()).functions).toMatchObject({ error: null, price: expect.stringMatching(/^[1-9]\d{3,}(\.\d{1,8})?$/) })
})
