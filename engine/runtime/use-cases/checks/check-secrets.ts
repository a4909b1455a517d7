import type { Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import type { SealedSecret } from '../../../interfaces'
import type { DeploymentTerms, Seal, TermsAct } from '../../../protocol/deploy/act'
import { operatorsOf } from '../../../protocol/deploy/terms'
import { secretHost, secretMissing } from '../../../protocol/observe/secrets'
import { checkSameOperators, checkSeals, missingCiphertextsFault } from '../../../protocol/sealing/check-seals'
import { hashCiphertexts, type SealCiphertexts } from '../../../protocol/sealing/ciphertexts'
import type { Bundle } from '../../../workflow/bundle/bundle'
import { secretNeeds } from '../../../workflow/bundle/secret-needs'
import type { CaseDeps } from '../deps'

/**
 * Checks that the owner has every secret that the bundle uses, and that each is allowed for the hosts it is sent to. Operators store
 * their own secrets, so a deployment with operators needs only those of its trigger and its effects.
 * @throws {Fault} `secret_missing`, `secret_host`.
 */
export async function checkSecrets(
  { store, catalogue }: CaseDeps,
  { content }: Bundle,
  { owner, terms }: TermsAct,
  inherited: readonly SealedSecret[] = [],
): Promise<void> {
  const needs = secretNeeds(content, catalogue, operatorsOf(terms) && 'installation')
  if (needs.length === 0) return
  const secrets = await store.secrets(
    owner,
    needs.map(({ name }) => name),
  )
  for (const { name, hosts } of needs) {
    const secret = [...secrets, ...inherited].find((one) => one.name === name)
    if (!secret) throw secretMissing(name)
    const other = hosts.find((host) => !secret.hosts.includes(host))
    if (other !== undefined) throw secretHost(name, other)
  }
}

/**
 * Checks a version’s seals, and returns their ciphertexts. Those that are not `given` must be stored with an earlier version, unless
 * their seal is in `mayBeLost`.
 * @throws {Fault} `seal_needed`, `seal_unfit`.
 */
export async function resolveSeals(
  { store, catalogue }: Pick<CaseDeps, 'store' | 'catalogue'>,
  { deployment, bundle, terms, mayBeLost = [] }: { deployment: Hex; bundle: Bundle; terms: DeploymentTerms; mayBeLost?: readonly Seal[] },
  given: readonly SealCiphertexts[] = [],
): Promise<{ hash: Hex; ciphertexts: SealCiphertexts }[]> {
  const { sealed = [] } = terms
  checkSeals(bundle.content, terms, catalogue)
  const altered = given.find(
    (one) => !sealed.some((seal) => seal.name === one.name && seal.hash === hashCiphertexts(deployment, seal, one)),
  )
  if (altered)
    throw new Fault('seal_unfit', `The ciphertexts of ${altered.name} are not those that the signed terms name.`, {
      remedy: `Seal it with “phat deploy FILE --seal ${altered.name}”, or leave the ciphertexts out to keep the current seal.`,
    })
  const known = sealed.length === 0 ? [] : [...given, ...(await store.ciphertexts(deployment, sealed))]
  return sealed.flatMap((seal) => {
    const ciphertexts = known.find((one) => one.name === seal.name && hashCiphertexts(deployment, seal, one) === seal.hash)
    if (!ciphertexts && mayBeLost.some(({ hash }) => hash === seal.hash)) return []
    if (!ciphertexts) throw missingCiphertextsFault([seal])
    checkSameOperators(
      [seal.name],
      ciphertexts.recipients.map(({ operator }) => operator),
      terms,
    )
    return { hash: seal.hash, ciphertexts }
  })
}
