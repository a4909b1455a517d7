import type { DeploymentTerms } from '../../protocol/deploy/act'
import { type EnclavePolicy, enclavePolicySchema } from '../../protocol/deploy/enclave-policy'
import { checkEnclaveTerms } from '../../protocol/deploy/enclave-terms'
import { operatorsOf } from '../../protocol/deploy/terms'
import type { Client } from '../../sdk/client'
import { UsageError } from '../command'
import { readPlain } from '../read-graph'
import type { EnclaveCheck } from './verify-operators'

/** The options of `phat deploy` for nodes in enclaves. */
export const ENCLAVE_OPTIONS = { enclave: { type: 'string' }, collateral: { type: 'string', multiple: true } } as const

/** What the command line says about enclaves. */
export interface EnclaveChoices {
  /** The policy, whatever the installation’s version has. Without it, an upgrade keeps the running one. */
  enclave?: EnclavePolicy | 'off' | undefined
  /** Files of collateral, or a service’s URL. */
  collateral?: readonly string[] | undefined
}

/** @throws {UsageError} */
export async function readEnclaveChoices({ enclave, collateral }: { enclave?: string; collateral?: string[] }): Promise<EnclaveChoices> {
  if (enclave === undefined || enclave === 'off') return { enclave, collateral }
  const parsed = enclavePolicySchema.safeParse(await readPlain(enclave))
  if (!parsed.success) {
    const [issue] = parsed.error.issues
    const problem = `${issue?.path.join('.') || 'its top level'}: ${issue?.message}`
    throw new UsageError(`${enclave} is not an enclave policy (${problem}). “phat verify --quote QUOTE” prints one to start from.`)
  }
  // The lists are sorted, so that their order in the file makes no new version.
  const normalize = <Hash extends string>(hashes: Hash[]) => [...new Set(hashes)].sort()
  const { programs, systems, keyProvider } = parsed.data
  return { enclave: { programs: normalize(programs), systems: normalize(systems), keyProvider }, collateral }
}

/** Verifies all operators’ quotes if the terms have a policy. Only then is the verifier loaded. @throws {Fault} `act_unfit`, `enclave_…`. */
export async function checkEnclaves(
  client: Client,
  terms: DeploymentTerms,
  { choices, seal }: { choices: EnclaveChoices; seal?: object | undefined },
  isUpgrade: boolean,
): Promise<EnclaveCheck | undefined> {
  if (!terms.enclave && choices.collateral) throw new UsageError('--collateral needs an enclave policy. Add --enclave FILE.')
  // The running version comes from the installation, which could present an older one that has no policy.
  if (seal && isUpgrade && !choices.enclave)
    throw new UsageError('In an upgrade, --seal needs --enclave FILE or --enclave off, so that the installation cannot hide a policy.')
  if (!terms.enclave) return undefined
  checkEnclaveTerms(terms)
  const { verifyOperators } = await import('./verify-operators')
  const claimOf = async (address: string) => (await client.readOperator({ params: { address } })).enclave
  return verifyOperators(claimOf, operatorsOf(terms) ?? [], terms.enclave, choices.collateral)
}
