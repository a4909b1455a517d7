import type { Quote } from '@/app/_schemas'
import { type BundleContent, type OwnerKey, secretNeeds } from '@/engine/core'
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
  return needs.map(({ name, hosts }) => {
    const need = ownersNeeds.find((one) => one.name === name)
    if (!need) return { name, hosts, state: 'unknown', isOperatorsOwn: true }
    const secret = known?.find((one) => one.name === name)
    const state = !known ? 'unknown' : !secret ? 'missing' : need.hosts.every((host) => secret.hosts.includes(host)) ? 'ready' : 'host'
    return { name, hosts, state }
  })
}
