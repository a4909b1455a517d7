// The two machines of “Survive the loss of a machine” in docs/reference/high-availability.md. Relays replace its proxies and the network.
import { chmodSync, copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { onTestFinished } from 'vitest'
import { type Instance, startInstance } from '../../instance'
import { startReplicatedDatabase } from './database.fixture'
import { type Loss, startRelay } from './relay.fixture'

/** The database server that runs on the lost machine. */
export type Role = 'primary' | 'standby'

const SHARED_FILES = ['keys.json', 'contracts.json', 'workers-password']
/** The time that the load balancer needs to notice a dead web app. */
const HEALTH_CHECK_MS = 6_000
/** An early promotion is the harder case, because the waits that began with the loss reach further into the minute after it. */
const PROMOTION_MS = 10_000
/** Patroni’s worst case by default. Clients give up on their commits meanwhile. */
const DROP_STANDBY_MS = 30_000

/** Kills the supervisor and its services at once, so that none of them can finish its work. */
function killProcesses({ pid, home }: Instance): void {
  const services: Record<string, { pid: number }> = JSON.parse(readFileSync(path.join(home, 'processes.json'), 'utf8'))
  for (const one of [{ pid }, ...Object.values(services)]) process.kill(one.pid, 'SIGKILL')
}

/** Starts a web app and an engine on each machine, behind one URL. Everything is stopped when the test has finished. */
export async function startMachines(name: string, env: Record<string, string>) {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-machines-'))
  // Under root, Postgres runs as another user, who passes through here.
  chmodSync(folder, 0o711)
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const database = await startReplicatedDatabase(folder)
  onTestFinished(database.close)
  const { primary, standby } = database

  async function startMachine(machine: string, sharesWith?: Instance) {
    const home = path.join(folder, machine)
    mkdirSync(home, { mode: 0o700 })
    if (sharesWith) for (const file of SHARED_FILES) copyFileSync(path.join(sharesWith.home, file), path.join(home, file))
    const proxy = await startRelay(primary.port)
    onTestFinished(proxy.close)
    const databaseUrl = new URL(primary.url)
    databaseUrl.port = String(proxy.port)
    const log = path.resolve(import.meta.dirname, `../../../test-results/machine-loss-${name}-${machine}.log`)
    const instance = await startInstance({ home, log, env: { ...env, DATABASE_URL: databaseUrl.href, PHAT_THREADS: '1' } })
    onTestFinished(instance.stop, 120_000)
    return { instance, proxy, webPort: Number(new URL(instance.url).port) }
  }

  // The machine that will be lost starts first, so its engine holds every leader lock.
  const lost = await startMachine('lost')
  const survivor = await startMachine('survivor', lost.instance)
  const balancer = await startRelay(lost.webPort, survivor.webPort)
  onTestFinished(balancer.close)

  function cutOff(role: Role, loss: Loss): void {
    balancer.cut(lost.webPort, loss)
    lost.proxy.cut(primary.port, loss)
    database.replication.cut(primary.port, loss)
    if (role === 'primary') survivor.proxy.cut(primary.port, loss)
    killProcesses(lost.instance)
  }

  return {
    url: `http://127.0.0.1:${balancer.port}`,
    survivorUrl: survivor.instance.url,
    /** Loses a machine, and then acts as the load balancer and Patroni would. Resolves when the database accepts commits again. */
    async loseMachine(role: Role, loss: Loss): Promise<void> {
      // The machine dies inside a transaction, whose locks a surviving primary still holds if the connection is silent.
      await lost.proxy.before('COMMIT', () => cutOff(role, loss))
      const rerouted = sleep(HEALTH_CHECK_MS).then(() => balancer.route(survivor.webPort))
      if (role === 'primary') {
        await Promise.all([primary.kill(), rerouted, sleep(PROMOTION_MS)])
        await database.promoteStandby()
        survivor.proxy.route(standby.port)
      } else {
        await Promise.all([standby.kill(), rerouted, sleep(DROP_STANDBY_MS)])
        await database.dropStandby()
      }
    },
  }
}
