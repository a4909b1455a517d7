import type { Hex } from 'viem'
import type { DeploymentWarning } from '@/app/_schemas'
import { type BundleContent, type DeploymentTerms, type OwnerKey, operatorsOf } from '@/engine/core'
import { exceededLimit } from '@/engine/server'
import { installation } from '../../installation'

type Limits = Parameters<typeof exceededLimit>

/** Warns if the schedules on one of these nodes may need more requests in a day than its policy allows. */
export function requestLimitWarnings(
  nodes: readonly { name: string; address: Hex; about?: Limits[0] | null | undefined }[],
  loadOf: (operator: Hex) => Limits[1],
): DeploymentWarning[] {
  const problems = nodes.flatMap(({ name, address, about }) => {
    const exceeded = about && exceededLimit(about, loadOf(address), 'most')
    return exceeded
      ? [`${name} has a ${exceeded.setting} of ${exceeded.limit}, and ${exceeded.whose} schedules may need ${exceeded.requests}.`]
      : []
  })
  if (problems.length === 0) return []
  return [
    {
      code: 'node_request_limit',
      message: `Nodes may reach their daily request limit, and then refuse runs until 00:00 UTC. ${problems.join(' ')}`,
      remedy: 'Run less often, or ask those operators to raise the limit in policy.json.',
    },
  ]
}

/**
 * Returns the warning for a paused deployment, whose share of the limits others may have taken. A resume is never refused for this, because
 * an owner must be able to undo a pause.
 */
export async function resumeWarnings(
  paused: { content: BundleContent; owner: OwnerKey },
  terms: Pick<DeploymentTerms, 'committee'>,
): Promise<DeploymentWarning[]> {
  const named = operatorsOf(terms)
  if (!named) return []
  const [records, loadOf] = await Promise.all([installation().listOperators(), installation().readNodeLoads(paused)])
  const nodes = named.map((operator) => ({ ...operator, about: records.find(({ address }) => address === operator.address)?.about }))
  return requestLimitWarnings(nodes, loadOf)
}
