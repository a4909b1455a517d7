import type { DeploymentWarning } from '@/app/_schemas'
import { type BundleContent, type DeploymentTerms, operatorsOf } from '@/engine/core'
import { assumePace, finalityWarnings, responseWarnings } from '@/engine/server'
import { catalogue } from '../../catalogue'
import { installation } from '../../installation'

/** Warns if a brick’s default finality would not be the one on its chain’s page, or if a response cannot wait for finality. */
export async function readFinalityWarnings(
  { plan }: BundleContent,
  terms: Pick<DeploymentTerms, 'committee' | 'targets'>,
): Promise<DeploymentWarning[]> {
  const named = operatorsOf(terms) ?? []
  const records = named.length > 0 ? await installation().listOperators() : []
  const settingsOf = (chain: string) => installation().chains.get(chain)?.settings
  const ofDefaults = finalityWarnings(plan.steps, catalogue, {
    settingsOf,
    nodes: named.map(({ name, address }) => ({ name, finality: records.find((one) => one.address === address)?.about?.finality })),
  })
  return [...ofDefaults, ...responseWarnings(plan.steps, terms.targets, catalogue, (chain) => assumePace(chain, settingsOf(chain)))]
}
