import { Fault } from '../../../bricks/kit/fault'
import { decodeRevert, OUT_OF_GAS } from '../../protocol/settle/revert'
import type { RpcErrorResponse } from './rpc/rpc'

const EVM_FAILURE =
  /revert|invalid ?(fe)?opcode|invalid ?jump|stack ?underflow|ContractTrapped|InvalidInstruction|"(?:StackOverflow|OutOfTransientStorage)"/i

/** Whether a JSON-RPC error means that the call failed in the EVM, as opposed to the node rejecting the request. */
export function isRevert({ code, message, data }: RpcErrorResponse): boolean {
  return code === 3 || data !== null || EVM_FAILURE.test(message) || OUT_OF_GAS.test(message)
}

/** Builds the `call_reverted` Fault for a call to the contract at `to`. */
export function revertFault(to: string, refusal: RpcErrorResponse, cause: unknown): Fault {
  const { reason } = decodeRevert(refusal.data, refusal.message)
  return new Fault('call_reverted', `A call to ${to} reverts: ${reason}.`, {
    remedy: 'Check the contract’s address and the arguments of the call.',
    facts: { revertReason: reason },
    cause,
  })
}
