/** `phat deploy --seal`. Only the command line seals, because the installation serves the browser’s code. */

import { zeroHash } from 'viem'
import { Fault, SECRET_NAME } from '../../../bricks/kit'
import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import { type DeploymentTerms, MAX_SEALS, type OwnerAct } from '../../protocol/deploy/act'
import { deploymentIdOf } from '../../protocol/deploy/deployment-id'
import { operatorsOf } from '../../protocol/deploy/terms'
import { carrySeals, checkSeals } from '../../protocol/sealing/check-seals'
import type { SealCiphertexts } from '../../protocol/sealing/ciphertexts'
import { type Recipient, verifyRecipients } from '../../protocol/sealing/sealing-key'
import { secretValueSchema } from '../../protocol/sealing/secret-value'
import type { Client } from '../../sdk/client'
import type { Bundle } from '../../workflow/bundle/bundle'
import { secretNeeds } from '../../workflow/bundle/secret-needs'
import { UsageError } from '../command'
import type { EnclaveCheck } from '../enclave/verify-operators'
import { readSecretInput } from '../node/options'
import { type Change, sealSubject } from './list-changes'
import type { TermsOverrides } from './options'

/** The secrets that a command seals. */
export interface SealRequest {
  names: readonly string[]
  /** Reads a value, at most once for each name. A dry run has none, and encrypts nothing. */
  readValue: ((name: string) => Promise<string>) | undefined
}

type Values = { seal?: string[]; 'dry-run': boolean } & Partial<Record<'key-file' | 'token-file' | 'password-file', string>>

/** Reads `--seal`. No error quotes an argument, because it may be a secret’s value. @throws {UsageError} */
export function readSealRequest(values: Values, choices: TermsOverrides, env = process.env): SealRequest | undefined {
  if (!values.seal) return undefined
  const names = [...new Set(values.seal)]
  if (!names.every((name) => SECRET_NAME.test(name)))
    throw new UsageError('--seal takes only a secret’s name, such as API_KEY. Its value is never read from the command line.')
  // The running version comes from the installation, which could present an older one, or one that a thief has signed.
  if (!choices.operators)
    throw new UsageError('--seal needs one --operator for each operator, so that the installation cannot choose who receives the key.')
  const { keys, threshold } = choices.approvers
  if (!keys || (keys.length > 0 && threshold === undefined))
    throw new UsageError('--seal needs --approver none, or every --approver and --approvals, so that the installation cannot hide them.')
  if (values['dry-run']) return { names, readValue: undefined }
  const unset = names.filter((name) => !env[`PHAT_SECRET_${name}`])
  const isStdinTaken = [values['key-file'], values['token-file'], values['password-file']].includes('-')
  if (!process.stdin.isTTY && unset.length > (isStdinTaken ? 0 : 1))
    throw new UsageError('Standard input can hold only one value or key. Pass each secret’s value in the variable PHAT_SECRET_NAME.')
  const read = new Map<string, string>()
  async function readValue(name: string) {
    const value = read.get(name) ?? (env[`PHAT_SECRET_${name}`]?.trim() || (await readSecretInput(`Value of ${name}: `)))
    const [issue] = secretValueSchema.safeParse(value).error?.issues ?? []
    if (issue) throw new Fault('seal_unfit', `The value of ${name} cannot be sealed.`, { remedy: issue.message })
    read.set(name, value)
    return value
  }
  return { names, readValue }
}

/**
 * Adds to terms the running version’s seals, and the requested ones with a zero hash, which `sealPlan` replaces.
 * @throws {Fault} `seal_needed`, `seal_unfit`.
 */
export async function withSeals(
  terms: DeploymentTerms,
  running: DeploymentTerms | undefined,
  { bundle: { content }, seal }: { bundle: Bundle; seal?: SealRequest | undefined },
): Promise<DeploymentTerms> {
  const catalogue = await loadWholeCatalogue()
  const names = seal?.names ?? []
  const needs = secretNeeds(content, catalogue, 'nodes')
  const requested = names.map((name) => ({ name, hosts: needs.find((need) => need.name === name)?.hosts ?? [], hash: zeroHash }))
  const sealed = [...carrySeals(running, { ...terms, content }, catalogue, names), ...requested].sort((a, b) => (a.name < b.name ? -1 : 1))
  if (sealed.length === 0) return terms
  if (sealed.length > MAX_SEALS)
    throw new Fault('seal_unfit', `A deployment can have at most ${MAX_SEALS} sealed secrets.`, { remedy: 'Split the workflow.' })
  checkSeals(content, { ...terms, sealed }, catalogue)
  return { ...terms, sealed }
}

/**
 * Returns the verified keys to which a version’s secrets are sealed. Under an enclave policy, those are only the keys inside the quotes.
 * @throws {Fault} `sealing_key_invalid`.
 */
async function findRecipients(
  client: Pick<Client, 'listNodeOperators'>,
  terms: DeploymentTerms,
  enclaves?: EnclaveCheck,
): Promise<Recipient[]> {
  if (enclaves) return enclaves.operators
  if (terms.enclave) throw new Error('A secret cannot be sealed before the operators’ quotes have been verified.')
  return verifyRecipients(operatorsOf(terms) ?? [], (await client.listNodeOperators()).operators)
}

/** The parts of a plan that sealing changes. */
interface SealedParts {
  terms: DeploymentTerms
  changes: Change[]
  hints?: string[]
  act: OwnerAct | undefined
  ciphertexts?: SealCiphertexts[]
  enclaves?: EnclaveCheck | undefined
}

/** Seals the requested secrets for a plan’s action. It is the last step before signing, because a seal can be bound to all other terms. */
export async function sealPlan<Plan extends SealedParts>(
  client: Pick<Client, 'listNodeOperators'>,
  plan: Plan,
  request: SealRequest | undefined,
): Promise<Plan> {
  const { act } = plan
  if (!request || !act || !('terms' in act)) return plan
  const { names, readValue } = request
  const recipients = await findRecipients(client, act.terms, plan.enclaves)
  const hints = [
    ...(plan.hints ?? []),
    plan.enclaves
      ? `Only the keys in the verified quotes can open ${names.join(', ')}. The installation reads every response. Use a read-only key.`
      : `Each of the operators can read ${names.join(', ')}. The installation cannot, but it reads every response. Use a read-only key.`,
    act.terms.approvers
      ? 'Approvers cannot see whose key is sealed. Send them the seal’s hash by another channel.'
      : 'This version has no approvers, so the owner’s key alone can make later versions use the sealed key.',
  ]
  if (!readValue) return { ...plan, hints }
  const deployment = act.action === 'deploy' ? deploymentIdOf(act) : act.deployment
  const { sealValues } = await import('../../protocol/sealing/seal-values')
  const values = new Map<string, string>()
  for (const name of names.toSorted()) values.set(name, await readValue(name))
  const { sealed, ciphertexts } = await sealValues(values, { deployment, terms: act.terms }, recipients)
  const terms = { ...act.terms, sealed }
  const changes = plan.changes.map((change) => ({
    ...change,
    after: sealed.find((seal) => change.subject === sealSubject(seal))?.hash ?? change.after,
  }))
  return { ...plan, terms, changes, hints, act: { ...act, terms }, ciphertexts }
}
