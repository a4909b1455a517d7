import type { DeploymentWarning } from '@/app/_schemas'
import { canonicalJson } from '@/bricks/kit'
import type { BundleContent, DeploymentTerms, OwnerKey } from '@/engine/core'
import { carrySeals, checkSeals, missingCiphertextsFault } from '@/engine/server'
import { catalogue } from '../catalogue'
import { database } from '../database'
import { installation } from '../installation'

type SealedTerms = Pick<DeploymentTerms, 'committee' | 'sealed'>

/**
 * Returns the seals of a quoted version: those that the request names, or else those of the running version that it can keep. Lost
 * ciphertexts do not block the replacement of an owner, because only an owner can seal again.
 * @throws {Fault} `seal_needed`, `seal_unfit`.
 */
export async function quoteSeals(
  content: BundleContent,
  terms: SealedTerms,
  running: SealedTerms | undefined,
  { deploymentId, replacesOwner }: { deploymentId: string | undefined; replacesOwner: boolean },
): Promise<Pick<DeploymentTerms, 'sealed'>> {
  const resealed = terms.sealed && running?.sealed?.filter(({ hash }) => !terms.sealed?.some((seal) => seal.hash === hash))
  const carried = carrySeals(
    running,
    { ...terms, content },
    catalogue,
    resealed?.map(({ name }) => name),
  )
  const sealed = terms.sealed ?? carried
  if (sealed.length === 0) return {}
  checkSeals(content, { ...terms, sealed }, catalogue)
  if (replacesOwner) return { sealed }
  const stored = deploymentId ? await database().seal.findMany({ where: { deploymentId }, select: { hash: true } }) : []
  const lost = carried.filter(({ hash }) => !stored.some((row) => row.hash === hash))
  if (lost.length > 0) throw missingCiphertextsFault(lost)
  return { sealed }
}

/** Warns if a deployment with seals gets approvers, or other ones. A seal stays bound to those of the version that made it. */
export function unprotectedSealWarnings(
  next: Pick<DeploymentTerms, 'approvers'>,
  running: Pick<DeploymentTerms, 'approvers' | 'sealed'> | undefined,
): DeploymentWarning[] {
  if (!next.approvers || !running?.sealed || canonicalJson(next.approvers) === canonicalJson(running.approvers ?? null)) return []
  const keys = running.approvers ? 'the owner’s key, the former approvers’ keys' : 'the owner’s key'
  const names = running.sealed.map(({ name }) => name)
  return [
    {
      code: 'seal_without_approvers',
      message: `The new approvers do not protect the earlier seal of ${names.join(', ')}. With ${keys} and the installation, a thief can still use it on a node that has not seen the new approvers.`,
      remedy: `Unless this version seals a new key, replace the key at its source, and seal the new one with “phat deploy FILE ${names.map((name) => `--seal ${name}`).join(' ')}”.`,
    },
  ]
}

/** Warns if the installation can read a secret with a sealed name. Only an owner who has proved their identity may see this. */
export async function storedSealWarnings(owner: OwnerKey, { sealed }: Pick<DeploymentTerms, 'sealed'>): Promise<DeploymentWarning[]> {
  const stored = sealed ? await installation().listSecrets(owner) : []
  return stored
    .filter(({ name }) => sealed?.some((seal) => seal.name === name))
    .map(({ name }) => ({
      code: 'sealed_secret_stored',
      message: `The installation also stores a secret ${name} of this owner, and can read that one.`,
      remedy: `If it is the sealed key, run “phat secrets remove ${name}”, replace the key at its source, and seal the new one.`,
    }))
}
