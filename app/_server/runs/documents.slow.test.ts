import type { ServerResponse } from 'node:http'
import type { Hex } from 'viem'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import type { DocumentContent, DocumentWrite, Problem } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { rawCidOf } from '@/bricks/kit/storage/cid'
import { type Loopback, startLoopback } from '@/engine/adapters/http/loopback.fixture'
import { type Graph, graphSchema } from '@/engine/core'
import { deployGraph, type Installation, pressRun, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { minerOf } from '@/engine/runtime/testing/saved-chain.fixture'
import type { Prisma } from '@/prisma/client/client'
import { database } from '../database'
import { installation as served } from '../installation'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

const { checkDocumentContent: getContent, checkDocumentWrites: getWrites } = handlers

const CONTENT = '{"price":"1999.25"}'
const CID = rawCidOf(Buffer.from(CONTENT)).toString()
const CHAIN = 'eip155:31337'
/** The writes of the workflow: what each one takes, and from which port of Storage write. */
const WRITES = { a: ['string', 'cid'], b: ['string', 'uri'], c: ['bytes32', 'hash'] }

let installation: Installation
/** A mock of a kubo node and its gateway. */
let node: Loopback
let serve = (response: ServerResponse) => void response.end(CONTENT)
let run: Hex
let beforeRun: Hex

function graphOf(source: string): Graph {
  const brick = (id: string, name: string, version: number, config = {}) => ({ id, brick: name, version, config, position: { x: 0, y: 0 } })
  const wire = (from: string, output: string, to: string, input: string) => ({
    from: { node: from, port: output },
    to: { node: to, port: input },
  })
  const writes = Object.entries(WRITES)
  return graphSchema.parse({
    format: 'phat.graph/1',
    name: 'A stored price',
    nodes: [
      brick('start', 'manual', 1),
      brick('fetch', 'http-fetch', 3, { url: source }),
      brick('agree', 'identical', 1),
      brick('store', 'storage-write', 2, { to: 'ipfs', nodeUrl: node.origin, gateway: node.origin, storeFirst: true }),
      ...writes.map(([id, [type]]) => brick(id, 'contract-write', 3, { mode: 'onReport', report: `${type} id`, deliveryGas: 400_000 })),
    ],
    wires: [
      wire('start', 'run', 'fetch', 'run'),
      wire('fetch', 'body', 'agree', 'value'),
      wire('agree', 'value', 'store', 'value'),
      ...writes.map(([id, [, port = '']]) => wire('store', port, id, 'id')),
    ],
    meta: { summary: '', tags: [], targets: {} },
  })
}

beforeAll(async () => {
  node = await startLoopback((request, response) => {
    if (request.method === 'GET') return serve(response)
    request.resume().on('end', () => response.end(JSON.stringify({ Hash: CID, Keys: { [CID]: {} } })))
  })
  installation = await serveInstallation({ isRunning: false, hasSamples: true, allow: [node.host] })
  installation.settings.allow.push(node.host)
  await installation.engine.start()
  const contract = served().chains.get(CHAIN)?.settings.samples?.receiver ?? '0x'
  const targets = Object.fromEntries(Object.keys(WRITES).map((id) => [id, [{ chain: CHAIN, contract }]]))
  const deployment = await deployGraph(installation, graphOf(installation.source.origin), 4, { targets })
  beforeRun = await minerOf(installation.anvil.url).snapshot()
  run = await pressRun(installation, deployment)
  expect((await untilEnded(installation.engine, run)).run).toMatchObject({ status: 'settled' })
  // The tests change the run’s records and the chain, and no engine may repair them.
  await installation.engine.close()
}, 90_000)
afterAll(() => Promise.all([installation.close(), node.close()]))

const params = (step = 'store') => ({ params: { id: run, step } })
const writes = async () => (await ask<{ writes: DocumentWrite[] }>(getWrites, params())).body.writes
const content = async () => (await ask<DocumentContent>(getContent, params())).body

/** Changes the record of the first write until the test ends. */
async function changeFirstWrite(data: Prisma.SettlementUpdateInput): Promise<void> {
  const where = { runId_slot: { runId: run, slot: 0 } }
  const { status, txHash, payload, chain } = await database().settlement.findUniqueOrThrow({ where })
  onTestFinished(async () => void (await database().settlement.update({ where, data: { status, txHash, payload, chain } })))
  await database().settlement.update({ where, data })
}

test('finds the CID, the URI and the hash, each in its own transaction', async () => {
  const found = await writes()
  expect(found).toMatchObject(['cid', 'uri', 'hash'].map((form) => ({ form, state: 'delivered', block: expect.any(Number) })))
  expect(new Set(found.map(({ txHash }) => txHash)).size).toBe(3)
})

test('does not trust the record: a transaction with another call is not a match', async () => {
  await changeFirstWrite({ txHash: (await writes())[1]?.txHash ?? null })
  expect((await writes())[0]?.state).toBe('differs')
})

test('leaves out a write that does not name the document', async () => {
  await changeFirstWrite({ payload: '0x1234' })
  expect((await writes()).map(({ form }) => form)).toEqual(['uri', 'hash'])
})

test.each([
  [{ status: 'broadcast' }, 'pending'],
  [{ status: 'reverted' }, 'reverted'],
  [{ status: 'abandoned' }, 'abandoned'],
  [{ chain: 'eip155:999' }, 'unchecked'],
  [{ chain: `polkadot:${'ab'.repeat(16)}` }, 'unchecked'],
])('a write with %o is %s', async (change, state) => {
  await changeFirstWrite(change)
  expect((await writes())[0]?.state).toBe(state)
})

test('reads the document back from the recorded gateway, and returns none of it', async () => {
  const before = node.asked.length
  expect(await content()).toEqual({ state: 'matches', bytes: CONTENT.length, checkedMs: expect.any(Number) })
  expect(node.asked.slice(before)).toEqual([`/ipfs/${CID}`])
})

test.each<[string, typeof serve, string, string]>([
  ['lies', (response) => void response.end('private text'), 'differs', 'hash_mismatch'],
  ['lacks the document', (response) => void response.writeHead(404).end('private text'), 'unavailable', 'http_not_found'],
  ['fails', (response) => void response.writeHead(500).end('private text'), 'unavailable', 'http_server'],
  ['hangs up', (response) => void response.destroy(), 'unavailable', 'http_unreachable'],
])('a gateway that %s is named, and its response is not passed on', async (_, respond, state, code) => {
  serve = respond
  const result = await content()
  expect(result).toMatchObject({ state, code, message: expect.stringContaining(node.host) })
  expect(JSON.stringify(result)).not.toContain('private text')
})

test('a private gateway that is no longer allowed gets no request', async () => {
  const [allowed, before] = [process.env.PHAT_ALLOW_HOSTS, node.asked.length]
  onTestFinished(() => void Object.assign(process.env, { PHAT_ALLOW_HOSTS: allowed }))
  process.env.PHAT_ALLOW_HOSTS = ''
  expect(await content()).toMatchObject({ state: 'unavailable', code: 'http_refused_address' })
  expect(node.asked).toHaveLength(before)
})

test('a brick that stored nothing has no document', async () => {
  for (const route of [getWrites, getContent])
    expect(await ask<Problem>(route, params('fetch'))).toMatchObject({ status: 404, body: { code: 'document_unknown' } })
})

test('transactions that a reorg has removed are missing, whatever the run recorded', async () => {
  await minerOf(installation.anvil.url).revert({ id: beforeRun })
  expect((await writes()).map(({ state }) => state)).toEqual(['missing', 'missing', 'missing'])
})
