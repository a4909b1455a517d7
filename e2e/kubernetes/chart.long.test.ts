// Follows docs/reference/kubernetes.md on a real control plane. No container runs: pods are processes.
// Each test continues from the one before.
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { request } from '@playwright/test'
import { Pool } from 'pg'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { startAnvil } from '../../engine/adapters/evm'
import { portOf } from '../../engine/host/supervisor/ports'
import { startPostgres } from '../../engine/host/supervisor/postgres/start-postgres'
import { createTemporalServer } from '../../engine/runtime/testing/temporal-server.fixture'
import { callApi, deployThroughApi } from '../api.fixture'
import { PHAT } from '../instance'
import { type Cluster, LOG_DIR, startCluster } from './cluster.fixture'
import { priceFeed } from './feed.fixture'
import { addTemporalSdk, createImage } from './image.fixture'
import { type Kubelet, startKubelet } from './kubelet.fixture'
import { readBacklog, startMetricsAdapter } from './metrics-adapter.fixture'

const ROOT = path.resolve(import.meta.dirname, '../..')
const TOKEN = 'an-access-token-for-the-chart'
const SLOW = { timeout: 300_000, interval: 500 }
/** A migration that fails if any engine or web process is still connected. */
const NEXT_MIGRATION = `do $$ begin
  if exists (select from pg_locks where locktype = 'advisory' and granted and pid <> pg_backend_pid()) then
    raise 'An old process is still running';
  end if;
end $$; create table next_version ()`

const execute = promisify(execFile)
const cleanups: (() => unknown)[] = []
/** The most database connections that each pod has had, by its name. */
const peakConnections = new Map<string, number>()
let cluster: Cluster
let kubelet: Kubelet
let database: Pool
let origin: string
/** What `helm install` printed. */
let notes: string
/** The executable of the second image. */
let nextVersion: string
/** The source responds once this resolves. */
let sourceGate: Promise<unknown> = Promise.resolve()

const helm = (command: 'install' | 'upgrade', ...values: string[]) =>
  cluster.run(
    'helm',
    command,
    'phat',
    path.join(ROOT, 'packaging/helm'),
    ...(command === 'upgrade' ? ['--reuse-values'] : []),
    ...values.flatMap((value) => ['--set', value]),
  )
const rolledOut = async () => {
  for (const name of ['phat-engine', 'phat-web']) await cluster.run('kubectl', 'rollout', 'status', `deployment/${name}`, '--timeout=5m')
}
const podsOf = (component: string) => kubelet.pods.filter((pod) => pod.component === component)
const count = async (rows: string) => Number((await database.query(`select count(*) from ${rows}`)).rows[0].count)

async function deployFeed(committeeSize: number) {
  const api = await request.newContext({
    baseURL: kubelet.ready('web')[0]?.url ?? '',
    extraHTTPHeaders: { authorization: `Bearer ${TOKEN}` },
  })
  cleanups.push(() => api.dispose())
  return { api, ...(await deployThroughApi(api, priceFeed(origin), committeeSize)) }
}

/** Stops the engines, and queues runs of a new deployment. */
async function queueRuns(runs: number) {
  await helm('upgrade', 'engine.replicas=0')
  await expect.poll(() => podsOf('engine').filter(({ isDeleted }) => !isDeleted), SLOW).toEqual([])
  const deployment = await deployFeed(1)
  for (let run = 0; run < runs; run++) await deployment.act('run')
  return deployment
}

async function sampleConnections() {
  const { rows } = await database.query<{ pod: string; connections: number }>(
    'select application_name as pod, count(*)::int as connections from pg_stat_activity group by 1',
  )
  for (const { pod, connections } of rows) peakConnections.set(pod, Math.max(connections, peakConnections.get(pod) ?? 0))
}

async function settleRun() {
  const { api, act } = await deployFeed(4)
  const { runId } = await act('run')
  await expect.poll(async () => (await callApi(api, `runs/${runId}`)).status, SLOW).toBe('settled')
  // Evidence is built by a job process.
  expect(await callApi(api, `runs/${runId}/evidence`)).toHaveProperty('run.id', runId)
}

beforeAll(async () => {
  if (!process.env.PHAT_E2E_PHAT) await execute(process.execPath, ['scripts/build/build.mjs'], { cwd: ROOT })
  rmSync(LOG_DIR, { recursive: true, force: true })
  const dir = mkdtempSync(path.join(os.tmpdir(), 'phat-kubernetes-'))
  // Under root, Postgres and the pods run as other users.
  chmodSync(dir, 0o755)
  cleanups.push(() => rmSync(dir, { recursive: true, force: true }))
  const at = (name: string) => path.join(dir, name)

  const postgres = await startPostgres({ dir: at('postgres'), database: 'phat', settings: { max_connections: '300', fsync: 'off' } })
  cleanups.push(postgres.stop)
  database = new Pool({ connectionString: postgres.url })
  cleanups.push(() => database.end())
  await database.query(`create role chart login createrole password 'owner'; alter database phat owner to chart`)
  const sampler = setInterval(sampleConnections, 250)
  cleanups.push(() => clearInterval(sampler))
  const urlOf = (user: string) => `postgresql://${user}@127.0.0.1:${postgres.port}/phat`
  const anvil = await startAnvil({ blockTimeSeconds: 1, mixedMining: true })
  cleanups.push(anvil.stop)
  const source = createServer((_, response) => void sourceGate.then(() => response.end('{"price":"1999.25"}')))
  await once(source.listen(0, '127.0.0.1'), 'listening')
  cleanups.push(() => source.close().closeAllConnections())
  origin = `http://127.0.0.1:${portOf(source)}`

  await execute(process.execPath, [PHAT, 'setup'], {
    env: { ...process.env, PHAT_DIR: at('keys'), CHAIN_RPC_URL: anvil.url, DATABASE_URL: '' },
  })
  cluster = await startCluster(at('cluster'))
  cleanups.push(cluster.stop)
  nextVersion = createImage(PHAT, at('image-2'), NEXT_MIGRATION)
  kubelet = startKubelet(cluster, at('pods'), {
    'phat-bricks:v1': createImage(PHAT, at('image-1')),
    'phat-bricks:v2': nextVersion,
  })
  cleanups.push(kubelet.stop, (await startMetricsAdapter(cluster, kubelet)).stop)
  const variables = {
    DATABASE_URL: urlOf('chart:owner'),
    WORKERS_DATABASE_URL: urlOf('phat_workers:workers'),
    CHAIN_RPC_URL: anvil.url,
    PHAT_ACCESS_TOKEN: TOKEN,
    PHAT_SECRETS_KEY: JSON.parse(readFileSync(at('keys/keys.json'), 'utf8')).secretsKeys.join(),
  }
  const literals = Object.entries(variables).map(([name, value]) => `--from-literal=${name}=${value}`)
  await cluster.run(
    'kubectl',
    'create',
    'secret',
    'generic',
    'phat',
    `--from-file=${at('keys/keys.json')}`,
    `--from-file=${at('keys/contracts.json')}`,
    ...literals,
  )
}, 1_200_000)

afterAll(async () => {
  const errors: unknown[] = []
  for (const cleanup of cleanups.toReversed())
    await Promise.resolve()
      .then(cleanup)
      .catch((error) => errors.push(error))
  expect(errors).toEqual([])
}, 300_000)

test('the chart installs under the restricted profile, and its pods settle a run', async () => {
  notes = await helm(
    'install',
    'image.repository=phat-bricks,image.tag=v1,database.maxConnections=300',
    `env.PHAT_ALLOW_HOSTS=${new URL(origin).host},env.PHAT_COIN_PRICES=off,env.PHAT_HOST_RATE=3`,
  )
  expect(notes).toContain('port-forward service/phat-web')
  expect(notes).not.toContain('PodSecurity')
  await rolledOut()
  await settleRun()

  expect(kubelet.pods.map(({ exits }) => exits)).toEqual([[0], [], []])
  const [web] = podsOf('web')
  expect(readdirSync(`${web?.root}/data`)).toEqual(['contracts.json'])
  expect(web?.env).not.toHaveProperty('WORKERS_DATABASE_URL')
  expect(await count(`pg_stat_activity where usename = 'phat_workers'`)).toBeGreaterThan(0)
})

test('runs that wait for a host’s limit are no backlog for the autoscaler', async () => {
  const { act } = await queueRuns(200)
  await helm('upgrade', 'engine.replicas=1')
  const waiting = () => count(`run where status = 'due' and wake_ms < ${Date.now() - 5_000}`)
  const read = async () => ({ backlog: await readBacklog(kubelet, 'phat'), manyWait: (await waiting()) > 20 })
  await expect.poll(read, SLOW).toEqual({ backlog: 0, manyWait: true })
  await act('close')
})

test('the autoscaler follows the engines’ backlog from 1 to 4 and back', async () => {
  // One engine claims at most 400 runs, so the rest wait for as long as the source does not respond.
  await queueRuns(500)
  const gate = new AbortController()
  sourceGate = once(gate.signal, 'abort')

  await helm(
    'upgrade',
    'env.PHAT_HOST_RATE=10000',
    'autoscaling.enabled=true,autoscaling.backlogPerEngine=10,autoscaling.scaleUpSeconds=0,autoscaling.scaleDownSeconds=30',
  )
  await expect.poll(() => kubelet.ready('engine'), SLOW).toHaveLength(4)
  gate.abort()
  await expect.poll(() => count('run where ended_ms is null'), SLOW).toBe(0)

  await expect.poll(() => podsOf('engine').filter(({ isDeleted }) => !isDeleted), SLOW).toHaveLength(1)
  const events = await cluster.run('kubectl', 'get', 'events', '--field-selector=reason=SuccessfulRescale')
  expect(events).toMatch(/New size: 4[\s\S]*New size: 1/)
  expect(podsOf('engine').flatMap(({ exits }) => exits)).toEqual([0, 0, 0, 0, 0])
})

test('an upgrade of settings always leaves an engine and a web pod ready', async () => {
  const readyCounts = new Set<number>()
  const sampler = setInterval(() => readyCounts.add(kubelet.ready('engine').length).add(kubelet.ready('web').length), 50)
  cleanups.push(() => clearInterval(sampler))
  await helm('upgrade', 'env.PHAT_HOST_RATE=50')
  await rolledOut()
  await expect.poll(() => kubelet.pods.filter(({ isDeleted }) => !isDeleted), SLOW).toHaveLength(2)
  clearInterval(sampler)
  expect(kubelet.ready('engine').map(({ env }) => env.PHAT_HOST_RATE)).toEqual(['50'])
  expect(readyCounts).not.toContain(0)
})

test('an upgrade that the real server has too few connections for fails, and changes nothing', async () => {
  const before = [...kubelet.ready('engine'), ...kubelet.ready('web')]
  await expect(helm('upgrade', 'image.tag=v2,autoscaling.maxReplicas=20,database.maxConnections=2000')).rejects.toThrow(
    'pre-upgrade hooks failed',
  )
  expect(podsOf('migration').at(-1)?.output()).toContain('max_connections, without its reserved connections, is 297')
  expect(before.map(({ isReady }) => isReady)).toEqual([true, true])
})

test('an upgrade with a migration drains the old pods first, and cannot be rolled back', async () => {
  const old = [...kubelet.ready('engine'), ...kubelet.ready('web')]
  await helm('upgrade', 'image.tag=v2,autoscaling.maxReplicas=4,env.PHAT_HOST_RATE=100')
  expect(podsOf('migration').at(-1)?.output()).toContain('Applied 1 migration.')
  for (const pod of old) expect(pod.output()).toContain('so this process stops')
  expect(old[0]?.exits[0]).toBe(0)
  await rolledOut()
  await settleRun()

  await expect(cluster.run('helm', 'rollback', 'phat', '1')).rejects.toThrow('phat-migrate')
  expect(podsOf('migration').at(-1)?.output()).toContain('which this version does not know')
  expect(kubelet.ready('engine').map(({ pod }) => pod.spec.containers[0].image)).toEqual(['phat-bricks:v2'])
  // Helm refuses upgrades after a failed rollback, until it has been rolled back to the running revision.
  await cluster.run('helm', 'rollback', 'phat')
})

test('a switch to Temporal keeps the old engine until Temporal responds', async () => {
  const temporal = await createTemporalServer()
  cleanups.push(temporal.kill)
  await addTemporalSdk(nextVersion)
  await helm('upgrade', `temporal.address=${temporal.settings.address}`)
  const newEngine = () => podsOf('engine').find(({ env }) => env.TEMPORAL_ADDRESS)
  const probe = (route: string) => fetch(`${newEngine()?.url}${route}`).then((reply) => reply.text())
  await expect.poll(() => probe('/readyz'), SLOW).toContain('not ready\nTemporal is not responding.')
  expect(await probe('/healthz')).toBe('ok\n')
  expect(kubelet.ready('engine').map(({ env }) => env.TEMPORAL_ADDRESS)).toEqual([undefined])

  await temporal.start()
  await rolledOut()
  await expect.poll(() => probe('/readyz'), SLOW).toBe('ready\n')
  await settleRun()
  expect(newEngine()?.exits).toEqual([])
  expect(await count(`pg_stat_activity where starts_with(application_name, 'phat-temporal')`)).toBe(1)
})

test('the web app moves under a base path, behind an Ingress', async () => {
  await helm('upgrade', 'basePath=/phat,ingress.enabled=true,ingress.host=oracle.example.com,ingress.tlsSecret=tls')
  await rolledOut()
  expect(await cluster.run('kubectl', 'describe', 'ingress/phat-web')).toMatch(/\/phat\s+phat-web:http/)
  const web = kubelet.ready('web').at(-1)
  expect((await fetch(`${web?.url}/phat/login`)).status).toBe(200)
  expect((await fetch(`${web?.url}/phat/api/v1/deployments`)).status).toBe(401)
  expect(kubelet.ready('engine').at(-1)?.env.PHAT_PUBLIC_URL).toBe('https://oracle.example.com/phat')
})

test('no pod had more database connections than the chart counts for it', () => {
  // The first revision’s count leaves out the session on Temporal, which has a name of its own and was counted above.
  for (const component of ['engine', 'web']) {
    const peak = Math.max(...podsOf(component).map(({ pod }) => peakConnections.get(pod.metadata.name) ?? 0))
    const counted = Number(new RegExp(`(\\d+) for each ${component}`).exec(notes)?.[1])
    console.log(`One ${component} pod had at most ${peak} of ${counted} connections.`)
    expect(peak).toBeGreaterThan(0)
    expect(peak).toBeLessThanOrEqual(counted)
  }
})
