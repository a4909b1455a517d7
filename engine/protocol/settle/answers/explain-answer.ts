import { decodeErrorResult, type Hex } from 'viem'
import { formatCount } from '../../../../bricks/kit'
import { requestsAbi } from '../../../contracts/abi.gen'
import { GAS_HEADROOM } from '../gas'
import { decodeRevert, OUT_OF_GAS_REASON, type Revert } from '../revert'

/** What the explanation of a failed answer needs to know about it. */
export interface AnswerContext {
  receiver: string
  forwarder: string
  deliveryGas: number
  /** Whether the answer was mined, so that the anchor keeps it for `redeliver`. */
  sent: boolean
}

type Explanation = { code: string; message: string; remedy: string; revert?: Revert }

/** How Chainlink’s Operator rejects an answer to a request that it has with other values, as after a reorg. */
export const OPERATOR_MISMATCH = 'Params do not match request ID'
const OPERATOR_CLOSED = ['Must have a valid requestId', OPERATOR_MISMATCH]

/** Explains why a router, the randomness contract or an Operator rejected an answer. Undefined for a failure that any call may have. */
export function explainAnswerRevert(revert: Revert, { receiver, forwarder, deliveryGas, sent }: AnswerContext): Explanation | undefined {
  if (revert.kind === 'out_of_gas' && revert.gasNeeded !== undefined) {
    const extraGas = Math.ceil((revert.gasNeeded * GAS_HEADROOM - deliveryGas) / 1_000) * 1_000
    return {
      code: 'callback_out_of_gas',
      message: `The consumer’s callback ran out of gas: the answer gets ${formatCount(deliveryGas)} and needs about ${formatCount(revert.gasNeeded)}.`,
      remedy: `For later requests, raise the consumer’s callback gas limit, or “Extra gas” of Answer, by ${formatCount(extraGas)}.${sent ? ' This answer gets more gas when it is sent again.' : ''}`,
    }
  }
  const error = readError(revert.data)
  if (error?.errorName === 'CallbackFailed') return explainCallbackRevert(decodeRevert(error.args[0]))
  if (error?.errorName === 'CallbackOutOfGas' || revert.kind === 'out_of_gas')
    return explainCallbackRevert({ ...revert, kind: 'out_of_gas' })
  if (error?.errorName === 'OnlyWriter')
    return {
      code: 'router_moved',
      message: `The router ${receiver} accepts answers from another deployment.`,
      remedy: `Its controller can move it to this deployment’s forwarder ${forwarder} with proposeMove.`,
    }
  // A reorg that moves a request for random words gives it another round, and so another signature.
  const isClosed = error?.errorName === 'NotPending' || revert.reason === 'WrongSignature()' || OPERATOR_CLOSED.includes(revert.reason)
  if (!isClosed) return undefined
  return {
    code: 'request_closed',
    message: `The request is no longer open at ${receiver}: it was answered or cancelled, or a reorg removed or changed it.`,
    remedy: 'Check the request’s state on the deployment’s page. If it is pending again and no other run starts, choose Send again.',
  }
}

/** Explains a consumer’s callback that fails with `revert`. */
export function explainCallbackRevert(revert: Revert): Explanation {
  if (revert.kind === 'out_of_gas')
    return {
      code: 'callback_out_of_gas',
      message: 'The consumer’s callback uses up all the gas that it is given. The request remains open.',
      remedy: 'Check the callback for an unbounded loop, and fix the consumer’s state.',
      revert: { ...revert, reason: OUT_OF_GAS_REASON },
    }
  const why = revert.kind === 'empty' ? ' without a reason' : `: ${revert.kind === 'error' ? `“${revert.reason}”` : revert.reason}`
  return {
    code: 'callback_failed',
    message: `The consumer’s callback reverted${why}. The request remains open.`,
    remedy: 'Fix the consumer’s state. Some consumers accept an answer only to their newest request.',
    revert,
  }
}

function readError(data: Hex) {
  try {
    return decodeErrorResult({ abi: requestsAbi, data })
  } catch {
    return undefined
  }
}
