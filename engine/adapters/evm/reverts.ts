import { decodeErrorResult, type Hex, parseAbi } from 'viem'
import { Fault } from '../../../bricks/kit/fault'
import { forwarderAbi, oracleAnchorAbi, phatFeedAbi } from '../../contracts/abi.gen'
import type { RpcErrorResponse } from './rpc'

const knownErrors = [
  ...parseAbi(['error Error(string reason)', 'error Panic(uint256 code)']),
  ...[...oracleAnchorAbi, ...forwarderAbi, ...phatFeedAbi].filter(({ type }) => type === 'error'),
]

/** Whether a JSON-RPC error means that the call failed in the EVM, as opposed to the node rejecting the request. */
export function isRevert({ code, message, data }: RpcErrorResponse): boolean {
  return code === 3 || data !== null || /revert|out of ?gas|gas required exceeds|invalid opcode|stack underflow/i.test(message)
}

/** Describes a revert for users: the contract’s reason string, or the name and arguments of its custom error. */
export function describeRevert(data: Hex | null, message: string): string {
  if (data === null || data === '0x') return /out of ?gas|gas required exceeds/i.test(message) ? 'out of gas' : 'reverted without a reason'
  try {
    const { errorName, args = [] } = decodeErrorResult({ abi: knownErrors, data })
    return errorName === 'Error' ? String(args[0]) : `${errorName}(${args.join(', ')})`
  } catch {
    return `reverted with ${data.slice(0, 10)}`
  }
}

/** Builds the `call_reverted` Fault for a call to the contract at `to`. */
export function revertFault(to: string, refusal: RpcErrorResponse, cause: unknown): Fault {
  return new Fault('call_reverted', `A call to ${to} reverts: ${describeRevert(refusal.data, refusal.message)}.`, {
    remedy: 'Check the contract’s address and the arguments of the call.',
    cause,
  })
}
