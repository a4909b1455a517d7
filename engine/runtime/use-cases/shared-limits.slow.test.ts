import type { Hex } from 'viem'
import { beforeEach, expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { type Delivery, Fault } from '../../../bricks/kit'
import { systemClock } from '../../adapters/clock/system-clock'
import { openDatabase } from '../../adapters/prisma/client'
import { inSharedTransaction } from '../../adapters/prisma/shared-transaction'
import { createStore, type StartLimits, type Store } from '../../adapters/prisma/store'
import { createTestDatabase, type TestDatabase } from '../../adapters/prisma/test-database'
import { catalogueOf } from '../../workflow/compile/resolve'
import { deployMany } from '../testing/deploy-many.fixture'
import { dueRun } from '../testing/runs.fixture'
import { messageGraph, signedMessage } from '../testing/webhook.fixture'
import { deliverWebhook } from './deliver-webhook'
import { createDeploymentCache } from './deployment-cache'
import { createRunRateLimiter, type RunLimits } from './limits/run-rate-limit'
import { createWebhookRateLimiter } from './limits/webhook-rate-limit'

const UNLIMITED: StartLimits = { perTrigger: Infinity, perDeployment: Infinity, perOwner: Infinity }

let database: TestDatabase
let db: ReturnType<typeof openDatabase>
let stores: Store[]
let nowMs: number
let sent = 0
beforeEach(async () => {
  database = await createTestDatabase()
  db = openDatabase(database.url, 2)
  stores = []
  nowMs = 1_795_357_920_000
  return async () => {
    await Promise.all([db.$disconnect(), ...stores.map((store) => store.close())])
    await database.drop()
  }
})

const deploy = (owner: Hex, count: number, perMinute = 1_000): Promise<Hex[]> =>
  deployMany(database.url, {
    name: owner,
    count,
    trigger: { brick: 'webhook', config: {} },
    nextMs: 0,
    graph: () => messageGraph({ perMinute }),
  })

function openStore(): Store {
  const store = createStore(database.url, { connections: 2 })
  stores.push(store)
  return store
}

const message = () => signedMessage(`{"price":"${sent++}"}`, nowMs)

/** Simulates one web process, with its own connections, caches and counters. */
function openProcess(limits: Partial<RunLimits> = {}) {
  const real = openStore()
  let writes = 0
  const store: Store = {
    ...real,
    listen: async () => async () => {},
    // The fixture’s deployments have no signed acts.
    deployments: async ({ ids = [] } = {}) =>
      (await db.deployment.findMany({ where: { id: { in: [...ids] } } })).map((row) => ({ ...row, owner: row.ownerKey }) as never),
    async version(id) {
      const { bundle } = await db.deploymentVersion.findFirstOrThrow({ where: { deploymentId: id }, include: { bundle: true } })
      return { deployment: { id }, version: { bundleText: bundle.text, bundleId: bundle.cid, signedAct: { act: {} } } } as never
    },
    startRun(...given) {
      writes++
      return real.startRun(...given)
    },
  }
  const clock = { ...systemClock, nowMs: () => nowMs }
  const known = createDeploymentCache({ store, clock, catalogue: catalogueOf(bricks), openSecrets: async () => [] })
  const runs = createRunRateLimiter({ ...UNLIMITED, ...limits })
  const deps = { store, clock, known, runs, gate: createWebhookRateLimiter(runs, clock) }
  const send = (id: Hex, given: Delivery = message()) => deliverWebhook(deps, id, given).catch((error: unknown) => Fault.from(error))
  return { send, writes: () => writes }
}

const nextRun = (deployment: Hex) => dueRun({ deployment, triggerKey: `test:${sent++}`, atMs: nowMs })

function manualRun(deployment: Hex, owner: Hex, nonce: number) {
  const act = { action: 'run', instance: 'phat-test', owner, nonce, expiryMs: 0, deployment } as const
  return { ...nextRun(deployment), act: { act, signature: '0x' as const } }
}

const ACCEPTED = { repeated: false }

test.each([
  ['a trigger', 5, {}, 'too_many_messages', 10],
  ['a deployment', 1_000, { perDeployment: 5 }, 'too_many_runs', 10],
  ['an owner', 1_000, { perOwner: 7 }, 'too_many_runs', 7],
])('the limit of %s holds across processes and a restart, and ends with its minute', async (_, perMinute, limits, code, expected) => {
  const ids = await deploy('0x01', 2, perMinute)
  const [id = '0x'] = ids
  const first = message()
  const accepted = await openProcess(limits).send(id, first)
  const processes = [openProcess(limits), openProcess(limits), openProcess(limits)]
  await Promise.all(processes.flatMap(({ send }) => [...ids, ...ids, ...ids, ...ids].map((to) => send(to))))
  expect(await db.run.count()).toBe(expected)

  nowMs += 15_000
  const restarted = openProcess(limits)
  expect(await restarted.send(id, first)).toEqual({ ...accepted, repeated: true })
  for (let n = 0; n < 30; n++) expect(await restarted.send(id)).toMatchObject({ code, retryAfterMs: 45_000 })
  expect(restarted.writes()).toBe(2)
  const [other = '0x'] = await deploy('0x02', 1)
  expect(await restarted.send(other)).toMatchObject(ACCEPTED)
  nowMs += 45_000
  expect(await restarted.send(id)).toMatchObject(ACCEPTED)
})

test('duplicates are not counted, whichever process receives them', async () => {
  const [id = '0x'] = await deploy('0x01', 1, 2)
  const [one, other] = [openProcess(), openProcess()]
  const first = message()
  await Promise.all([one, other, one, other].map(({ send }) => send(id, first)))
  expect(await other.send(id)).toMatchObject(ACCEPTED)
  expect(await one.send(id)).toMatchObject({ code: 'too_many_messages' })
})

test('a copy that arrives while its message is being stored gets the run, although that run reaches the limit', async () => {
  const [id = '0x'] = await deploy('0x01', 1, 1)
  const { send } = openProcess()
  const only = message()
  const answers = await Promise.all([send(id, only), send(id, only), send(id, only)])
  expect(answers).toMatchObject([ACCEPTED, { repeated: true }, { repeated: true }])
})

test('concurrent first runs of a minute keep to an owner’s limit of one', async () => {
  const ids = await deploy('0x01', 3)
  const processes = ids.map((id) => ({ id, store: openStore() }))
  for (let minute = 0; minute < 5; minute++, nowMs += 60_000) {
    const outcomes = await Promise.all(processes.map(({ id, store }) => store.startRun(nextRun(id), { ...UNLIMITED, perOwner: 1 })))
    expect(outcomes.toSorted()).toEqual(['created', 'owner_limit', 'owner_limit'])
  }
})

test('processes whose clocks differ do not reset each other’s counts, and old counts are deleted', async () => {
  const [id = '0x'] = await deploy('0x01', 1)
  const store = openStore()
  const startIn = (minute: number) => {
    const run = { ...nextRun(id), atMs: nowMs + minute * 60_000 }
    return store.startRun(run, { ...UNLIMITED, perDeployment: 1 })
  }
  const outcomes = [await startIn(0), await startIn(2), await startIn(0), await startIn(2), await startIn(60)]
  expect(outcomes).toEqual(['created', 'created', 'deployment_limit', 'deployment_limit', 'created'])
  expect(await db.runCount.count()).toBe(2)
})

test('batches of several owners and audited manual runs do not deadlock', async () => {
  const owners = ['0x01', '0x02', '0x03'] as const
  const deployments = (await Promise.all(owners.map(async (owner) => (await deploy(owner, 4)).map((id) => ({ id, owner }))))).flat()
  const processes = [openStore(), openStore(), openStore()]
  let nonce = 100
  for (let round = 0; round < 6; round++) {
    const outcomes = await Promise.all(
      processes.flatMap((store, index) =>
        deployments
          .filter((_, at) => (at * (index + 2) + round) % 5 < 3)
          .map(({ id, owner }, at) => {
            if (at === 0) return inSharedTransaction(db, () => store.pressRun(manualRun(id, owner, nonce++), '', UNLIMITED))
            return store.startRun(nextRun(id), UNLIMITED)
          }),
      ),
    )
    expect(new Set(outcomes)).toEqual(new Set(['created']))
  }
  // Group commit would hide a deadlock by retrying. Postgres publishes its counters when a session ends.
  await Promise.all(processes.map((store) => store.close()))
  expect(await db.$queryRaw`select deadlocks from pg_stat_database where datname = current_database()`).toEqual([{ deadlocks: 0n }])
})

test('a full backlog refuses the flooded deployment and not the others, up to twice the limit, until it drains', async () => {
  const [flooded = '0x', ...quiet] = await deploy('0x01', 5)
  const { send, writes } = openProcess({ maxBacklog: 3 })
  const first = message()
  const accepted = await send(flooded, first)
  for (let n = 0; n < 2; n++) expect(await send(flooded)).toMatchObject(ACCEPTED)
  const full = { code: 'backlog_full', retry: true, retryAfterMs: 10_000 }
  for (let n = 0; n < 20; n++) expect(await send(flooded)).toMatchObject(full)
  expect([writes(), await db.run.count()]).toEqual([4, 3])
  expect(await send(flooded, first)).toEqual({ ...accepted, repeated: true })
  const restarted = openProcess({ maxBacklog: 3 })
  expect(await restarted.send(flooded, first)).toEqual({ ...accepted, repeated: true })
  expect(await restarted.send(flooded)).toMatchObject(full)

  const answers = []
  for (const id of quiet) answers.push(await send(id))
  expect(answers).toMatchObject([ACCEPTED, ACCEPTED, ACCEPTED, full])

  await db.run.updateMany({ data: { status: 'observing' } })
  nowMs += 1_000
  expect(await send(flooded)).toMatchObject(ACCEPTED)
})

test('runs that engines have started since the backlog was counted cause no refusal', async () => {
  const [id = '0x'] = await deploy('0x01', 1)
  const { send } = openProcess({ maxBacklog: 2 })
  for (let n = 0; n < 8; n++) {
    expect(await send(id)).toMatchObject(ACCEPTED)
    await db.run.updateMany({ data: { status: 'observing' } })
  }
})

test('a manual run that a limit refuses keeps its nonce', async () => {
  const [id = '0x'] = await deploy('0x01', 1)
  const store = openStore()
  expect(await store.pressRun(manualRun(id, '0x01', 1), '', UNLIMITED)).toBe('created')
  const second = manualRun(id, '0x01', 2)
  expect(await store.pressRun(second, '', { ...UNLIMITED, maxBacklog: 1 })).toBe('backlog_limit')
  expect(await store.pressRun(second, '', { ...UNLIMITED, perOwner: 1 })).toBe('owner_limit')
  expect(await store.pressRun(second, '', UNLIMITED)).toBe('created')
})
