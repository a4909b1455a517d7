import type { Quote } from '@/app/_schemas'
import { type BundleContent, findBrick, type OwnerKey, operatorsOf, type SecretNeed } from '@/engine/core'
import { missingCapabilities, operatorNeeds, setSecretCommand } from '@/engine/server'
import { catalogue } from '../catalogue'
import { runtimeWarnings, withPresence } from '../deployments/operator-views'
import { requestLimitWarnings } from '../deployments/warnings/request-limit-warnings'
import { tokenWarnings } from '../deployments/warnings/token-warnings'
import { installation } from '../installation'
import type { QuotedTerms } from './check-quoted-terms'

/**
 * Lists the operators that terms name and then all others that the installation knows, with what each lacks to run a bundle. Policies and
 * secrets are per owner, so they are checked only if an owner is given.
 */
export async function quoteOperators(
  planned: { content: BundleContent; owner: OwnerKey | undefined; deployment: OwnerKey | undefined },
  terms: QuotedTerms,
): Promise<Pick<Quote, 'operators' | 'nodeSecrets' | 'warnings'>> {
  const { content, owner } = planned
  const operatorsByAddress = new Map((await installation().listOperators()).map((operator) => [operator.address, operator]))
  const named = new Map((operatorsOf(terms) ?? []).map((operator) => [operator.address, operator]))
  const needs = operatorNeeds(content, terms, owner ?? '0x', catalogue)
  const loadOf = operatorsByAddress.size > 0 ? await installation().readNodeLoads(planned) : undefined
  const operators = [...named.values(), ...[...operatorsByAddress.values()].filter(({ address }) => !named.has(address))].map(
    (operator) => {
      const record = operatorsByAddress.get(operator.address)
      const about = record?.about ?? null
      const load = loadOf?.(operator.address)
      const lacks = owner
        ? missingCapabilities(about, needs, load)
        : missingCapabilities(about && { ...about, owners: 'any' }, { ...needs, secrets: [] }, load)
      const commands = owner && about ? secretCommands(needs.secrets, owner, about.secrets) : []
      return { ...withPresence(operator, record), isNamed: named.has(operator.address), lacks, ...(commands.length > 0 && { commands }) }
    },
  )
  const ready = operators.flatMap(({ name, address, isNamed, lacks }) =>
    isNamed && lacks.length === 0 ? [{ name, address, about: operatorsByAddress.get(address)?.about }] : [],
  )
  return {
    operators,
    ...(needs.secrets.length > 0 && { nodeSecrets: [...needs.secrets] }),
    warnings: [
      ...(loadOf ? requestLimitWarnings(ready, loadOf) : []),
      ...tokenWarnings(content, named.size, Date.now()),
      ...(await runtimeWarnings(content, terms)),
    ],
  }
}

/** The commands that give a node the secrets that it lacks. They keep a secret’s present hosts, which other deployments may need. */
export const secretCommands = (
  needed: readonly SecretNeed[],
  owner: OwnerKey,
  held: readonly { owner: string; name: string; hosts: readonly string[] }[],
): string[] =>
  needed.flatMap(({ name, hosts }) => {
    const present = held.find((one) => one.owner === owner && one.name === name)?.hosts
    if (present && hosts.every((host) => present.includes(host))) return []
    return setSecretCommand({ name, hosts: [...new Set([...(present ?? []), ...hosts])] }, owner)
  })

/** Whether a deployment has a state of simulated workers that the named operators can take over. */
export async function canCarryState(deployment: OwnerKey, { plan }: BundleContent, terms: QuotedTerms): Promise<boolean> {
  const isStateful = plan.steps.some(({ brick, version }) => findBrick(catalogue, brick, version)?.stateful)
  return isStateful && operatorsOf(terms) !== undefined && (await installation().hasStateToCarry(deployment))
}
