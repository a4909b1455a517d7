import { type Address, concatHex, encodeDeployData, encodeFunctionData, getCreate2Address, type Hex, zeroHash } from 'viem'
import { anchorAbi, feedAbi, feedGroupAbi } from '../../contracts/abi.gen'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import { anchorBytecode, feedBytecode, feedGroupBytecode } from '../../contracts/bytecode.gen'
import { CREATE2_PROXY } from '../../contracts/create2-proxy'
import type { ChainTerms } from '../deploy/act'
import { type FeedKey, forwarderAddress } from './addresses'
import type { Authority } from './encode'
import { packSignatures, packSigners } from './signers'

/**
 * Everything that a second-generation feed’s address is derived from. Such a feed is movable: its controller can transfer it to another
 * writer.
 */
export type MovableFeedKey = FeedKey & Pick<ChainTerms, 'controller' | 'keepsAll' | 'group'>

/** Everything that the address of a deployment’s feed group is derived from. */
export type GroupKey = Pick<MovableFeedKey, 'deployment' | 'controller'>

/** The call that creates the second-generation anchor at `ANCHOR_ADDRESS`. Any account may send it. */
export const createAnchorCall = (): { to: Address; data: Hex } => ({ to: CREATE2_PROXY, data: concatHex([zeroHash, anchorBytecode]) })

const groupInitCode = ({ deployment, controller }: GroupKey): Hex =>
  encodeDeployData({
    abi: feedGroupAbi,
    bytecode: feedGroupBytecode,
    args: [forwarderAddress({ anchor: ANCHOR_ADDRESS, deployment }), controller],
  })

/** The call that creates a deployment’s feed group. Any account may send it. */
export const createGroupCall = (key: GroupKey): { to: Address; data: Hex } => ({
  to: CREATE2_PROXY,
  data: concatHex([zeroHash, groupInitCode(key)]),
})

/** Where a deployment’s feed group is, or will be once it is created. */
export const groupAddress = (key: GroupKey): Address =>
  getCreate2Address({ from: CREATE2_PROXY, salt: zeroHash, bytecode: groupInitCode(key) })

function feedInitCode({ deployment, controller, decimals, description, keepsAll, group }: MovableFeedKey): Hex {
  const writer = group ? groupAddress({ deployment, controller }) : forwarderAddress({ anchor: ANCHOR_ADDRESS, deployment })
  return encodeDeployData({ abi: feedAbi, bytecode: feedBytecode, args: [writer, controller, decimals, description, keepsAll === true] })
}

/** The call that creates a second-generation feed. Any account may send it. */
export const createMovableFeedCall = (key: MovableFeedKey): { to: Address; data: Hex } => ({
  to: CREATE2_PROXY,
  data: concatHex([key.nodeKey, feedInitCode(key)]),
})

/** Where a second-generation feed is, or will be once it is created. */
export const movableFeedAddress = (key: MovableFeedKey): Address =>
  getCreate2Address({ from: CREATE2_PROXY, salt: key.nodeKey, bytecode: feedInitCode(key) })

/** A set to register on the second-generation anchor, and the signatures of the founders or of the outgoing set. */
export interface HandoverCall {
  signers: readonly Address[]
  validityMs: bigint
  deadlineMs: bigint
  authority: Authority
}

const handoverArgs = ({ signers, validityMs, deadlineMs, authority: { addresses, signatures } }: HandoverCall) =>
  [packSigners(signers), validityMs, deadlineMs, { members: packSigners(addresses), ...packSignatures(addresses, signatures) }] as const

/** Calldata of `Anchor.open`, which registers a deployment’s first set. `salt` is `deploymentSaltOf`. */
export const encodeOpen = (salt: Hex, call: HandoverCall): Hex =>
  encodeFunctionData({ abi: anchorAbi, functionName: 'open', args: [salt, ...handoverArgs(call)] })

/** Calldata of `Anchor.handOver`, which registers a deployment’s next set. */
export const encodeHandOver = (deployment: Hex, call: HandoverCall): Hex =>
  encodeFunctionData({ abi: anchorAbi, functionName: 'handOver', args: [deployment, ...handoverArgs(call)] })
