import type { Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import type { DeploymentTerms } from '../../../protocol/deploy/act'
import { missingCapabilities, operatorNeeds } from '../../../protocol/deploy/operator-needs'
import { operatorsOf, quorumOfTerms } from '../../../protocol/deploy/terms'
import type { CaseDeps } from '../deps'
import type { OperatorCases } from '../operators'
import { type PlannedVersion, readNodeLoads } from './node-load'

/**
 * Checks that a quorum of the named operators could run a deployment, by the capabilities that their nodes last reported. A node need not
 * be online.
 * @throws {Fault} `operators_not_ready`.
 */
export async function checkOperators(
  deps: Pick<CaseDeps, 'catalogue' | 'store' | 'clock'> & Pick<OperatorCases, 'listOperators'>,
  planned: PlannedVersion & { owner: Hex },
  terms: DeploymentTerms,
): Promise<void> {
  const namedOperators = operatorsOf(terms)
  if (!namedOperators) return
  const listed = await deps.listOperators()
  const known = new Map(listed.map(({ address, about }) => [address, about]))
  const needs = operatorNeeds(planned.content, terms, planned.owner, deps.catalogue)
  const loadOf = await readNodeLoads(deps, planned)
  const problems = namedOperators.flatMap(({ name, address }) => {
    const about = known.get(address)
    if (about === undefined) return [`${name} is not an operator of this installation.`]
    if (listed.some((one) => one.address === address && one.bannedMs)) return [`An admin has banned ${name}.`]
    const missing = missingCapabilities(about, needs, loadOf(address))
    return missing.length > 0 ? [`${name} lacks ${new Intl.ListFormat('en-GB').format(missing)}.`] : []
  })
  const { n, f } = quorumOfTerms(terms)
  if (problems.length <= f) return
  const count = `${problems.length} of ${n} operators cannot run this deployment, and the committee tolerates ${f}.`
  throw new Fault('operators_not_ready', [count, ...problems].join(' '), {
    remedy: 'Ask those operators to add what their nodes lack, or name others. An admin adds an operator with “phat operators add”.',
  })
}
