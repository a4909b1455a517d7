import { setTimeout } from 'node:timers/promises'
import { decodeFunctionResult, encodeFunctionData, parseAbi } from 'viem'
import type { DeploymentWarning } from '@/app/_schemas'
import { type Approvers, addressOf, awaitedApprovers, type OwnerKey } from '@/engine/core'
import { installation } from '../../installation'
import { approverLink } from '../proposal-view'
import type { Version } from './terms-warnings'

type Chain = NonNullable<ReturnType<ReturnType<typeof installation>['chains']['get']>>

const SAFE_ABI = parseAbi(['function getOwners() view returns (address[])', 'function getThreshold() view returns (uint256)'])
/** The code of an account that delegates to a contract under EIP-7702. Its key can still sign. */
const DELEGATION = /^0xef0100[0-9a-f]{40}$/i
const LOOKUP_TIMEOUT_MS = 3_000
const MAX_NAMED_SIGNERS = 20

const list = (texts: readonly string[]) => new Intl.ListFormat('en-GB').format(texts)

/** Warns about approvers that may be unable to approve, which would lock the deployment. */
export async function approverKeyWarnings(
  terms: Version['terms'],
  running: Approvers | undefined,
  request: Request,
): Promise<DeploymentWarning[]> {
  const { approvers } = terms
  if (!approvers) return []
  const records = await installation().checkApproverKeys(approvers.keys)
  const confirmed = records.flatMap(({ key, isConfirmed }) => (isConfirmed ? key : []))
  const awaited = awaitedApprovers(approvers, running, confirmed)
  const links = records.flatMap(({ key, linkId }) => (awaited.includes(key) ? `${approverLink(linkId, request)} to ${addressOf(key)}` : []))
  const unconfirmed: DeploymentWarning = {
    code: 'approvers_unconfirmed',
    message: `${list(awaited.map(addressOf))} ${awaited.length === 1 ? 'has' : 'have'} not confirmed being able to sign. Unless ${approvers.threshold} of the approvers can, the deployment can never be changed, resumed or closed.`,
    remedy: `Send ${list(links)}. For a multisig, name its signers instead.`,
    needsConfirmation: true,
  }
  const others = await Promise.all(awaited.map(contractWarnings))
  return [...others.flat(), ...(awaited.length > 0 ? [unconfirmed] : [])]
}

/** A chain that does not respond is skipped: the lookup only explains why an address stays unconfirmed. */
async function contractWarnings(key: OwnerKey): Promise<DeploymentWarning[]> {
  if (key.length !== 42) return []
  const timeout = setTimeout(LOOKUP_TIMEOUT_MS, undefined, { ref: false })
  const lookups = [...installation().chains.values()].map((chain) =>
    Promise.race([findContract(chain, key).catch(() => undefined), timeout]),
  )
  const found = (await Promise.all(lookups)).find(Boolean)
  if (!found) return []
  const { chainName, safe } = found
  return [
    {
      code: 'approver_contract',
      message: `The approver ${key} is ${safe ? 'a Safe' : 'a contract'} on ${chainName}, so it has no key and cannot approve.`,
      remedy: safe
        ? `Name its signers instead, and require ${safe.threshold} of them: ${safe.owners.join(', ')}.`
        : 'Name an account that has a key. For a multisig, name its signers.',
    },
  ]
}

async function findContract(chain: Chain, to: OwnerKey) {
  const code = await chain.code(to)
  if (code === '0x' || DELEGATION.test(code)) return undefined
  // Any other contract reverts, or returns something that does not decode.
  return { chainName: chain.settings.name, safe: await readSafe(chain, to).catch(() => undefined) }
}

async function readSafe(chain: Chain, to: OwnerKey) {
  const call = async (functionName: 'getOwners' | 'getThreshold') =>
    (await chain.call({ to, data: encodeFunctionData({ abi: SAFE_ABI, functionName }) })) ?? '0x'
  const owners = decodeFunctionResult({ abi: SAFE_ABI, functionName: 'getOwners', data: await call('getOwners') })
  const threshold = decodeFunctionResult({ abi: SAFE_ABI, functionName: 'getThreshold', data: await call('getThreshold') })
  return threshold > 0 && threshold <= owners.length && owners.length <= MAX_NAMED_SIGNERS ? { owners, threshold } : undefined
}
