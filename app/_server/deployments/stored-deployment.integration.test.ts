import { setMaxListeners } from 'node:events'
import { mkdirSync, rmdirSync } from 'node:fs'
import path from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { numberToHex } from 'viem'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import safeExample from '@/bricks/safe-calls/example.json'
import { createStore } from '@/engine/adapters/prisma/store'
import { openVault } from '@/engine/adapters/vault'
import { graphOf } from '@/engine/analysis/stress/stress.fixture'
import { graphSchema } from '@/engine/core'
import { bundleOf, createOwner, deployGraph, feedGraph, type Installation } from '@/engine/runtime/testing/installation.fixture'
import { minerOf } from '@/engine/runtime/testing/saved-chain.fixture'
import { secondGeneration } from '@/engine/runtime/testing/second-generation.fixture'
import { NODE_DOWN } from '@/engine/runtime/testing/stand-ins.fixture'
import { FENCE_KEY } from '@/engine/server'
import { payListGraph, payListSettings } from '@/engine/workflow/compile/safe-calls.fixture'
import { secretGraph } from '../access/stored-team.fixture'
import { getSafe } from '../chains/safe-content'
import { readChecklistFacts } from '../checklist/read-facts'
import { findTrialRun, readSourceTrial } from '../checklist/source-trial'
import { database } from '../database'
import { reviewHeldCalls } from '../dry-runs/held-calls'
import { openOwnVersion } from '../dry-runs/own-version'
import { canCarryState } from '../estimates/quote-operators'
import { quoteSecrets } from '../estimates/quote-secrets'
import { installation } from '../installation'
import { acquireSlot, CONCURRENCY, MAX_QUEUED } from '../jobs/lanes'
import { safeConsequencesOf } from '../proposals/proposal-consequences'
import { findResultLines } from '../queries/results/find-results'
import { getRun } from '../runs/run-reply'
import { checkGrants } from '../safe-grants/check-grants'
import { setUpTestSafes } from '../safe-grants/stand-in-safe'
import { serveInstallation } from '../testing/installed.fixture'
import { signInAs } from '../testing/sign-in.fixture'
import { findLastWritingRun } from './form-values'
import { listOpenItems, wouldRunRepeatWork } from './open-items'

const CHAIN = 'eip155:31337'

// These tests share one feed that sends a secret. Its engine does not run, so they insert its runs themselves.
let served: Installation
let id: `0x${string}`
let fromOwner: Request
let fromStranger: Request
beforeAll(async () => {
  served = await serveInstallation({ isRunning: false })
  const { engine, owner, source } = served
  await engine.putSecret({ owner: owner.key, name: 'KEY', value: 'the secret’s value', hosts: [source.host] })
  id = await deployGraph(served, secretGraph(source.origin), 4)
  const requestOf = async (signer) => new Request('http://127.0.0.1/', { headers: { cookie: await signInAs(served, signer) } })
  fromOwner = await requestOf(owner)
  fromStranger = await requestOf(createOwner('here', 'stranger'))
})
afterAll(() => served?.close())
beforeEach(async () => {
  await database().openItem.deleteMany()
  await database().agreement.deleteMany()
  await database().run.deleteMany()
})

/** Inserts a run whose id and act are made of its number. */
async function insertRun(number: number, status: string, { isAgreed = true, deploymentId = id } = {}) {
  const runId = numberToHex(number, { size: 32 })
  const times = { dueMs: 0, epoch: 0, createdMs: number }
  await database().run.create({
    data: { ...times, id: runId, deploymentId, number, version: 1, triggerKey: `test-${number}`, input: {}, status, act: { number } },
  })
  if (isAgreed) await database().agreement.create({ data: { runId, setHash: '', agreement: {}, createdMs: 0 } })
  return runId
}

test('only the owner’s review of held calls opens the secrets', async () => {
  expect(await openOwnVersion(id, fromOwner)).toMatchObject({ version: 1, secrets: [{ name: 'KEY', value: 'the secret’s value' }] })
  await expect(reviewHeldCalls({ params: { id } }, fromStranger)).rejects.toMatchObject({ code: 'act_foreign' })
})

test('a quote shows a secret’s state only to its owner, who need not set one that only operators send', async () => {
  const { content } = bundleOf(secretGraph(served.source.origin))
  const quote = (request: Request, hasOperators = false) => quoteSecrets(content, served.owner.key, hasOperators, request)
  expect(await quote(fromOwner)).toEqual([{ name: 'KEY', hosts: [served.source.host], state: 'ready' }])
  expect(await quote(fromStranger)).toMatchObject([{ state: 'unknown' }])
  expect(await quote(fromOwner, true)).toMatchObject([{ state: 'unknown', isOperatorsOwn: true }])
})

test('with operators, a quoted secret is needed only for the hosts that the installation sends it to', async () => {
  const graph = secretGraph('https://source.example')
  const config = { url: served.source.origin, headers: { 'x-key': '{secret:KEY}' } }
  const send = { ...graph.nodes[0], id: 'send', brick: 'http-send', version: 5, config }
  const wire = { from: { node: 'agree', port: 'value' }, to: { node: 'send', port: 'body' } }
  const { content } = bundleOf({ ...graph, nodes: [...graph.nodes, send], wires: [...graph.wires, wire] })
  const quote = (hasOperators: boolean) => quoteSecrets(content, served.owner.key, hasOperators, fromOwner)
  const secret = { name: 'KEY', hosts: [served.source.host, 'source.example'] }
  expect(await quote(true)).toEqual([{ ...secret, state: 'ready' }])
  expect(await quote(false)).toEqual([{ ...secret, state: 'host' }])
})

test('the state of simulated workers can be carried to operators, but an unknown deployment has none', async () => {
  const content = { plan: { steps: [{ brick: 'deviation', version: 1 }] } }
  const terms = { committee: { operators: [{ address: 'new' }] } }
  expect(await canCarryState(id, content, terms)).toBe(true)
  expect(await canCarryState(numberToHex(1, { size: 32 }), content, terms)).toBe(false)
})

test('a checklist leaves out the embedded chain and its feeds', async () => {
  const deploymentId = await deployGraph(served, feedGraph(served.source.origin), 4)
  // The installation has one chain, so the stored terms get their second target afterwards.
  const other = 'eip155:7331'
  const { signedAct } = await database().deploymentVersion.findFirstOrThrow({ where: { deploymentId } })
  signedAct.act.terms.targets.write.push({ chain: other, contract: 'feed' })
  await database().deploymentVersion.updateMany({ where: { deploymentId }, data: { signedAct } })
  expect(await readChecklistFacts(deploymentId)).toMatchObject({ chains: [{ id: CHAIN }, { id: other }] })

  const chainFolder = path.join(served.settings.phatDir, 'chain')
  mkdirSync(chainFolder)
  onTestFinished(() => rmdirSync(chainFolder))
  expect(await readChecklistFacts(deploymentId)).toMatchObject({ chains: [{ id: other }], feeds: [{ chain: other }] })
})

test('a source trial uses the newest agreed run, and first prefers one that wrote', async () => {
  await insertRun(1, 'failed')
  expect(await findTrialRun(id, 1, 0)).toBeUndefined()
  const [settled, skipped] = [await insertRun(2, 'settled'), await insertRun(3, 'skipped')]
  await insertRun(4, 'settled', { isAgreed: false })
  expect([await findTrialRun(id, 1, 0), await findTrialRun(id, 1, 1)]).toEqual([settled, skipped])
})

test('a source trial that fails keeps its error’s code', async () => {
  await insertRun(1, 'settled')
  // The trial is refused because its lane and that lane’s queue are full.
  const { signal } = new AbortController()
  setMaxListeners(MAX_QUEUED, signal)
  const slots = Array.from({ length: CONCURRENCY.sourceTrial + MAX_QUEUED }, () => acquireSlot('sourceTrial', signal))
  onTestFinished(async () => {
    for (const slot of slots) (await slot)()
  })
  // Only a trial shows whether one input of a formula can move its result alone.
  const graph = graphOf(
    {
      fetch: ['http-fetch', { url: `${served.source.origin}/price` }],
      rate: ['json-select', { path: '$.price', as: 'decimal' }],
      oracle: ['price-oracle', { pair: 'ETH/USD', sources: ['coinbase', 'kraken', 'bitstamp'], minSources: 2, demo: true }],
      product: ['formula', { expression: 'abs(a) * b', inputs: { a: 'decimal', b: 'decimal' } }],
      agree: ['median'],
      feed: ['feed-write'],
    },
    'trigger.run>fetch.run trigger.run>oracle.run fetch.body>rate.json rate.value>product.a oracle.price>product.b product.result>agree.value agree.value>feed.value',
  )
  expect(await readSourceTrial(id, 1, bundleOf(graph))).toMatchObject({ state: 'failed', code: 'server_busy' })
})

test.each([
  ['settling', 2],
  ['settled', 2],
  ['partly_settled', 2],
  ['skipped', 1],
  ['failed', 1],
])('after a settled run and a %s one, a form’s last entry is that of run %i', async (status, number) => {
  await insertRun(1, 'settled')
  await insertRun(2, status)
  expect(await findLastWritingRun(database(), id)).toEqual({ act: { number } })
})

test('a result is cached only once its run has ended, and until its next event', async () => {
  const runId = await insertRun(1, 'settled')
  const showsFailure = []
  for (const [lastSeq, endedMs, status] of [
    [1, null, 'settled'],
    [1, null, 'failed'],
    [1, 5n, 'settled'],
    [1, 5n, 'failed'],
    [2, 5n, 'failed'],
  ] as const) {
    await database().run.update({ where: { id: runId }, data: { status, endedMs: 5 } })
    const lines = await findResultLines(database(), [{ id: runId, lastSeq, endedMs }])
    showsFailure.push(lines.get(runId)?.result !== undefined)
  }
  expect(showsFailure).toEqual([false, true, false, false, true])
})

test('a job process reads only runs that are large or have unsent payments', async () => {
  const db = database()
  const runId = await insertRun(1, 'failed', { isAgreed: false })
  // Only a job notices that the client has left.
  const request = new Request('http://127.0.0.1/', { signal: AbortSignal.abort() })
  const read = () => getRun({ params: { id: runId }, query: {} }, request)
  await db.run.update({ where: { id: runId }, data: { endedMs: 5 } })
  expect(await read()).toMatchObject({ id: runId })
  await db.run.update({ where: { id: runId }, data: { input: 'x'.repeat(200_001) } })
  await expect(read()).rejects.toMatchObject({ code: 'client_left' })

  const paying = bundleOf(graphSchema.parse(safeExample))
  const where = { deploymentId: id }
  const { bundleCid } = await db.deploymentVersion.findFirstOrThrow({ where })
  onTestFinished(async () => void (await db.deploymentVersion.updateMany({ where, data: { bundleCid } })))
  await db.bundle.create({ data: { cid: paying.id, text: paying.text, createdMs: 0 } })
  await db.deploymentVersion.updateMany({ where, data: { bundleCid: paying.id } })
  await db.run.update({ where: { id: runId }, data: { input: {} } })
  await db.agreement.create({ data: { runId, setHash: '', agreement: {}, createdMs: 0 } })
  await expect(read()).rejects.toMatchObject({ code: 'client_left' })
})

test('only the item of unknown calls holds calls', async () => {
  for (const [index, key] of [null, FENCE_KEY].entries()) {
    const run = { deploymentId: id, runId: await insertRun(index + 1, 'failed'), runNumber: index + 1 }
    await database().openItem.create({ data: { ...run, key, slot: 0, kind: 'call', canRetry: false, reason: '', remedy: '', openedMs: 0 } })
  }
  const { items } = await listOpenItems({ params: { id }, query: { limit: 5 } }, fromOwner)
  expect(items.map(({ holdsCalls }) => holdsCalls)).toEqual([true, undefined])
})

test('an extra run of a feed repeats no work, but one of an unknown version or with a message may', async () => {
  const graph = secretGraph(served.source.origin)
  const send = { ...graph.nodes[0], id: 'send', brick: 'http-send', version: 5, config: { url: served.source.origin } }
  const wire = { from: { node: 'agree', port: 'value' }, to: { node: 'send', port: 'body' } }
  const sender = await deployGraph(served, { ...graph, nodes: [...graph.nodes, send], wires: [...graph.wires, wire] }, 4)
  expect(await Promise.all([id, 'unknown', sender].map(wouldRunRepeatWork))).toEqual([false, true, true])
})

test('a deployment without a test Safe cannot have one set up', async () => {
  await expect(setUpTestSafes({ params: { id } })).rejects.toMatchObject({ code: 'test_safe_unavailable' })
})

describe('a deployment that pays from a Safe', () => {
  const terms = { ...secondGeneration(), committee: { n: 4, minConfidence: 5 }, targets: { pay: [{ chain: CHAIN, contract: 'safe' }] } }
  const paying = (job: string) =>
    payListGraph(served.source.origin, { ...payListSettings(), job, calls: [{ action: 'pay', allowance: '1' }] })
  let payer: `0x${string}`
  beforeAll(async () => {
    // The second generation needs the registrars, which an engine stores when it starts.
    const store = createStore(served.settings.databaseUrl)
    const registrars = openVault(served.settings.phatDir).registrars()
    await store.saveRegistrars(registrars.map(({ address }) => address)).finally(() => store.close())
    payer = await deployGraph(served, paying('payouts'), 4, terms)
  })

  test('is named to the approver of an upgrade that adds a similar job, but not of one that drops or keeps it', async () => {
    // A job that cannot be read counts as used.
    vi.spyOn(installation().chains.get(CHAIN), 'code').mockRejectedValue(NODE_DOWN)
    const [feed, similar] = [feedGraph(served.source.origin), paying('Payouts')].map((graph) => ({ bundle: bundleOf(graph).text }))
    const proposal = { signed: { act: { action: 'upgrade', deployment: id, terms } } }
    const repeatsOf = async (before, after) =>
      (await safeConsequencesOf(proposal, { before, after })).filter(({ cause }) => cause.includes('would pay the same items again'))
    expect(await repeatsOf(feed, similar)).toMatchObject([{ result: expect.stringContaining('The job “payouts”'), needsAcceptance: true }])
    expect([await repeatsOf(similar, feed), await repeatsOf(similar, similar)]).toEqual([[], []])
  })

  test('does not make a list of cached results wait for one missing symbol after another', async () => {
    const db = database()
    onTestFinished(async () => void (await db.settlement.deleteMany()))
    const tokens = [0xa1, 0xa2].map((number) => numberToHex(number, { size: 20 }))
    const runs = []
    for (const [at, token] of tokens.entries()) {
      const graph = payListGraph(served.source.origin, { ...payListSettings({ token }), job: token })
      const runId = await insertRun(100 + at, 'settled', { deploymentId: await deployGraph(served, graph, 4, terms) })
      // Only a run with a settlement asks for symbols. Without foreign keys, that needs no relayer’s account.
      await db.$transaction([
        db.$executeRaw`set local session_replication_role = replica`,
        db.$executeRaw`insert into settlement
          select ${runId}, 0, ${CHAIN}, '0x', ${at}::int, '0x', '0x', '0x', '{}', '0x', 'final', '0x', 1, '0x', 1, '1', true, 0, 0, 0`,
      ])
      runs.push({ id: runId, lastSeq: 1, endedMs: 5n })
    }
    // Symbols that could not be read are asked for again after half a minute.
    const tryCall = vi.spyOn(installation().chains.get(CHAIN), 'tryCall').mockRejectedValue(NODE_DOWN)
    const first = await findResultLines(db, runs)
    vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 60_000)
    const asked = new Set()
    let askedBeforeReply: unknown[] | undefined
    tryCall.mockImplementation(async ({ to }) => {
      asked.add(to)
      await setImmediate()
      askedBeforeReply ??= [...asked]
      throw NODE_DOWN
    })
    expect(await findResultLines(db, runs)).toEqual(first)
    expect(askedBeforeReply).toEqual(tokens)
  })

  test('has its grants checked again when test Safes are set up, although an earlier check is in progress', async () => {
    let failRead: (fault: Error) => void
    const heldRead = new Promise((_, reject) => {
      failRead = reject
    })
    const code = vi.spyOn(installation().chains.get(CHAIN), 'code').mockReturnValueOnce(heldRead)
    const earlier = checkGrants(payer)
    await expect.poll(() => code.mock.calls.length).toBeGreaterThan(0)
    onTestFinished(async () => {
      failRead(NODE_DOWN)
      await earlier
    })
    await expect(setUpTestSafes({ params: { id: payer } })).rejects.toMatchObject({ code: 'test_safe_unavailable' })
  })
})

test('a Safe’s coin is read in whole units, and a contract that is named twice is read once', async () => {
  const address = numberToHex(0xabcdef, { size: 20 })
  await minerOf(served.anvil.url).setBalance({ address, value: 10n ** 17n })
  const reply = await getSafe({ params: { chain: CHAIN, safe: address }, query: { contracts: [address, address].join() } })
  expect(reply).toMatchObject({ coin: { decimals: 18, balance: '0.1' }, contracts: [{ address, hasCode: false, token: null }] })
})
