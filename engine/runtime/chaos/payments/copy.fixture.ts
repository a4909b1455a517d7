import { copyFileSync, mkdtempSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Hex } from 'viem'
import { vi } from 'vitest'
import { Fault } from '../../../../bricks/kit'
import { openDatabase } from '../../../adapters/prisma/client'
import { loadStatementRows, loadStatementTotals } from '../../../adapters/prisma/queries/payment-statement'
import { createStore } from '../../../adapters/prisma/store'
import { createTestDatabase } from '../../../adapters/prisma/test-database'
import { startContractCreator } from '../../chain-triggers/request-contracts'
import { chainOf } from '../../deps'
import { pruneBatch } from '../../maintenance/retention'
import { listFollowedJobs } from '../../payments/sync/followed-jobs'
import { hasUnsearched } from '../../payments/sync/sync-chain'
import { syncPayments } from '../../payments/sync/sync-payments'
import { connectedNodes, sendCopies } from '../../recovery/copy-loop'
import { lowerAddress } from '../../relayer/relay'
import { eventually } from '../../testing/requests.fixture'
import { CHAIN } from '../model/chain.fixture'
import { type ModelBackup, openModelEngine } from '../model/engine.fixture'
import type { LaggingModel } from '../model/lagging-model.fixture'
import { OPERATORS } from '../model/open-model.fixture'
import { createOutsider } from '../model/outsider.fixture'
import type { Acceptance, Job } from './ledger.fixture'
import { pollChain, pollSchedules } from './triggers.fixture'
import { DOWNTIME_DAYS } from './workflows.fixture'

const SETUP_POLL_MS = 400
const MAX_SYNC_PASSES = 5
/** Timeouts pass in real time, and the result must not depend on the machine’s load. */
const MEMBER_TIMEOUT_MS = 50_000

/** The acceptances and reports that a database has ever held, by the model’s own count. */
type Memory = Set<Acceptance | Hex>

export interface Backup {
  saved: ModelBackup
  memory: Memory
}

export type Copy = Awaited<ReturnType<typeof openCopy>>

/** Opens a copy of the installation with a database and a folder of its own. All copies share the keys, the chain and the nodes. */
export async function openCopy({ coordinator, chain, clock }: LaggingModel, log: (text: string) => void, backup?: Backup) {
  const openedMs = clock.nowMs()
  const { installation } = coordinator
  const database = backup && (await createTestDatabase())
  const phatDir = mkdtempSync(path.join(installation.settings.phatDir, 'copy-'))
  copyFileSync(path.join(installation.settings.phatDir, 'keys.json'), path.join(phatDir, 'keys.json'))
  const settings = { ...installation.settings, phatDir, ...(database && { databaseUrl: database.url, workersUrl: database.workersUrl }) }
  const store = createStore(settings.databaseUrl, { connections: 4 })
  const reader = openDatabase(settings.databaseUrl, 1)
  const timeouts = { ...coordinator.deps.timeouts, observeMs: MEMBER_TIMEOUT_MS, attestMs: MEMBER_TIMEOUT_MS }
  const deps = { ...coordinator.deps, store, timeouts, log }
  const engine = await openModelEngine({ ...coordinator, deps, installation: { ...installation, settings } }, OPERATORS)
  if (backup) await engine.restore(backup.saved)
  // The web process caches its reads for a block of real time, in which the model mines hundreds.
  for (const [id, cached] of engine.api().chains) Object.assign(cached, coordinator.deps.chains.get(id))
  const memory: Memory = new Set(backup?.memory)

  /** The engine’s loops try again after a transient fault, as the next turn does. */
  function onError(error: unknown) {
    if (!(error instanceof Fault && (error.retry || error.code === 'original_runs'))) throw error
    log(error.message)
  }

  /** Registering signers or creating a request contract waits for a transaction, so blocks go on while one is pending. */
  async function miningSetups<Result>(work: Promise<Result>): Promise<Result> {
    const ended = Promise.allSettled([work])
    while (!(await Promise.race([ended, sleep(SETUP_POLL_MS)]))) {
      const nonces = await store.openNonces(CHAIN, lowerAddress(chainOf(deps, CHAIN).relayer))
      if (!nonces.some(({ purpose }) => purpose === 'signer_set' || purpose === 'request_contract')) continue
      await chain.mine(1, 0, 1_000)
      await engine.monitor()
    }
    return work
  }

  return {
    engine,
    memory,
    reportsOf: createOutsider(engine, chain).collect,
    /** The runs of the fences that it has raised. */
    fences: new Map<Job, Set<Hex>>(),
    /** Lets the engine create the contract that takes a new deployment’s requests, and returns its address. */
    async createRequestContract(deployment: Hex): Promise<Hex> {
      const address = (await engine.api().getDeployment(deployment)).targets.pay1?.[0]?.receiver
      if (!address) throw new Error(`${deployment} has no target.`)
      const creator = startContractCreator(engine.deps(), CHAIN, { clock, onError: log })
      await miningSetups(vi.waitUntil(() => chain.reader.getCode({ address }), eventually).finally(creator.stop))
      return address
    },
    /** Gives the scheduler and the chain triggers one turn. `sinceMs` is the end of the last downtime. */
    async trigger(sinceMs: number) {
      await pollSchedules(engine.deps(), coordinator.http, sinceMs)
      for (const id of await store.followedChains()) await pollChain(engine.deps(), coordinator.http, id)
    },
    /** Gives the other loops one turn. Returns whether the engine was killed meanwhile. */
    async work(crashAfterWrites?: number): Promise<boolean> {
      return miningSetups(engine.run(Number.POSITIVE_INFINITY, crashAfterWrites, onError))
    },
    async sendCopies() {
      await engine.pollNodes()
      for (const node of await connectedNodes(engine.deps()))
        await sendCopies(engine.deps(), node, await store.dueCopies([node.address], clock.nowMs(), 100))
    },
    /** A pass makes a limited number of requests. After an old backup’s restore, it takes several until no period is unsearched. */
    async syncPayments() {
      for (let pass = 0; pass < MAX_SYNC_PASSES; pass++) {
        await syncPayments(engine.deps())
        const jobs = await listFollowedJobs(engine.deps())
        if (!jobs.some((job) => 'cursor' in job && hasUnsearched(job))) return
      }
    },
    /** Reads a job’s paid rows of all time and their total, as its page does. */
    async readStatement({ deployment }: Job) {
      const { rows } = await loadStatementRows(reader, { deployment }, { filter: 'paid', limit: 1_000 })
      const { totals } = await loadStatementTotals(reader, { deployment })
      return { paid: rows, total: totals.reduce((sum, { amount }) => sum + BigInt(amount), 0n) }
    },
    /** Applies the strictest retention, and returns how many runs it has deleted. */
    async prune(): Promise<number> {
      const countRuns = async () => (await store.runs({ limit: 10_000 })).length
      const before = await countRuns()
      await engine.database.markJudged()
      while (!(await store.countUsage()));
      while (await pruneBatch(store, { days: 2, runs: null, deleteAfterDays: DOWNTIME_DAYS - 1 }, clock.nowMs()));
      await store.packRuns(clock.nowMs(), before)
      return before - (await countRuns())
    },
    /** Whether a run has failed with `original_runs` since this copy was started. */
    isLockedOut: async () =>
      (await store.runs({ limit: 1_000 })).some(
        ({ endedMs, reason }) => (endedMs ?? 0) > openedMs && reason.includes('Another copy of this installation has registered'),
      ),
    backUp: async (): Promise<Backup> => ({ saved: await engine.backUp(), memory: new Set(memory) }),
    async close() {
      await Promise.all([engine.close(), store.close(), reader.$disconnect()])
      await database?.drop()
    },
  }
}
