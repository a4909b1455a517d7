import { Fault } from '../../../../bricks/kit'
import { type ChainFamily, familyOf } from '../../../../bricks/kit/chains/chain-id'
import type { DeploymentActivity } from '../../../adapters/prisma/store'
import type { Chain, SubstrateChain } from '../../../interfaces'
import { chainProblemOf } from '../../../protocol/health/findings/chain-problems'
import { chainSubjectOf, type Problem } from '../../../protocol/health/findings/finding'
import { describeSpending, formatFunds, RECOVERY_FACTOR } from '../../../protocol/settle/funding'
import { type RelayerFunds, readFunds } from '../../relayer/funds/read-funds'
import type { Check, CheckScope, HealthDeps } from './check'
import { reachChain } from './reach'
import { createSharedRead, TIMED_OUT } from './shared-read'

/** No settlement needs less gas than this. It applies until a deployment’s first write shows its real cost. */
const MIN_WRITE_GAS: Record<ChainFamily, number> = { evm: 50_000, substrate: 1 }

/** Pages reuse funds that sufficed for this long, however often health is polled. An engine’s scans always read them. */
const SUFFICIENT_TTL_MS = 60_000

const share = createSharedRead<RelayerFunds | null>()
const lastReads = new WeakMap<Chain | SubstrateChain, { funds: RelayerFunds; atMs: number }>()

/** Reads a relayer’s funds. A problem is never taken from the cache, so that it ends as soon as the relayer is funded. */
async function readUnlessSufficient(
  deps: HealthDeps,
  chain: Chain | SubstrateChain,
  writers: Parameters<Check['plan']>[1],
  scope: CheckScope,
) {
  const atMs = deps.clock.monotonicMs()
  const last = scope === 'page' && !chain.settings.local ? lastReads.get(chain) : undefined
  const suffices = (funds: RelayerFunds) =>
    writers.every((one) => !one.checked?.some(({ check }) => check === 'funds') && fundsProblemsOf(chain, funds, one, []).length === 0)
  if (last && atMs - last.atMs < SUFFICIENT_TTL_MS && suffices(last.funds)) return last.funds
  const funds = await share(chain, scope, () => readFunds(deps, chain))
  if (funds && !(funds instanceof Fault)) lastReads.set(chain, { funds, atMs })
  return funds
}

/** Finds the relayers that are low on funds, and the deployments whose next write they cannot pay for. */
export const fundsCheck: Check = {
  name: 'funds',
  title: 'The relayer’s balance',
  plan: async (deps, running, scope) =>
    [...deps.chains.values(), ...deps.substrateChains.values()].flatMap((chain) => {
      const writers = running.filter(({ targetChains }) => targetChains.includes(chain.settings.id))
      if (writers.length === 0) return []
      const reading = Promise.all([readUnlessSufficient(deps, chain, writers, scope), reachChain(chain, scope)])
      return writers.map((writer) => ({
        ids: [writer.id],
        chain: chain.settings.id,
        async read(previous: readonly Problem[]) {
          const [funds, block] = await reading
          // An outage is a finding of its own, and a process’s first estimate can take longer than a page waits.
          if (block instanceof Fault || (funds === TIMED_OUT && scope === 'page')) return previous
          if (funds instanceof Fault) throw funds
          return fundsProblemsOf(chain, funds, writer, previous)
        },
      }))
    }),
}

/** Judges a relayer’s funds for one deployment. `previous` are the problems that this check found last time. */
export function fundsProblemsOf(
  { settings }: Pick<Chain | SubstrateChain, 'settings'>,
  funds: RelayerFunds | null,
  writer: DeploymentActivity,
  previous: readonly Problem[],
): Problem[] {
  const { id, name, local } = settings
  const family = familyOf(id)
  const unfunded = chainProblemOf({ id, name, family }, 'relayer_unfunded')
  if (!funds)
    return [{ ...unfunded, headline: `The relayer has no account on ${name}.`, remedy: 'Ask an admin to check the engine’s log.' }]
  const { address, balance, token, gasPrice, shortfalls, lowBalance, toSend, howToFund } = funds
  const fix = { kind: 'fund', address, amount: toSend, symbol: token.symbol } as const
  const advice = { chain: id, fix, remedy: howToFund, detail: describeSpending(funds) }
  const low: Problem = {
    ...advice,
    cause: 'relayer_low',
    subject: chainSubjectOf('funds', id),
    message: `The relayer is low on funds on ${name}.`,
    headline: `The relayer has only ${formatFunds(balance, token)} left on ${name}.`,
    recovery: `The relayer has enough funds on ${name} again.`,
  }
  const needed = shortfalls.get(writer.id) ?? gasPrice * BigInt(writer.lastGas[id] || MIN_WRITE_GAS[family])
  if (balance < needed) return [{ ...unfunded, ...advice }, low]
  const isLocalEvm = local && family === 'evm'
  const lowMark = previous.length > 0 ? RECOVERY_FACTOR * lowBalance : lowBalance
  return !isLocalEvm && balance < lowMark ? [low] : []
}
