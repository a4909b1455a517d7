import type { DeploymentWarning } from '@/app/_schemas'
import type { BundleContent, DeploymentTerms } from '@/engine/core'
import { forkWarningOf, readForkRules, unraisedWritesOf } from '@/engine/server'
import { catalogue } from '../catalogue'
import { installation } from '../installation'

/** Warns about each chain on which the terms may sign too little gas for Glamsterdam. */
export async function forkWarnings(
  content: BundleContent,
  terms: Pick<DeploymentTerms, 'targets' | 'chains' | 'committee'>,
): Promise<DeploymentWarning[]> {
  const chains = [...installation().chains.values()].filter(({ settings }) => unraisedWritesOf(terms, settings).length > 0)
  const warnings = chains.map(async (chain) => {
    // If the chain is down, the engine warns once it responds.
    const rules = await readForkRules(chain).catch(() => null)
    if (rules === null || rules.glamsterdamMs === null) return []
    const forking = { ...chain.settings, ...rules, glamsterdamMs: rules.glamsterdamMs }
    return forkWarningOf({ content, terms, deliveries: [] }, forking, catalogue) ?? []
  })
  return (await Promise.all(warnings)).flat()
}
