import { renameSync, rmSync } from 'node:fs'
import path from 'node:path'
import { createTestClient, type Hex, http, publicActions } from 'viem'
import { expect } from 'vitest'
import { serveNodes } from '@/engine/adapters/nodes/serve-nodes.fixture'
import { connect } from '@/engine/adapters/prisma/connect'
import { applyMigrations } from '@/engine/adapters/prisma/schema/migrate'
import { openFolder } from '@/engine/host/node/folder'
import { createTestNode } from '@/engine/host/node/node-process.fixture'
import { settingsFromEnv } from '@/engine/host/start/settings'
import { type LaunchAnvil, startAnvil } from '@/engine/host/supervisor/chain/anvil'
import { openChainStorage } from '@/engine/host/supervisor/chain/storage'
import type { SignedAct } from '@/engine/protocol/deploy/act'
import { startEngineInProcess } from '@/engine/runtime/testing/in-process-workers.fixture'
import { createRunningClock } from '@/engine/runtime/testing/test-clock.fixture'
import { openTestEngine } from '@/engine/runtime/testing/test-engine.fixture'
import { startUnpackedPostgres, unpackInstallation } from '../../scripts/release/formats/stored-formats'
import { signAct } from '../../scripts/release/owner-actions'
import { LOCAL_CHAIN, type THROWAWAY } from '../../scripts/release/throwaway'

interface Proposal {
  id: string
  status: string
  signed: SignedAct
}

/** The `expected.json` of a recording with pending work. */
export interface PendingWork {
  deployments: { id: Hex; is: string; name: string; status: string; runs: number; versions: number }[]
  evidence: Record<string, Hex>
  feeds: { deployment: Hex; address: Hex; now: { state: string } }[]
  queued: { sinceMs: number } & Record<'queue' | 'nodeQueue', { run: Hex }[]>
  openItems: { runId: Hex; slot: number }[]
  heldValues: { value: string; reference: string; sinceMs: number }[]
  failingFeeds: { node: string; sinceMs: number }[]
  proposals: { pending: Proposal } & Record<string, Proposal>
  throwaway: Pick<typeof THROWAWAY, 'owner' | 'sender' | 'newOwner' | 'approvers'>
}

/** Registers a step of the clean-up. The steps must run in reverse order. */
type Defer = (step: () => unknown) => void

export const POLL = { timeout: 100_000, interval: 200 }

const migrationsDir = path.resolve(import.meta.dirname, '../../prisma/migrations')

async function restoreChain(home: string, nowMs: () => number, defer: Defer) {
  const launch: LaunchAnvil = (state) => startAnvil({ ...state, cwd: home, logFile: path.join(home, 'chain.log'), onPid() {} })
  const { node, divergence } = await (await openChainStorage(path.join(home, 'chain'), launch)).restore(launch)
  // The log is flushed after the process has ended, which would create its file again while the folder is being removed.
  defer(() => node.stop().then(() => node.exited))
  if (divergence) throw new Error(`The recorded chain cannot be replayed: ${divergence}`)
  const chain = createTestClient({ mode: 'anvil', transport: http(node.url), cacheTime: 0 }).extend(publicActions)
  await chain.setNextBlockTimestamp({ timestamp: BigInt(Math.floor(nowMs() / 1_000)) })
  await chain.mine({ blocks: 3, interval: 0 })
  await chain.setAutomine(true)
  return { chain, rpcUrl: node.url }
}

/**
 * Opens a copy of a recording with the current engine, in this process and without the web app. The clocks of the engine, the database, the
 * chain and the node all run on from `startMs`. The engine and the node are not started. Workers may reach the hosts in `allow`.
 * The SQL in `beforeUpgrade` runs on the release’s own schema.
 */
export async function openAt(folder: string, startMs: number, defer: Defer, allow: string[] = [], beforeUpgrade = '') {
  const temporary = unpackInstallation(folder)
  defer(() => rmSync(temporary, { recursive: true, force: true }))
  const home = path.join(temporary, 'phat')
  const clock = createRunningClock()
  clock.shiftWallClock(startMs - clock.nowMs())

  const { url, stop } = await startUnpackedPostgres(home)
  defer(stop)
  const database = await connect(url)
  defer(() => database.end())
  if (beforeUpgrade) await database.query(beforeUpgrade)
  await applyMigrations(url, { migrationsDir })
  const { rows } = await database.query<{ ms: string }>('select clock_ms() as ms')
  await database.query(`create or replace function clock_ms() returns bigint language sql
    return (extract(epoch from clock_timestamp()) * 1000)::bigint + ${clock.nowMs() - Number(rows[0]?.ms)}`)

  const { chain, rpcUrl } = await restoreChain(home, clock.nowMs, defer)
  const settings = settingsFromEnv({ NODE_ENV: 'test', DATABASE_URL: url, PHAT_DIR: home, CHAIN_RPC_URL: rpcUrl })
  const engine = openTestEngine({ ...settings, allow, threads: 1 }, { clock, run: startEngineInProcess, connections: 4 })
  defer(() => engine.close())

  async function startNode() {
    const server = await serveNodes(engine)
    defer(server.close)
    function provideFolder(dir: string) {
      renameSync(path.join(temporary, 'node'), dir)
      return openFolder(dir)
    }
    const node = createTestNode({ name: 'released', at: server.origin, rpc: { [LOCAL_CHAIN]: rpcUrl }, provideFolder })
    defer(node.close)
    await node.start({ clockOffsetMs: clock.nowMs() - Date.now() })
  }

  /** Mines blocks until a run has ended, which must be with one of `statuses`. */
  async function expectEnd(id: Hex, ...statuses: string[]) {
    const mineAndRead = () => chain.mine({ blocks: 1, interval: 0 }).then(async () => (await engine.getRun(id)).run)
    await expect.poll(mineAndRead, POLL).toMatchObject({ endedMs: expect.any(Number) })
    const ended = await engine.getRun(id)
    expect(statuses, ended.run.reason).toContain(ended.run.status)
    return ended
  }

  async function signAs(owner: typeof THROWAWAY.owner, deployment: Hex, fields: object) {
    const [{ nextNonce: nonce }, { id: instance }] = await Promise.all([engine.owner(owner.key), engine.instance()])
    const text = { version: 2, name: (await engine.getDeployment(deployment)).name, address: owner.address }
    return signAct(owner, { instance, owner: owner.key, nonce, text, expiryMs: clock.nowMs() + 300_000, deployment, ...fields })
  }
  return { engine, clock, chain, database, databaseUrl: url, startNode, expectEnd, signAs }
}
