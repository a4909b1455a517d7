/** The rules for the seals in a version’s terms. The command line, the quote and the installation apply the same ones. */

import { Fault } from '../../../bricks/kit'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { secretNeeds } from '../../workflow/bundle/secret-needs'
import { findPlainHttpSecrets } from '../../workflow/compile/checks/check-plain-http'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import type { DeploymentTerms, Seal } from '../deploy/act'
import { operatorsOf } from '../deploy/terms'

type Content = Pick<BundleContent, 'plan'>
type SealedTerms = Pick<DeploymentTerms, 'committee' | 'sealed'>

/** Builds the refusal of a version for which only the secret’s plaintext helps. `reason` completes “because …”. */
const sealNeededFault = (names: readonly string[], reason: string, advice = ''): Fault =>
  new Fault('seal_needed', `A new seal is needed for ${names.join(', ')}, because ${reason}.`, {
    remedy: `Run “phat deploy FILE ${names.map((name) => `--seal ${name}`).join(' ')}”, with every --operator, every --approver or --approver none, and --enclave FILE or --enclave off.${advice}`,
  })

/** Builds the refusal of seals whose ciphertexts the installation neither has nor was sent. */
export const missingCiphertextsFault = (seals: readonly Seal[]): Fault =>
  sealNeededFault(
    seals.map(({ name }) => name),
    'this installation does not have the ciphertexts',
  )

const unfitFault = (message: string, remedy: string): Fault => new Fault('seal_unfit', message, { remedy })

/** Checks that the secrets `names`, which were sealed to the addresses `sealedTo`, can serve the operators of `terms`. @throws {Fault} */
export function checkSameOperators(names: readonly string[], sealedTo: readonly string[], terms: Pick<DeploymentTerms, 'committee'>): void {
  const addresses: string[] = (operatorsOf(terms) ?? []).map(({ address }) => address)
  if (names.length === 0 || addresses.join() === sealedTo.join()) return
  const isRemoved = sealedTo.some((address) => !addresses.includes(address))
  const advice = isRemoved ? ' A removed operator still knows the key, so replace it at its source first.' : ''
  throw sealNeededFault(names, 'the operators have changed', advice)
}

/**
 * Returns the running version’s seals that the next version keeps: those that its workflow still uses, apart from `resealed`.
 * @throws {Fault} `seal_needed`.
 */
export function carrySeals(
  running: SealedTerms | undefined,
  next: Pick<DeploymentTerms, 'committee'> & { content: Content },
  catalogue: Catalogue,
  resealed: readonly string[] = [],
): Seal[] {
  if (!running?.sealed) return []
  const used = secretNeeds(next.content, catalogue, 'nodes').map(({ name }) => name)
  const kept = running.sealed.filter(({ name }) => used.includes(name) && !resealed.includes(name))
  const sealedTo = (operatorsOf(running) ?? []).map(({ address }) => address)
  checkSameOperators(
    kept.map(({ name }) => name),
    sealedTo,
    next,
  )
  return kept
}

/** Checks that a workflow uses each of the terms’ seals, and only in safe ways. @throws {Fault} `seal_needed`, `seal_unfit`. */
export function checkSeals(content: Content, terms: SealedTerms, catalogue: Catalogue): void {
  if (!terms.sealed) return
  if (!operatorsOf(terms))
    throw unfitFault('Secrets can be sealed only to named operators.', 'Name operators, or store the secret with “phat secrets set”.')
  const [onNodes, onInstallation] = [secretNeeds(content, catalogue, 'nodes'), secretNeeds(content, catalogue, 'installation')]
  for (const { name, hosts } of terms.sealed) {
    if (onInstallation.some((need) => need.name === name))
      throw unfitFault(
        `${name} cannot be sealed, because the trigger or an effect uses it, and the installation runs those.`,
        'Give that brick a secret of its own, with another name and another key.',
      )
    const need = onNodes.find((one) => one.name === name)
    if (!need)
      throw unfitFault(
        `${name} cannot be sealed, because the workflow does not use it.`,
        `Write {secret:${name}} in a brick, or check the name.`,
      )
    const added = need.hosts.filter((host) => !hosts.includes(host))
    if (added.length > 0) throw sealNeededFault([name], `the workflow now sends it to ${added.join(', ')}`)
  }
  checkSealedRequests(content, terms.sealed, catalogue)
}

/** Checks that neither the network nor the installation can use a sealed secret through the requests that carry it. @throws {Fault} */
export function checkSealedRequests({ plan }: Content, seals: readonly Seal[], catalogue: Catalogue): void {
  const permissionsOf = ({ brick, version, config }: BundleStep) => findBrick(catalogue, brick, version)?.permissions?.(config) ?? {}
  const trustsGateway = plan.steps.some((step) => permissionsOf(step).gatewayTrust)
  const forgeable = new Set<string>()
  for (const step of plan.steps) {
    const { secrets = [], gatewayTrust, ...others } = permissionsOf(step)
    // The `run` signal carries no data. State counts as forgeable, because an earlier run may have stored a message in it.
    const hasForgeableInput = Object.entries(step.inputs).some(([port, { node }]) => port !== 'run' && forgeable.has(node))
    if (hasForgeableInput || gatewayTrust || (trustsGateway && step.kind === 'state')) forgeable.add(step.id)
    const sealedNames = seals.map(({ name }) => name).filter((name) => secrets.includes(name))
    const [name] = sealedNames
    if (name === undefined) continue
    const [exposed] = findPlainHttpSecrets(step.config, { ...others, secrets: sealedNames })
    if (exposed) throw unfitFault(`${step.id} would send the sealed secret ${exposed.name} over plain http.`, 'Change its URL to https.')
    if (hasForgeableInput)
      throw unfitFault(
        `${step.id} sends the sealed secret ${name} in a request that can depend on a webhook’s message, which the installation can invent.`,
        'Wire only the run signal to that brick, or use a webhook whose sender signs its messages.',
      )
  }
}
