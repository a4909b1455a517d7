import { Fault } from '../../../../bricks/kit'
import type { DatabaseProblem } from '../../../adapters/prisma/store'
import { describePendingFailovers } from '../../../protocol/health/failover'
import { describeStall } from '../../../protocol/health/findings/chain-problems'
import { describeNodesBehind, NODE_BEHIND_REMEDY } from '../../../protocol/health/nodes-behind'
import { describePendingRestore } from '../../../protocol/health/restore'
import { type DispatcherProblem, findDispatcherProblem } from '../../dispatch/problems'
import { type BlockingNonce, findBlockingNonces } from '../../relayer/blocking-nonces'
import type { CaseDeps } from '../deps'

/** The health of the database, the engines and the chains. */
export interface HealthView {
  database: boolean
  /** The database’s problem, if any. It is also set when the database responds but rejects writes. */
  databaseProblem?: DatabaseProblem
  /** The number of live engine processes. It is read from the database, so it is 0 while the database is unreachable. */
  engines: number
  /** Absent unless an engine uses Temporal. */
  dispatcher?: { problem: DispatcherProblem | null }
  /** The installation’s id, or null before the engine’s first start. */
  instance: string | null
  /** The EVM and Substrate chains that workflows can write to. */
  chains: { id: string; name: string; local: boolean; head: number | null; problem?: string }[]
  /** The chains whose nodes answer but show no new block, including read-only chains. */
  stalls: { id: string; name: string; problem: string; remedy: string }[]
  /** The chains that deployments cannot read, because their nodes are behind. */
  lags: HealthView['stalls']
  /** The rejected or overdue transaction of each chain that has one. */
  blockingNonces: BlockingNonce[]
  /** Present while a restore waits for an admin. */
  restore?: { problem: string; remedy: string; isHeld: boolean }
  /** Present while a failover of the database waits for an admin. */
  failover?: { problem: string; remedy: string }
}

const TIMEOUT_MS = 3_000

/** Probes the database and every chain once, concurrently and with a timeout. */
export async function viewHealth({
  store,
  clock,
  chains,
  substrateChains,
}: Pick<CaseDeps, 'store' | 'clock' | 'chains' | 'substrateChains'>): Promise<HealthView> {
  const writable = [...chains.values(), ...[...substrateChains.values()].filter(({ settings }) => settings.isWritable)]
  const [databaseProblem, engines, dispatchers, instance, stalls, lags, blockingNonces, restored, failovers, heads] = await Promise.all([
    store.checkHealth(),
    withTimeout('The database', store.engines()).catch(() => null),
    withTimeout('The database', store.dispatchers()).catch(() => null),
    withTimeout('The database', store.instance()).catch(() => null),
    withTimeout('The database', store.chainStalls()).catch(() => []),
    withTimeout('The database', store.nodeLags()).catch(() => []),
    withTimeout('The database', findBlockingNonces(store, clock.nowMs())).catch(() => []),
    withTimeout('The database', store.lastRestore()).catch(() => null),
    withTimeout('The database', store.failovers()).catch(() => []),
    Promise.all(
      writable.map(async (chain) => {
        const { id, name, local } = chain.settings
        try {
          return { id, name, local, head: Number((await withTimeout<{ number: number | bigint }>(name, chain.head())).number) }
        } catch (error) {
          return { id, name, local, head: null, problem: Fault.from(error).message }
        }
      }),
    ),
  ])
  const pending = describePendingRestore(restored)
  const failover = describePendingFailovers(failovers)
  return {
    ...(pending && { restore: { ...pending, isHeld: restored?.state === 'held' } }),
    ...(failover && { failover }),
    database: engines !== null && databaseProblem?.answers !== false,
    ...(databaseProblem === undefined ? {} : { databaseProblem: databaseProblem }),
    engines: engines ?? 0,
    ...(dispatchers?.temporal.length ? { dispatcher: { problem: findDispatcherProblem(dispatchers) ?? null } } : {}),
    instance: instance?.id ?? null,
    chains: heads,
    stalls: stalls.map((stall) => ({ id: stall.chain, name: stall.name, ...describeStall(stall) })),
    lags: lags.map(({ chain, name, nodes }) => {
      const hosts = nodes.map(({ host }) => host)
      return { id: chain, name, problem: describeNodesBehind(name, nodes, hosts), remedy: NODE_BEHIND_REMEDY }
    }),
    blockingNonces,
  }
}

/** Rejects if `answer` does not settle within `TIMEOUT_MS`. `component` is the name used in the error. */
async function withTimeout<Answer>(component: string, answer: Promise<Answer>): Promise<Answer> {
  let timer: NodeJS.Timeout | undefined
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(timeoutFault(component)), TIMEOUT_MS)
  })
  try {
    return await Promise.race([answer, timeout])
  } finally {
    clearTimeout(timer)
  }
}

const timeoutFault = (component: string): Fault =>
  new Fault('chain_unreachable', `${component} did not respond within ${TIMEOUT_MS / 1_000} s.`, {
    remedy: 'Check that it is running, and read its log.',
    retry: true,
  })
