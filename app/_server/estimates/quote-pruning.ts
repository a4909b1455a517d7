import { setTimeout as sleep } from 'node:timers/promises'
import type { DeploymentWarning } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { type BundleContent, type DeploymentTerms, operatorsOf } from '@/engine/core'
import { assumePace, combineKeptStates, pruningWarnings, stateNeedsOf } from '@/engine/server'
import { catalogue } from '../catalogue'
import { installation } from '../installation'
import { readPaces } from './quote-timing'

const BLOCK_TIME_WAIT_MS = 3_000

/** Warns if a workflow reads older state than its chains’ nodes keep. No node is asked for a workflow that reads no state. */
export async function quotePruning(
  content: BundleContent,
  terms: Pick<DeploymentTerms, 'targets' | 'committee'>,
): Promise<DeploymentWarning[]> {
  const deployed = { content, terms }
  const ids = new Set(stateNeedsOf({ ...deployed, paceOf: assumePace }, catalogue).map(({ chain }) => chain))
  const chains = (await Promise.all([...ids].map(measureChain))).flat()
  if (chains.length === 0) return []
  const paceOf = await readPaces([...ids, ...content.permissions.chainsRead])
  const needs = stateNeedsOf({ ...deployed, paceOf }, catalogue)
  const hasOperators = operatorsOf(terms) !== undefined
  return chains.flatMap((chain) => pruningWarnings(needs, { ...chain, pace: paceOf(chain.id), hasOperators }))
}

async function measureChain(id: string) {
  // A Substrate client has the stored block time until it has read the finalized block.
  const final = installation().substrateChains.get(id)?.final().catch(Fault.from)
  const [nodes] = await Promise.all([
    installation().keptStates(id),
    final && Promise.race([final, sleep(BLOCK_TIME_WAIT_MS, null, { ref: false })]),
  ])
  return nodes.length > 0 ? [{ id, kept: combineKeptStates(nodes) }] : []
}
