import { hostsOfSecret } from '../../../bricks/kit/definition/permissions'
import { type Catalogue, findBrick } from '../compile/resolve'
import type { BundleContent, BundleStep } from './bundle'

/** A secret that a bundle sends, and every host that gets it, or a token that was obtained with it. */
export interface SecretNeed {
  name: string
  hosts: string[]
}

/** In a deployment with operators, the installation receives the trigger and performs the effects. Nodes run all other steps. */
const runnerOf = ({ kind }: BundleStep) => (kind === 'trigger' || kind === 'effect' ? 'installation' : 'nodes')

/**
 * The secrets a bundle sends and where to, by name: each must be bound to all of its hosts. For a deployment with operators, `usedBy`
 * selects those that one side needs.
 */
export function secretNeeds({ plan }: Pick<BundleContent, 'plan'>, catalogue: Catalogue, usedBy?: 'installation' | 'nodes'): SecretNeed[] {
  const needs = new Map<string, Set<string>>()
  for (const { brick, version, config } of plan.steps.filter((step) => !usedBy || runnerOf(step) === usedBy)) {
    const permissions = findBrick(catalogue, brick, version)?.permissions?.(config) ?? {}
    for (const name of permissions.secrets ?? [])
      needs.set(name, new Set([...(needs.get(name) ?? []), ...hostsOfSecret(permissions, name)]))
  }
  return [...needs].map(([name, hosts]) => ({ name, hosts: [...hosts].sort() })).sort((a, b) => (a.name < b.name ? -1 : 1))
}
