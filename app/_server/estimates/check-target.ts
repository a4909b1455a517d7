import type { Hex } from 'viem'
import type { DeploymentTarget, TargetCheck } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { type Chain, explainRevert, intrinsicGas, isContractSenderError, OTHER_SENDER, simulateDelivery } from '@/engine/server'
import { placeholderCall } from './placeholder-call'

/** A selector that no real contract has. A call with it shows how a contract treats unknown functions. */
const UNKNOWN_SELECTOR = '0x7c3a91e5'

/** The call that a deployment would make to a contract. */
export interface TargetCall extends Pick<DeploymentTarget, 'address' | 'forwarder' | 'interface'> {
  /** The brick’s gas limit, without the chain’s multiplier. */
  gas: number
  /** The multiplier of the signed terms. The first generation has none, and uses the chain’s setting. */
  deliveryMultiplier?: number | undefined
  /** The calldata of a dry run, if there was one. */
  payload: Hex | undefined
  /** False while no owner is named: `forwarder` is then not the address that the deployment will get. */
  isForwarderKnown: boolean
}

/** Checks that a target has code, has the function, and accepts the call from the forwarder. A node’s failure gives `unknown`. */
export async function checkTarget(chain: Chain, call: TargetCall): Promise<TargetCheck> {
  try {
    return await runChecks(chain, call, call.forwarder).catch((error: unknown) => {
      if (!isContractSenderError(error)) throw error
      return checkFromOtherSender(chain, call)
    })
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    // The fault’s message may name the node’s host, which not every caller may see.
    return { state: 'unknown', message: `The contract could not be checked, because ${chain.settings.name} did not respond.` }
  }
}

/** Returns the gas that the target contract uses for the call, with that of its calldata, or null if the node cannot measure it. */
export async function measureCallGas(chain: Chain, call: TargetCall): Promise<number | null> {
  const { payload } = payloadOf(call)
  const result = await chain.simulate({ to: call.address, data: payload }, call.forwarder).catch(() => null)
  return result?.ok ? Math.max(0, Number(result.gas) - intrinsicGas('0x')) : null
}

/** Returns the dry run’s calldata if it calls the target’s function, and otherwise calldata with placeholder arguments. */
function payloadOf({ interface: signature, forwarder, payload }: TargetCall): { payload: Hex; hasPlaceholders: boolean } {
  const placeholder = placeholderCall(signature, forwarder)
  return payload?.toLowerCase().startsWith(placeholder.payload.slice(0, 10)) ? { payload, hasPlaceholders: false } : placeholder
}

/** Checks what does not depend on the sender, for a node that rejects an existing forwarder as the sender of a simulation. */
async function checkFromOtherSender(chain: Chain, call: TargetCall): Promise<TargetCheck> {
  const check = await runChecks(chain, call, OTHER_SENDER)
  if (check.state === 'failed' && check.code !== 'delivery_reverted') return check
  return {
    state: 'unknown',
    message: `The contract has ${call.interface}. The call could not be checked, because the RPC node of ${chain.settings.name} cannot simulate a call from the forwarder.`,
  }
}

async function runChecks(chain: Chain, call: TargetCall, from: Hex): Promise<TargetCheck> {
  const { address: receiver, forwarder, interface: signature } = call
  const { name: chainName, gas } = chain.settings
  const deliveryMultiplier = call.deliveryMultiplier ?? gas.deliveryMultiplier ?? 1
  const { payload, hasPlaceholders } = payloadOf(call)
  const selector = payload.slice(2, 10).toLowerCase()
  const delivery = { forwarder: from, receiver, payload, deliveryGas: call.gas * deliveryMultiplier }
  const [code, result] = await Promise.all([chain.code(receiver), simulateDelivery(chain, delivery)])

  // Compilers drop a selector’s leading zero bytes. A proxy has no selectors in its code, so it is told apart by its behaviour.
  if (code !== '0x' && !code.includes(selector.replace(/^(00)+/, ''))) {
    const control = await chain.tryCall({ from, to: receiver, data: `${UNKNOWN_SELECTOR}${payload.slice(10)}` })
    const isSame = result.ok ? control.ok : !control.ok && control.revert.data === result.revert.data && result.revert.kind !== 'out_of_gas'
    if (isSame)
      return {
        state: 'failed',
        code: 'function_missing',
        message: `The contract at ${receiver} on ${chainName} does not seem to have the function ${signature}. ${result.ok ? 'Its fallback function would receive the call.' : 'The call would revert.'}`,
        remedy:
          'Check the address, the function’s name and its parameter types. Ignore this warning if the contract is a proxy that has the function.',
      }
  }
  const argumentsNote = hasPlaceholders ? ' with placeholder arguments' : ''
  if (result.ok) return { state: 'ok', message: `A simulated call of ${signature}${argumentsNote} succeeds.` }

  const { revert } = result
  const dryRunHint = hasPlaceholders && revert.kind !== 'no_code' ? ' Start a dry run to check it with real arguments.' : ''
  // Decoding placeholder arguments can fail in this way, even though real ones would work.
  if (hasPlaceholders && revert.kind === 'empty')
    return { state: 'unknown', message: `The contract has ${signature}, but rejects placeholder arguments.${dryRunHint}` }
  const context = { ...delivery, chainName, deliveryMultiplier, isFeed: false, isMultiplierSigned: call.deliveryMultiplier !== undefined }
  const explained = explainRevert(revert, { ...context, forwarder: call.isForwarderKnown ? forwarder : 'of this deployment' })
  const message = revert.kind === 'no_code' ? explained.message : `Simulated${argumentsNote}: ${explained.message}`
  return { state: 'failed', code: explained.code, message, remedy: `${explained.remedy}${dryRunHint}` }
}
