import type { PrivateReason } from '@/app/_schemas'
import { bundleFacts } from '../bundles/bundles'
import type { Database } from '../database'

/**
 * Returns why a deployment’s evidence must stay private, or null if its owner may publish it. Pass the bundles of all versions, because
 * stored state carries one version’s data into the next.
 */
export async function findPrivateReason(db: Database, bundleIds: readonly string[]): Promise<PrivateReason | null> {
  const facts = await bundleFacts(db, bundleIds)
  if (bundleIds.some((id) => facts.get(id)?.usesSecrets !== false)) return 'uses_secret'
  return bundleIds.some((id) => facts.get(id)?.takesMessages) ? 'receives_messages' : null
}
