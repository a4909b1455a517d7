import pg from 'pg'
import type { Hex } from 'viem'
import { afterAll, beforeEach } from 'vitest'
import { systemClock } from '../../adapters/clock/system-clock'
import { createStore } from '../../adapters/prisma/store'
import { createTestDatabase } from '../../adapters/prisma/test-database'
import { catalogue } from '../../protocol/delivery/workflows.fixture'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { sampleAct } from '../../protocol/deploy/sample-act.fixture'
import type { UnknownCall } from '../../protocol/health/fence'
import type { Graph } from '../../workflow/graph/graph'
import { loadSignedVersion } from '../runs/load'
import { bundleOf } from './installation.fixture'
import { startDueRun } from './runs.fixture'
import { addressOf, idOf } from './stand-ins.fixture'

export const CHAIN = 'eip155:1'
export const [ANCHOR, RECEIVER, RELAYER] = [addressOf(0xa0), addressOf(0x77), addressOf(0x11)]

/** Opens a real store without an engine or a chain. Each test starts with the deployments of earlier ones closed. */
export async function openStoredDeployments() {
  const database = await createTestDatabase()
  const store = createStore(database.url, { connections: 4 })
  const client = new pg.Client(database.url)
  await client.connect()
  // This session skips foreign keys, so that a deployment needs no owner, and a settlement no nonce.
  await client.query('set session_replication_role = replica')
  const query = async (text: string, ...values: unknown[]) => (await client.query(text, values)).rows
  let count = 0
  beforeEach(async () => void (await query(`update deployment set status = 'closed' where status <> 'closed'`)))
  afterAll(() => Promise.all([store.close(), client.end()]).then(database.drop))

  return {
    store,
    query,
    /** Returns dependencies with empty caches. Both of their clocks show `time.nowMs`. */
    depsAt: <Rest>(time: { nowMs: number }, rest?: Rest) => ({
      store,
      catalogue,
      clock: { ...systemClock, nowMs: () => time.nowMs, monotonicMs: () => time.nowMs },
      chains: new Map(),
      substrateChains: new Map(),
      log() {},
      ...rest,
    }),
    /** Stores a running deployment from time 0. By default, its writes go to `CHAIN`, and its calls to `RECEIVER`. */
    async deploy(graph: Graph, change: Partial<DeploymentTerms> = {}) {
      const bundle = bundleOf(graph)
      const targets = Object.fromEntries(
        bundle.content.settlements.map(({ node, feed }) => [node, [{ chain: CHAIN, contract: feed ? ('feed' as const) : RECEIVER }]]),
      )
      const act = sampleAct({ nonce: ++count, terms: { ...sampleAct().terms, bundleId: bundle.id, targets, ...change } })
      const id = idOf(count)
      await query(
        `insert into deployment (id, owner_key, nonce, name, status, stake_pha, version, created_ms, updated_ms)
         values ($1, $2, $3, $4, 'running', 1, 1, 0, 0)`,
        ...[id, act.owner, act.nonce, graph.name],
      )
      await query('insert into bundle (cid, text, created_ms) values ($1, $2, 0) on conflict do nothing', bundle.id, bundle.text)
      await query(
        'insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) values ($1, 1, $2, $3, 0)',
        ...[id, bundle.id, { act, signature: `0x${'00'.repeat(64)}` }],
      )
      return { ...(await loadSignedVersion({ store }, id, 1)), bundle, id }
    },
    /** Stores a run that has no committee, and returns its id. */
    async addRun(deployment: Hex, status = 'due', endedMs: number | null = null) {
      const run = await startDueRun(store, { deployment, triggerKey: `cron:${++count}`, atMs: 0 })
      await query('update run set status = $2, ended_ms = $3, wake_ms = null where id = $1', run, status, endedMs)
      return run
    },
    /** Stores a settlement of `RELAYER` on `CHAIN`. A block’s hash is its number. */
    async addSettlement(deployment: Hex, run: Hex, { slot = 0, status = 'included', block = 1, delivered = true, deliveryGas = 0 } = {}) {
      const hashes = { deployment, run, bundle: idOf(0), payloadHash: idOf(0), setHash: idOf(0) }
      const report = { ...hashes, slot, receiver: RECEIVER, deliveryGas, setVersion: '0', observedAt: '0', validUntil: '0' }
      await query(
        `insert into settlement select $1, $2::int, $3, $4, $5::int, $6, $6, $6, $7::jsonb, '0x', $8, $1, $9::bigint, $10, 1, '1', $11::boolean, 0, 0, 0`,
        ...[run, slot, CHAIN, RELAYER, ++count, RECEIVER, report, status, block, idOf(block), delivered],
      )
    },
    /** Stores unknown calls. By default, a call is delivered and open, and no stored run has its id. */
    addUnknownCalls(deployment: Hex, ...changes: Partial<UnknownCall>[]) {
      const call = { chain: CHAIN, slot: 0, receiver: RECEIVER, hash: '', timeMs: 0, delivered: true, work: '0x00', summary: 'pay(1)' }
      const state = { hasKnownIds: false, status: 'open', updatedMs: 0, matchedBy: null } as const
      const calls = changes.map((change) => ({ ...call, ...state, runId: idOf(++count), ...change }))
      return store.addUnknownCalls(deployment, calls, 0)
    },
  }
}
