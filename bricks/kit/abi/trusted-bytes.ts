import { type AbiFunction, toFunctionSignature } from 'viem'

/** Well-known functions that act on their bytes without verifying them, so the bytes can hold a price, an amount or a recipient. */
const TRUSTING_FUNCTIONS = [
  // A feed group, a request router, and consumers, which trust their caller.
  'write(bytes,uint64)',
  'answer(bytes32,bytes,bytes)',
  'onReport(bytes,bytes)',
  'handleOracleFulfillment(bytes32,bytes,bytes)',
  // Batches and routers.
  'multicall(bytes[])',
  'multicall(uint256,bytes[])',
  'multicall(bytes32,bytes[])',
  'batch(bytes[],bool)',
  'multiSend(bytes)',
  'execute(bytes,bytes[])',
  'execute(bytes,bytes[],uint256)',
  // Smart accounts, proxies, Safe modules and Zodiac Roles.
  'execute(address,bytes)',
  'execute(bytes32,bytes)',
  'execute(address,uint256,bytes)',
  'executeBatch(address[],bytes[])',
  'executeBatch(address[],uint256[],bytes[])',
  'execTransactionFromModule(address,uint256,bytes,uint8)',
  'execTransactionFromModuleReturnData(address,uint256,bytes,uint8)',
  'execTransactionWithRole(address,uint256,bytes,uint8,bytes32,bool)',
  'execTransactionWithRoleReturnData(address,uint256,bytes,uint8,bytes32,bool)',
]

/** Whether a function is known to execute or trust its bytes. That holds at any target, because a bundle names none. */
export const trustsItsBytes = (abi: AbiFunction): boolean => TRUSTING_FUNCTIONS.includes(toFunctionSignature(abi))
