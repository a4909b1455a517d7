import { Fault } from '../../../../bricks/kit'
import { operatorsOf } from '../../../protocol/deploy/terms'
import { checkCurrentClaim, isEnclaveRefusal } from '../../../protocol/enclave/check-enclave'
import type { Problem } from '../../../protocol/health/findings/finding'
import { loadSignedVersion, type SignedVersion } from '../../runs/load'
import type { Check, HealthDeps } from './check'

/** Repeats the check of `phat deploy --enclave`, because Intel lowers a machine’s rating when a flaw becomes known. */
export const enclavesCheck: Check = {
  name: 'enclaves',
  title: 'Intel’s ratings of the enclaves',
  plan: async (deps, running) =>
    running
      .filter(({ needsEnclaves }) => needsEnclaves)
      .map(({ id, version }) => ({
        ids: [id],
        read: async (previous) => check(deps, await loadSignedVersion(deps, id, version), previous),
      })),
}

async function check(
  { store, verifyCurrentQuote }: HealthDeps,
  { terms }: SignedVersion,
  previous: readonly Problem[],
): Promise<Problem[]> {
  const operators = operatorsOf(terms)
  if (!operators || !terms.enclave) return []
  if (!verifyCurrentQuote) throw new Fault('enclave_collateral', 'There is no collateral service.', { remedy: 'Set PHAT_COLLATERAL_URL.' })
  const claims = await store.newestEnclaveClaims(operators.map(({ address }) => address))
  const refused: { name: string; fault: Fault }[] = []
  let unchecked: Fault | undefined
  for (const { name, address } of operators)
    await checkCurrentClaim(address, claims[address], terms.enclave, verifyCurrentQuote).catch((cause: unknown) => {
      const fault = Fault.from(cause)
      if (isEnclaveRefusal(fault)) refused.push({ name, fault })
      else unchecked ??= new Fault(fault.code, `${name}: ${fault.message}`, { remedy: fault.remedy, cause })
    })
  // A new problem is returned first, so that an operator who cannot be checked does not hide it. It then stays while the check fails.
  if (unchecked && (!refused[0] || previous.some(({ cause }) => cause === 'enclave_outdated'))) throw unchecked
  if (!refused[0]) return []
  const whose = refused.length === 1 ? `the enclave of ${refused[0].name}` : `${refused.length} of ${operators.length} enclaves`
  const isRating = refused.every(({ fault }) => ['enclave_outdated', 'enclave_revoked'].includes(fault.code))
  const headline = isRating ? `Intel no longer rates ${whose} as up to date.` : `The enclave policy is no longer met by ${whose}.`
  const detail = [...refused.map(({ name, fault }) => `${name}: ${fault.message}`), refused[0].fault.remedy].join(' ')
  return [
    { cause: 'enclave_outdated', subject: '(enclaves)', message: 'An operator’s enclave no longer passes its check.', headline, detail },
  ]
}
