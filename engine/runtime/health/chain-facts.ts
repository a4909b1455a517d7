import { type ChainFamily, familyOf } from '../../../bricks/kit/chains/chain-id'
import type { DaySpending, DeploymentActivity } from '../../adapters/prisma/store'
import type { ChainFacts } from '../../protocol/health/facts'
import { budgetsOf, dayOf, spentBudget } from '../../protocol/settle/budget'
import type { RuntimeDeps } from '../deps'
import type { ChainProbe, ProbeChain } from './chain-probes'
import { failingAccounts } from './substrate-accounts'

/** No settlement needs less gas than this. It applies until a deployment’s first write shows its real cost. */
const MIN_WRITE_GAS: Record<ChainFamily, number> = { evm: 50_000, substrate: 1 }
/** A write to a Substrate chain may wait for a handover and for an earlier run, each of which takes about a minute. */
const SUBSTRATE_TIMES = { writeMs: 180_000, finalityTimeoutMs: 300_000 }

/** Loads what is known about the chains `ids` once, and returns a function that describes one of them for one deployment. */
export async function loadChainFacts(
  deps: Pick<RuntimeDeps, 'store' | 'clock' | 'chains' | 'substrateChains'>,
  ids: ReadonlySet<string>,
  probeChain: ProbeChain | undefined,
): Promise<(chain: string, deployment: DeploymentActivity) => ChainFacts> {
  const { store, clock, chains, substrateChains } = deps
  const [accounts, budgets, stalls] = await Promise.all([store.accounts(), store.gasBudgets(), store.chainStalls()])
  const substrateRelayer = probeChain && substrateChains.size > 0 ? await store.substrateRelayerAccount() : null
  const relayerOf = (id: string) =>
    substrateChains.has(id) ? (substrateRelayer ?? undefined) : accounts.find(({ chain, isFormer }) => chain === id && !isFormer)?.address
  const [unopened, spent, probes] = await Promise.all([
    Promise.all([...ids].filter((id) => substrateChains.has(id)).map((id) => failingAccounts(store, id))).then((lists) => lists.flat()),
    budgets.length === 0 ? new Map<string, bigint>() : store.spendingOn(dayOf(clock.nowMs())).then(sumSpending),
    Promise.all(
      [...chains, ...substrateChains]
        .filter(([id]) => ids.has(id))
        .map(async ([id, chain]) => [id, await probeChain?.(chain, relayerOf(id))] as const),
    ).then((entries) => new Map(entries)),
  ])

  const stallOf = (id: string) => stalls.find(({ chain }) => chain === id)

  function problemOf(chain: string, { id, owner, targetChains, lastGas }: DeploymentActivity): ChainFacts['problem'] {
    const probe = probes.get(chain)
    if (probe && !probe.isUp) return 'down'
    if (stallOf(chain)) return 'stalled'
    if (!targetChains.includes(chain)) return null
    if (probe && !canPay(probe, lastGas[chain] || MIN_WRITE_GAS[familyOf(chain)])) return 'relayer_unfunded'
    if (unopened.some((one) => one.chain === chain && one.deploymentId === id)) return 'account_not_open'
    const spentBy = (subject: string) => spent.get(`${chain} ${subject}`) ?? 0n
    const today = { all: spentBy('all'), owner: spentBy(`owner ${owner}`), deployment: spentBy(`deployment ${id}`) }
    return spentBudget(budgetsOf(budgets, { chain, owner, deployment: id }), today) ? 'budget_spent' : null
  }

  return (id, deployment) => {
    const substrate = substrateChains.get(id)?.settings
    if (substrate) {
      const times = deployment.targetChains.includes(id) ? SUBSTRATE_TIMES : { finalityTimeoutMs: 0 }
      return {
        id,
        family: 'substrate',
        name: substrate.name,
        blockTimeMs: substrate.blockTimeMs,
        ...times,
        problem: problemOf(id, deployment),
      }
    }
    const settings = chains.get(id)?.settings
    if (!settings) {
      // A trigger may use a chain that is only read. Such a chain has no client here, and its trigger reports its errors.
      const problem = deployment.targetChains.includes(id) ? 'removed' : stallOf(id) ? 'stalled' : null
      return { id, name: stallOf(id)?.name ?? id, blockTimeMs: 0, finalityTimeoutMs: 0, problem }
    }
    const { name, blockTimeMs, finality } = settings
    return { id, name, blockTimeMs, finalityTimeoutMs: finality.timeoutMs, problem: problemOf(id, deployment) }
  }
}

const canPay = ({ balanceWei, gasPriceWei }: Extract<ChainProbe, { isUp: true }>, gas: number): boolean =>
  balanceWei === null || balanceWei >= (gasPriceWei ?? 1n) * BigInt(gas)

function sumSpending(rows: readonly DaySpending[]): Map<string, bigint> {
  const sums = new Map<string, bigint>()
  for (const { chain, deployment, owner, wei, backfilledWei } of rows)
    for (const subject of ['all', `owner ${owner}`, `deployment ${deployment}`])
      sums.set(`${chain} ${subject}`, (sums.get(`${chain} ${subject}`) ?? 0n) + (subject === 'all' ? wei : wei - backfilledWei))
  return sums
}
