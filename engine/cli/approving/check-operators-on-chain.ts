import { BaseError, createPublicClient, http } from 'viem'
import { oracleAnchorAbi } from '../../contracts/abi.gen'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import { operatorsOf } from '../../protocol/deploy/terms'
import { signersHash } from '../../protocol/settle/signers'
import type { NodeCheck } from './check-nodes'
import type { Review } from './review-proposal'

/**
 * Checks that the operators of the version that is shown as running are the chain’s committee. Signatures show that approvers once agreed to
 * those operators, but a withheld version can name some who never took over.
 */
export async function checkOperatorsOnChain(
  { act, running }: Pick<Review, 'act' | 'running'>,
  rpc: string | undefined,
): Promise<NodeCheck> {
  const notChecked = (detail: string): NodeCheck => ({ status: 'not_checked', detail })
  const { terms } = running.act
  const operators = operatorsOf(terms)
  if (!operators) return notChecked('The version names no operators.')
  if (rpc === undefined)
    return notChecked('They are those of the signed version. Add --rpc URL to compare them with the chain’s committee.')
  const client = createPublicClient({ transport: http(rpc), ccipRead: false })
  const anchor = { address: ANCHOR_ADDRESS, abi: oracleAnchorAbi } as const
  try {
    const chain = `eip155:${await client.getChainId()}`
    if (!terms.chains?.[chain]) return notChecked(`--rpc serves ${chain}, to which the version does not write.`)
    const version = await client.readContract({ ...anchor, functionName: 'currentVersion', args: [act.deployment] })
    if (Number(version) === 0) return notChecked(`The deployment has no committee on ${chain} yet.`)
    const set = await client.readContract({ ...anchor, functionName: 'setOf', args: [act.deployment, BigInt(version)] })
    return set.signersHash === signersHash(operators.map(({ address }) => address))
      ? { status: 'confirmed', detail: `They are the committee on ${chain}.` }
      : { status: 'mismatch', detail: `The committee on ${chain} has other members. If a handover is in progress, wait for it.` }
  } catch (error) {
    // The full message has the URL, which may hold an API key.
    if (error instanceof BaseError) return notChecked(`The chain could not be read: ${error.shortMessage}`)
    throw error
  }
}
