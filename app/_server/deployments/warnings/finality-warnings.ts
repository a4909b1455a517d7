import type { DeploymentWarning } from '@/app/_schemas'
import { type BundleContent, type DeploymentTerms, operatorsOf } from '@/engine/core'
import { finalityWarnings } from '@/engine/server'
import { catalogue } from '../../catalogue'
import { installation } from '../../installation'

/** Warns if a brick’s default finality would not be the one on its chain’s page. */
export async function readFinalityWarnings(
  { plan }: BundleContent,
  terms: Pick<DeploymentTerms, 'committee'>,
): Promise<DeploymentWarning[]> {
  const named = operatorsOf(terms) ?? []
  const records = named.length > 0 ? await installation().listOperators() : []
  return finalityWarnings(plan.steps, catalogue, {
    settingsOf: (chain) => installation().chains.get(chain)?.settings,
    nodes: named.map(({ name, address }) => ({ name, finality: records.find((one) => one.address === address)?.about?.finality })),
  })
}
