import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Run } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { connect } from '@/engine/adapters/prisma/connect'
import { addPast, rowsRead } from '@/engine/adapters/prisma/history.fixture'
import { createStore, type Store } from '@/engine/adapters/prisma/store'
import { deployGraph, feedGraph, type Installation, pressRun, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { closeDatabase } from '../database'
import { closeInstallation } from '../installation'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

const { getChainContent: getChain, listTransactions, getDeployment, listDeployments, getHealth, getRun, listRuns, listWorkflows } = handlers

const CHAIN = 'eip155:31337'
/** Rows that a plan may read more as statistics change. */
const SLACK = 20

let installation: Installation
let url: string
let deployment: `0x${string}`
let run: `0x${string}`
/** Deployments by id: what Postgres expects of one follows from its place among them. */
let places: string[]

beforeAll(async () => {
  installation = await serveInstallation()
  url = installation.settings.databaseUrl
  deployment = await deployGraph(installation, feedGraph(installation.source.origin), 4)
  run = await pressRun(installation, deployment)
  expect((await untilEnded(installation.engine, run)).run.status).toBe('settled')
  // An engine at work would be counted as well.
  await installation.engine.close()
  const client = await connect(url)
  // Tables as small as a test’s are read whole where no index must be used.
  await client.query(`alter database "${new URL(url).pathname.slice(1)}" set enable_seqscan = off`)
  await client.end()
}, 180_000)
afterAll(() => installation.close())

/** Every page’s question, and what the engine asks the database again and again. */
const questions: Record<string, () => Promise<unknown>> = {
  deployments: () => ask(listDeployments),
  'deployments, a page': () => ask(listDeployments, { query: '?limit=5' }),
  'deployments whose runs keep failing': () => ask(listDeployments, { query: '?failing=true&status=running' }),
  'a deployment': () => ask(getDeployment, { params: { id: deployment } }),
  runs: () => ask(listRuns),
  'runs of a deployment': () => ask(listRuns, { query: `?deployment=${deployment}` }),
  'runs of the first deployment by id': () => ask(listRuns, { query: `?deployment=${places.at(0)}&limit=5` }),
  'runs of the last deployment by id': () => ask(listRuns, { query: `?deployment=${places.at(-1)}&limit=5` }),
  'runs in a state': () => ask(listRuns, { query: '?status=skipped&limit=10' }),
  'runs in a state that none has': () => ask(listRuns, { query: `?status=cancelled` }),
  'runs of a deployment in a state': () => ask(listRuns, { query: `?deployment=${deployment}&status=failed` }),
  'runs after a cursor': () => ask(listRuns, { query: `?deployment=${deployment}&before=${Date.now() - 500 * 60_000}.${run}` }),
  'a run': () => ask<Run>(getRun, { params: { id: run } }),
  workflows: () => ask(listWorkflows),
  'a chain': () => ask(getChain, { params: { chain: CHAIN } }),
  transactions: () => ask(listTransactions, { params: { chain: CHAIN } }),
  health: () => ask(getHealth),
  metrics: () => withStore((store) => store.tallies(Date.now(), 5)),
  'engine: what is due': () => withStore((store) => store.due(1, 50)),
  'engine: the newest run': () => withStore((store) => store.runs({ deployment, limit: 1 })),
  'engine: the state': () => withStore((store) => store.state(deployment)),
  'engine: open settlements': () => withStore((store) => store.openSettlements(CHAIN)),
  'engine: what may be cleared': () => withStore((store) => store.pruneRuns({ days: 30, runs: 100_000 }, Date.now(), 20)),
  // The past is counted, and not what came within the last day.
  storage: () => withStore((store) => store.storageFigures({ days: 3, runs: 100 }, Date.now() + 10 * 86_400_000)),
  'engine: the owner': () => withStore((store) => store.owner(installation.owner.key)),
}

async function withStore(use: (store: Store) => Promise<unknown>) {
  const store = createStore(url)
  await use(store).finally(() => store.close())
}

async function measure(): Promise<Map<string, number>> {
  const read = new Map<string, number>()
  for (const [name, question] of Object.entries(questions))
    read.set(
      name,
      await rowsRead(url, async () => {
        await question()
        await Promise.all([closeInstallation(), closeDatabase()])
      }),
    )
  return read
}

test('no page and no round of the engine reads more of the database as the past grows', async () => {
  // The estimate of gas spending reads a chain’s newest 2,000 writes, so the past starts with more than that.
  await addPast(url, { deployments: 10, runs: 2_500 })
  const client = await connect(url)
  places = (await client.query<{ id: string }>('select id from deployment order by id')).rows.map(({ id }) => id)
  await client.end()
  const before = await measure()
  await addPast(url, { runs: 3_000 })
  const after = await measure()
  const grown = [...after].filter(([name, rows]) => rows > (before.get(name) ?? 0) + SLACK)
  expect(grown.map(([name, rows]) => `${name}: ${before.get(name)} rows, then ${rows}`)).toEqual([])
}, 120_000)
