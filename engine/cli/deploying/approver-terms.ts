import { isAddress, zeroAddress } from 'viem'
import { decodeSs58 } from '../../../bricks/kit/chains/ss58'
import { APPROVER_LIMITS, type Approvers } from '../../protocol/deploy/act'
import { addressOf, type OwnerKey, ownerKeyOf } from '../../protocol/deploy/owner-key'
import { UsageError, wholeNumber } from '../command'

/** What `--approver` and `--approvals` set. What is undefined keeps its current value, and no keys remove the approvers. */
export interface ApproverChoices {
  keys: OwnerKey[] | undefined
  threshold: number | undefined
}

/** @throws {UsageError} */
export function readApprovers({ approver, approvals }: { approver?: string[]; approvals?: string }): ApproverChoices {
  const threshold = approvals === undefined ? undefined : wholeNumber(approvals, '--approvals', 1, APPROVER_LIMITS.keys)
  if (approver?.includes('none')) {
    if (approver.length > 1 || threshold) throw new UsageError('--approver none cannot be combined with other approvers or --approvals.')
    return { keys: [], threshold }
  }
  const keys = approver?.map((address) => readAddress(address, '--approver')).sort()
  if (keys && new Set(keys).size < keys.length) throw new UsageError('--approver names the same key twice.')
  if (keys && keys.length > APPROVER_LIMITS.keys) throw new UsageError(`A deployment can have at most ${APPROVER_LIMITS.keys} approvers.`)
  return { keys, threshold }
}

/** Parses an approver’s address. The text is not quoted, because a misplaced argument can be part of a key. @throws {UsageError} */
export function readAddress(address: string, option: string): OwnerKey {
  // 32 bytes in hex are also the form of a private key, which would be published with the terms.
  const isValid = address.startsWith('0x') ? isAddress(address) && address !== zeroAddress : decodeSs58(address) !== undefined
  if (!isValid) throw new UsageError(`${option} takes a Polkadot address, or an Ethereum address with a valid checksum.`)
  return ownerKeyOf(address)
}

/** Returns the approvers to sign, or undefined if there are none. @throws {UsageError} */
export function chooseApprovers(choices: ApproverChoices, running: Approvers | undefined): Approvers | undefined {
  const keys = choices.keys ?? running?.keys ?? []
  const threshold = choices.threshold ?? running?.threshold
  if (keys.length === 0) {
    if (choices.threshold !== undefined) throw new UsageError('--approvals needs approvers. Name each with --approver ADDRESS.')
    return undefined
  }
  if (threshold === undefined || threshold > keys.length)
    throw new UsageError(`Specify how many approvers must sign with --approvals, from 1 to ${keys.length}.`)
  return { threshold, keys }
}

/** Returns the approvers as the subjects and values of a list of changes. */
export const describeApprovers = (approvers: Approvers | undefined): Record<string, string> =>
  approvers
    ? {
        approvals: `${approvers.threshold} of ${approvers.keys.length}`,
        ...Object.fromEntries(approvers.keys.map((key) => [`approver ${addressOf(key)}`, ''])),
      }
    : {}
