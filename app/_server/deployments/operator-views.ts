import { concatHex, decodeFunctionResult, encodeFunctionData, type Hex, keccak256 } from 'viem'
import type { DeploymentWarning, Handover, NamedOperator } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { type BundleContent, type DeploymentTerms, type Operator, operatorsOf } from '@/engine/core'
import { ANCHOR_ADDRESS, anchorAbi, type Chain, OWN_RUNTIME, runtimeDifferences, zonesIn } from '@/engine/server'
import { installation } from '../installation'

/** Adds to an operator what the installation knows about its node, if anything. */
export const withPresence = (
  { address, name }: Operator,
  operatorsByAddress?: Pick<NamedOperator, 'isOnline' | 'seenMs'>,
): NamedOperator => ({
  address,
  name,
  isKnown: operatorsByAddress !== undefined,
  isOnline: operatorsByAddress?.isOnline ?? false,
  seenMs: operatorsByAddress?.seenMs ?? null,
})

/** Returns the operators of terms under their signed names, or null for simulated workers. */
export async function viewOperators(terms: DeploymentTerms): Promise<NamedOperator[] | null> {
  const operators = operatorsOf(terms)
  if (!operators) return null
  const operatorsByAddress = new Map((await installation().listOperators()).map((operator) => [operator.address, operator]))
  return operators.map((operator) => withPresence(operator, operatorsByAddress.get(operator.address)))
}

/** Warns if the nodes that terms name can give a workflow different results. */
export async function runtimeWarnings({ plan }: BundleContent, terms: Pick<DeploymentTerms, 'committee'>): Promise<DeploymentWarning[]> {
  const named = operatorsOf(terms)
  if (!named) return []
  const records = await installation().listOperators()
  const nodes = named.map(({ name, address }) => ({ name, about: records.find((one) => one.address === address)?.about }))
  return runtimeDifferences(OWN_RUNTIME, nodes, zonesIn(plan.steps.map(({ config }) => config)))
}

/** Reads from each chain whether the deployment’s current signer set is the list of operators in its terms. */
export async function viewHandovers(deployment: Hex, terms: DeploymentTerms, chains: readonly Chain[]): Promise<Handover[]> {
  const operators = operatorsOf(terms)
  if (!operators) return []
  // Terms list operators in ascending order, as the anchor hashes them.
  const signedHash = keccak256(concatHex(operators.map(({ address }) => address)))
  const views = chains.map(async (chain) => {
    const { id, name } = chain.settings
    const state = await readState(chain, deployment, signedHash).catch((error: unknown) => {
      if (error instanceof Fault) return 'unknown' as const
      throw error
    })
    return state === 'unopened' && !terms.chains?.[id] ? [] : [{ chain: id, chainName: name, state }]
  })
  return (await Promise.all(views)).flat()
}

async function readState(chain: Chain, deployment: Hex, signedHash: Hex): Promise<Handover['state']> {
  const abi = anchorAbi
  const call = (data: Hex) => chain.call({ to: ANCHOR_ADDRESS, data })
  const current = await call(encodeFunctionData({ abi, functionName: 'currentVersion', args: [deployment] }))
  const version = current && decodeFunctionResult({ abi, functionName: 'currentVersion', data: current })
  if (!version) return 'unopened'
  const set = await call(encodeFunctionData({ abi, functionName: 'setOf', args: [deployment, version] }))
  if (!set) return 'unknown'
  return decodeFunctionResult({ abi, functionName: 'setOf', data: set }).signersHash === signedHash ? 'current' : 'pending'
}
