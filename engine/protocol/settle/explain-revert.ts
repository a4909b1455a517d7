import { feedMultiplierFor, GAS_HEADROOM } from './gas'
import type { Revert } from './revert'

/** What the explanation of a failed delivery needs to know about it. */
export interface RevertContext {
  chainName: string
  receiver: string
  forwarder: string
  /** The gas that the receiver gets: the brick’s gas limit times `deliveryMultiplier`. */
  deliveryGas: number
  /** The chain’s setting “Gas multiplier”, or in the second generation the value in the terms. */
  deliveryMultiplier: number
  /** True in the second generation, where only a new version can change the multiplier. */
  isMultiplierSigned?: boolean
  /** True for Feed write, which has no gas limit setting of its own. */
  isFeed: boolean
  /** True if the receiver is a feed group, whose gas is that of all its writes. */
  isGroup?: boolean
}

/** The highest “Gas limit” that Contract write accepts. */
const MAX_BRICK_GAS = 5_000_000

const sentence = (clause: string): string => `${clause.charAt(0).toUpperCase()}${clause.slice(1)}.`
const count = (value: number): string => value.toLocaleString('en-US')

/**
 * Returns the error code, the message and the remedy for a delivery that reverts.
 * @example explainRevert(revert, context).message // 'The call to 0x5f… on Base reverted: “vault is locked”.'
 */
export function explainRevert(revert: Revert, context: RevertContext): { code: string; message: string; remedy: string } {
  const { chainName, receiver, forwarder, deliveryGas } = context
  const call = `The call to ${receiver} on ${chainName}`
  switch (revert.kind) {
    case 'no_code':
      return {
        code: 'receiver_missing',
        message: `There is no contract at ${receiver} on ${chainName}.`,
        remedy: 'Check the target’s address and chain, or deploy the contract there.',
      }
    case 'out_of_gas': {
      const needed = revert.gasNeeded === undefined ? '' : ` and needs about ${count(revert.gasNeeded)}`
      return {
        code: 'delivery_out_of_gas',
        message: `${call} ran out of gas: it gets ${count(deliveryGas)}${needed}.`,
        remedy: gasRemedy(revert.gasNeeded, context),
      }
    }
    case 'empty':
      return {
        code: 'delivery_reverted',
        message: `${call} reverted without a reason.`,
        remedy: `Check that the contract has this function with these parameter types, and that it accepts calls from the forwarder ${forwarder}.`,
      }
    case 'unknown':
      if (revert.otherSenderReason !== undefined)
        return {
          code: 'delivery_reverted',
          message: `${call} reverted. The node cannot simulate a call from the forwarder; from another account, the call fails with “${revert.otherSenderReason}”.`,
          remedy: `Fix that cause, unless it is an access check that the forwarder ${forwarder} passes. For the exact reason, ask an admin to use a node that allows eth_call from a contract.`,
        }
      return {
        code: 'delivery_reverted',
        message: `${call} reverted, and a simulation could not reproduce the reason.`,
        remedy: `Check what else changes the contract’s state, and that it accepts calls from a contract, the forwarder ${forwarder}.`,
      }
    default:
      // A group whose feeds all accept its writes only has all values rejected for their time.
      if (revert.reason === (context.isGroup ? 'AllRejected()' : 'OutOfRange()') && context.isFeed && context.isMultiplierSigned)
        return {
          code: 'delivery_reverted',
          message: `${call} reverted: the value’s time is more than 10 minutes ahead of the chain’s latest block.`,
          remedy: 'Check that the chain produces blocks, and that the clocks of the committee’s machines are right.',
        }
      return {
        code: 'delivery_reverted',
        message: `${call} reverted: ${revert.kind === 'error' ? `“${revert.reason}”` : revert.reason}.`,
        remedy: `Fix the contract’s state or the call’s arguments, and check that it accepts calls from the forwarder ${forwarder}.`,
      }
  }
}

function gasRemedy(gasNeeded: number | undefined, context: RevertContext): string {
  const { chainName, deliveryGas, deliveryMultiplier, isFeed, isGroup, isMultiplierSigned } = context
  const setting = `“Gas multiplier” in the settings of ${chainName}`
  const signed = `deliveryMultiplier for ${chainName} in its terms`
  const raise = isMultiplierSigned ? `deploy a new version with a higher ${signed}` : `ask an admin to raise ${setting}`
  const setTo = (value: number) =>
    isMultiplierSigned ? `deploy a new version with ${signed} set to ${value}` : `ask an admin to set ${setting} to ${value}`
  if (gasNeeded === undefined)
    return isFeed
      ? sentence(raise)
      : `Check the contract for an unbounded loop. Otherwise raise “Gas limit” of Contract write, or ${raise}.`
  const feedMultiplier = isFeed && !isGroup ? feedMultiplierFor(gasNeeded) : undefined
  if (feedMultiplier !== undefined) return `${sentence(setTo(feedMultiplier))} The next run then writes the feed.`
  const wanted = gasNeeded * GAS_HEADROOM
  const multiplier = setTo(Math.ceil((wanted * deliveryMultiplier) / deliveryGas))
  const gasLimit = Math.ceil(wanted / deliveryMultiplier / 1_000) * 1_000
  if (isFeed || gasLimit > MAX_BRICK_GAS) return sentence(multiplier)
  return `Set “Gas limit” of Contract write to ${count(gasLimit)} and deploy the new version, or ${multiplier}.`
}
