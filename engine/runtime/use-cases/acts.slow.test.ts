import { Client } from 'pg'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { systemClock } from '../../adapters/clock/system-clock'
import { createStore } from '../../adapters/prisma/store'
import { openEngine } from '../../server'
import { catalogueOf } from '../../workflow/compile/resolve'
import { tick } from '../scheduler/tick'
import { packRoster } from '../simulator/roster'
import {
  bundleOf,
  deployGraph,
  feedGraph,
  guardedGraph,
  type Installation,
  openInstallation,
  pressRun,
  termsOf,
} from '../testing/installation.fixture'

// No engine runs here: acts are rows, and these tests read them back.
let installation: Installation
beforeAll(async () => {
  installation = await openInstallation()
  const store = createStore(installation.settings.databaseUrl)
  const { instance } = installation.owner.act('pause', `0x${'00'.repeat(32)}`).act
  await store.saveInstance({ id: instance, rosterSeed: `0x${'01'.repeat(32)}`, rosterSize: 1_000 }, Date.now())
  await store.close()
})
afterAll(() => installation.close())

const graph = () => feedGraph('https://example.com')
const hourly = () => feedGraph('https://example.com', { brick: 'cron', config: { expression: '0 * * * *', timeZone: 'UTC' } })
const codeOf = (promise: Promise<unknown>) =>
  promise.then(() => 'accepted').catch((error: { code?: string }) => error.code ?? String(error))

test('a new owner has 10,000 test PHA; a stake is locked while the deployment lives and returned when it is closed', async () => {
  const { engine, owner } = installation
  const deployment = await deployGraph(installation, graph(), 4)
  expect(await engine.owner(owner.key)).toMatchObject({ balancePha: 9_900, lockedPha: 100 })
  await engine.act(owner.act('close', deployment))
  expect(await engine.owner(owner.key)).toMatchObject({ balancePha: 10_000, lockedPha: 0 })
  expect(await codeOf(engine.act(owner.act('run', deployment)))).toBe('not_running')
})

test('a stake above the balance, a used nonce, an altered, late or foreign act are each refused by name', async () => {
  const { engine, owner } = installation
  const bundle = bundleOf(graph())
  const terms = termsOf(bundle, 4)
  const request = { bundleText: bundle.text, name: 'A feed' }
  expect(await codeOf(engine.deploy({ ...request, signed: owner.deploy({ ...terms, stakePha: 10_001 }) }))).toBe('stake_short')
  const signed = owner.deploy(terms)
  const { deployment } = await engine.deploy({ ...request, signed })
  expect(await codeOf(engine.deploy({ ...request, signed }))).toBe('act_replayed')

  const next = owner.deploy(terms)
  const change = (part: object) => ({ ...next, act: { ...next.act, ...part } })
  expect(await codeOf(engine.deploy({ ...request, signed: change({ nonce: next.act.nonce + 9 }) }))).toBe('act_altered')
  expect(await codeOf(engine.deploy({ ...request, signed: change({ expiryMs: Date.now() - 1 }) }))).toBe('act_expired')
  expect(await codeOf(engine.deploy({ ...request, signed: change({ instance: 'phat-elsewhere' }) }))).toBe('act_foreign')
  const other = bundleOf(feedGraph('https://example.org'))
  expect(await codeOf(engine.deploy({ ...request, bundleText: other.text, signed: next }))).toBe('bundle_altered')
  expect(await codeOf(engine.deploy({ ...request, signed: owner.deploy({ ...terms, targets: {} }) }))).toBe('target_missing')
  const far = { write: [{ chain: 'eip155:1', contract: 'feed' as const }] }
  expect(await codeOf(engine.deploy({ ...request, signed: owner.deploy({ ...terms, targets: far }) }))).toBe('chain_unknown')
  await engine.act(owner.act('close', deployment))
})

test('an act that was signed for a deployment of another name is refused', async () => {
  const { engine, owner } = installation
  const bundle = bundleOf(graph())
  const named = (name: string) => {
    const { act } = owner.deploy(termsOf(bundle, 4))
    return owner.sign({ ...act, text: { version: 2, name, address: owner.key } })
  }
  const request = { bundleText: bundle.text, name: 'A feed' }
  expect(await codeOf(engine.deploy({ ...request, signed: named('Another feed') }))).toBe('act_unfit')
  const { deployment } = await engine.deploy({ ...request, signed: named('A feed') })
  const close = (name: string) => owner.sign({ ...owner.act('close', deployment).act, text: { version: 2, name, address: owner.key } })
  expect(await codeOf(engine.act(close('Another feed')))).toBe('act_unfit')
  expect(await codeOf(engine.act(close('A feed')))).toBe('accepted')
})

test('pausing stops the schedule, resuming goes on from now, and an upgrade keeps id and feed', async () => {
  const { engine, owner } = installation
  const deployment = await deployGraph(installation, hourly(), 4)
  const before = await engine.getDeployment(deployment)
  expect(before.nextMs).toBeGreaterThan(Date.now())
  await engine.act(owner.act('pause', deployment))
  expect(await codeOf(engine.act(owner.act('pause', deployment)))).toBe('not_running')
  expect(await engine.getDeployment(deployment)).toMatchObject({ status: 'paused', nextMs: null })
  await engine.act(owner.act('resume', deployment))
  expect(await engine.getDeployment(deployment)).toMatchObject({ status: 'running', nextMs: before.nextMs })

  const bundle = bundleOf(graph())
  const { instance } = owner.act('pause', deployment).act
  const terms = { ...termsOf(bundle, 7), stakePha: 300 }
  const signed = owner.sign({
    action: 'upgrade',
    instance,
    owner: owner.key,
    nonce: owner.nextNonce(),
    expiryMs: Date.now() + 60_000,
    deployment,
    terms,
  })
  expect(await engine.deploy({ signed, bundleText: bundle.text, name: 'A feed' })).toEqual({ deployment, version: 2 })
  const after = await engine.getDeployment(deployment)
  expect(after).toMatchObject({ version: 2, stakePha: 300, nextMs: null })
  expect(after.targets.write?.[0]?.receiver).toBe(before.targets.write?.[0]?.receiver)
  expect(await engine.owner(owner.key)).toMatchObject({ balancePha: 9_700, lockedPha: 300 })
  await engine.act(owner.act('close', deployment))
})

test('a run by hand is there at once with its first event, and streams to a reader', async () => {
  const { engine, owner } = installation
  const deployment = await deployGraph(installation, graph(), 4)
  const run = await pressRun(installation, deployment)
  const ending = new AbortController()
  const seen: string[] = []
  for await (const event of engine.streamEvents({ run, afterSeq: 0, signal: ending.signal })) {
    seen.push(event.type)
    ending.abort()
  }
  expect(seen).toEqual(['run.due'])
  expect(await codeOf(engine.getEvidence(run))).toBe('no_evidence')
  await engine.act(owner.act('close', deployment))
})

test('an act starts its run once, and one that started none can be sent again', async () => {
  const { engine, owner } = installation
  const deployment = await deployGraph(installation, guardedGraph('https://example.com'), 4)
  const signed = owner.act('run', deployment)
  expect((await Promise.all([1, 2, 3].map(() => codeOf(engine.act(signed))))).sort()).toEqual(['accepted', 'act_replayed', 'act_replayed'])
  // Its runs follow one another, and this one does not end.
  const next = owner.act('run', deployment)
  expect(await codeOf(engine.act(next))).toBe('run_under_way')
  expect(await codeOf(engine.act(next))).toBe('run_under_way')
  expect((await engine.owner(owner.key)).nextNonce).toBe(next.act.nonce)
  expect(await engine.listRuns({ deployment, limit: 10 })).toMatchObject([{ act: signed, triggerKey: `act:${signed.act.nonce}` }])
  await engine.act(owner.act('close', deployment))
})

test('two processes start runs of the same deployments at once, each act once, and number them without a gap', async () => {
  const { engine, owner, settings } = installation
  const other = openEngine(settings)
  const deployments = await Promise.all([1, 2, 3].map(() => deployGraph(installation, graph(), 4)))
  const acts = Array.from({ length: 10 }, () => deployments.map((deployment) => owner.act('run', deployment))).flat()
  const codes = await Promise.all([...acts.map((act) => engine.act(act)), ...acts.toReversed().map((act) => other.act(act))].map(codeOf))
  expect(codes.toSorted()).toEqual([...Array(30).fill('accepted'), ...Array(30).fill('act_replayed')])
  for (const deployment of deployments) {
    const runs = await engine.listRuns({ deployment, limit: 20 })
    expect(runs.map(({ number }) => number)).toEqual([10, 9, 8, 7, 6, 5, 4, 3, 2, 1])
    await engine.act(owner.act('close', deployment))
  }
  await other.close()
})

test('a run by hand meets the deployment as another process has left it', async () => {
  const { engine, owner, settings } = installation
  const deployment = await deployGraph(installation, graph(), 4)
  const other = openEngine(settings)
  expect(await codeOf(other.act(owner.act('run', deployment)))).toBe('accepted')
  await engine.act(owner.act('pause', deployment))
  expect(await codeOf(other.act(owner.act('run', deployment)))).toBe('not_running')
  await engine.act(owner.act('resume', deployment))
  expect(await codeOf(other.act(owner.act('run', deployment)))).toBe('accepted')
  expect(await engine.listRuns({ deployment, limit: 10 })).toHaveLength(2)
  await other.close()
  await engine.act(owner.act('close', deployment))
})

test('due times missed while nothing ran become one run, which says how many they were; two tickers start it once', async () => {
  const { engine, settings, owner } = installation
  const deployment = await deployGraph(installation, hourly(), 4)
  const client = new Client({ connectionString: settings.databaseUrl })
  await client.connect()
  const hour = 3_600_000
  const lastMs = Math.floor(Date.now() / hour) * hour
  await client.query('update trigger_cursor set next_ms = $1 where deployment_id = $2', [lastMs - 3 * hour, deployment])
  await client.end()
  const store = createStore(settings.databaseUrl)
  const deps = { store, clock: systemClock, catalogue: catalogueOf(bricks), chains: new Map(), log: () => {} }
  await Promise.all([tick(deps), tick(deps), tick(deps)])
  const runs = await engine.listRuns({ deployment, limit: 10 })
  expect(runs).toMatchObject([
    { dueMs: lastMs, triggerKey: `cron:${lastMs}`, reason: '3 earlier due times were missed while the engine was down.' },
  ])
  expect(await engine.getDeployment(deployment)).toMatchObject({ nextMs: lastMs + hour })
  await engine.act(owner.act('close', deployment))
  await store.close()
})

test('a committee that is larger than the network is now cannot be deployed', async () => {
  const { settings, owner, engine } = installation
  const store = createStore(settings.databaseUrl)
  const figures = { blocks: 9, workers: 1_000, online: 5, totalV: 1, paid: 1, treasury: 1, slashed: 1, blockMs: 12_000, atMs: 0 }
  const online = [0, 1, 2, 3, 4].map((index) => ({ index, city: 'Oslo', region: 'Europe', stakePha: 5_000, confidence: 1 }))
  await store.saveNetwork(figures, { state: Uint8Array.of(1), roster: packRoster(online) })
  await store.close()
  expect(await codeOf(deployGraph(installation, graph(), 7))).toBe('committee_too_small')
  const deployment = await deployGraph(installation, graph(), 4)
  await engine.act(owner.act('close', deployment))
})

test('an empty balance never blocks the default stake, and closing creates no PHA', async () => {
  const { engine, owner } = installation
  const { balancePha } = await engine.owner(owner.key)
  const deploy = (stakePha: number) => deployGraph(installation, graph(), 4, { stakePha })
  const ids = [await deploy(balancePha), await deploy(1_000), await deploy(1_000)]
  expect(await engine.owner(owner.key)).toMatchObject({ balancePha: 0 })
  await expect(deploy(1_001)).rejects.toMatchObject({ code: 'stake_short', remedy: expect.stringContaining('up to 1000') })
  for (const action of ['pause', 'close'] as const) for (const id of ids) await engine.act(owner.act(action, id))
  expect(await engine.owner(owner.key)).toMatchObject({ balancePha })
})
