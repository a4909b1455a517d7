import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import { operatorsOf } from '../../protocol/deploy/terms'
import { secretHost, secretMissing } from '../../protocol/observe/secrets'
import { ApiError } from '../../sdk/client'
import type { Bundle } from '../../workflow/bundle/bundle'
import { secretNeeds } from '../../workflow/bundle/secret-needs'
import { type Remote, warnIfUnencrypted } from '../remote'
import { oneLine } from '../terminal/safe-console'
import type { Plan, Warning } from './plan-deployment'
import type { Signer } from './read-key'

/**
 * Returns a warning for each secret for which the installation would refuse a deployment. It shows its secrets only to their owner, so
 * without the key, or if the sign-in fails, a note names the secrets that were not checked.
 */
export async function findSecretWarnings(remote: Remote, signer: Signer | undefined, bundle: Bundle, plan: Plan): Promise<Warning[]> {
  const needs = secretNeeds(bundle.content, await loadWholeCatalogue(), operatorsOf(plan.terms) && 'installation')
  if (needs.length === 0) return []
  function noteUnchecked(why: string): Warning[] {
    console.error(
      oneLine(`note: The dry run has not checked that these secrets exist: ${needs.map(({ name }) => name).join(', ')}. ${why}`),
    )
    return []
  }
  if (!signer) return noteUnchecked('That needs --key-file.')
  warnIfUnencrypted(remote.url, 'owner’s sign-in')
  try {
    const { secrets } = await remote.signInAs({ address: signer.address, sign: signer.signBytes }).listSecrets()
    return needs.flatMap(({ name, hosts }) => {
      const secret = secrets.find((one) => one.name === name)
      const faults = secret
        ? hosts.filter((host) => !secret.hosts.includes(host)).map((host) => secretHost(name, host))
        : [secretMissing(name)]
      return faults.map(({ code, message, remedy }) => ({ code, message, remedy }))
    })
  } catch (error) {
    if (!(error instanceof ApiError)) throw error
    return noteUnchecked(error.message)
  }
}
