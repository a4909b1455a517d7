import type { Quote } from '@/app/_schemas'
import { type BundleContent, findBrick, type OwnerKey, type SecretNeed, secretNeeds, valueAt } from '@/engine/core'
import { findSignedInOwner } from '../access/owner-session'
import { catalogue } from '../catalogue'
import { installation } from '../installation'

/**
 * Lists the secrets that the bundle would send, and whether the owner has set each for its hosts. Anybody can request a quote for any
 * owner, so the state is only shown to the signed-in owner.
 */
export async function quoteSecrets(
  content: BundleContent,
  owner: OwnerKey | undefined,
  hasOperators: boolean,
  request: Request,
): Promise<Quote['secrets']> {
  const needs = secretNeeds(content, catalogue)
  if (needs.length === 0) return []
  const known = owner === undefined || owner !== (await findSignedInOwner(request)) ? null : await installation().listSecrets(owner)
  const ownersNeeds = hasOperators ? secretNeeds(content, catalogue, 'installation') : needs
  const clients = content.plan.steps.filter(({ kind }) => hasOperators && kind !== 'effect').flatMap(namedClientsOf)
  return needs.map(({ name, hosts }) => {
    const clientId = clients.find((client) => client.name === name)?.clientId
    return { name, hosts, ...(clientId && { clientId }), ...secretStateOf(name, ownersNeeds, known) }
  })
}

/** Compares what the owner must set for a secret with what they have set. `known` is null unless the caller is that owner. */
export function secretStateOf(
  name: string,
  ownersNeeds: readonly SecretNeed[],
  known: readonly { name: string; hosts: readonly string[] }[] | null,
): Pick<NonNullable<Quote['secrets']>[number], 'state' | 'isOperatorsOwn'> {
  const need = ownersNeeds.find((one) => one.name === name)
  if (!need) return { state: 'unknown', isOperatorsOwn: true }
  if (!known) return { state: 'unknown' }
  const secret = known.find((one) => one.name === name)
  if (!secret) return { state: 'missing' }
  return { state: need.hosts.every((host) => secret.hosts.includes(host)) ? 'ready' : 'host' }
}

/** Lists the secrets that a step sends to a token URL together with an OAuth2 client ID that the workflow states. */
export function namedClientsOf({ brick, version, config }: BundleContent['plan']['steps'][number]) {
  return (findBrick(catalogue, brick, version)?.permissions?.(config).secretUses ?? []).flatMap(({ name, path }) => {
    const keys = path.split('.')
    const clientId = keys.pop() === 'tokenUrl' && valueAt(config, [...keys, 'clientId'])
    return typeof clientId === 'string' && !clientId.includes('{secret:') ? { name, clientId } : []
  })
}
