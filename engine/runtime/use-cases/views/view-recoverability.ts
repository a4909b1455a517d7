import { assessRecoverability, type Recoverability } from '../../../protocol/health/recoverability'
import type { CaseDeps } from '../deps'

/**
 * Returns by id whether deployments would survive the loss of this installation. Closed ones and those with simulated workers are left out.
 * `hasEmbeddedChain` says whether the local EVM chain is stored in the data folder, as a local Substrate chain always is.
 */
export async function viewRecoverability(
  { store, clock, chains, substrateChains }: Pick<CaseDeps, 'store' | 'clock' | 'chains' | 'substrateChains'>,
  ids: readonly string[],
  hasEmbeddedChain: boolean,
): Promise<Map<string, Recoverability>> {
  const deployments = await store.deploymentCopies(ids)
  if (deployments.length === 0) return new Map()
  const records = new Map((await store.operators()).map((record) => [record.address, record]))
  const nameOf = (id: string) => (chains.get(id) ?? substrateChains.get(id))?.settings.name ?? id
  const isEmbedded = (id: string) => (hasEmbeddedChain && chains.get(id)?.settings.local) || substrateChains.get(id)?.settings.local
  return new Map(
    deployments.map(({ id, operators, answers, chains: targets, pendingChains }) => {
      const facts = {
        operators: operators.map((one) => ({ ...one, record: records.get(one.address), answer: answers[one.address] })),
        pendingChains: pendingChains.map(nameOf),
        embeddedChains: targets.filter(isEmbedded).map(nameOf),
      }
      return [id, assessRecoverability(facts, clock.nowMs())]
    }),
  )
}
