import { type AbiFunction, toFunctionSelector } from 'viem'

/** Functions that move or release assets without using an allowance, or that hide other calls. */
const UNMETERED = [
  'transferFrom(address,address,uint256)',
  'increaseAllowance(address,uint256)',
  'increaseApproval(address,uint256)',
  'permit(address,address,uint256,uint256,uint8,bytes32,bytes32)',
  'permit(address,address,uint256,uint256,bytes)',
  'permit(address,address,uint256,uint256,bool,uint8,bytes32,bytes32)',
  // ERC-721 and ERC-1155.
  'setApprovalForAll(address,bool)',
  'safeTransferFrom(address,address,uint256)',
  'safeTransferFrom(address,address,uint256,bytes)',
  'safeTransferFrom(address,address,uint256,uint256,bytes)',
  'safeBatchTransferFrom(address,address,uint256[],uint256[],bytes)',
  // ERC-223, ERC-677, ERC-777 and ERC-1363.
  'transfer(address,uint256,bytes)',
  'transferAndCall(address,uint256)',
  'transferAndCall(address,uint256,bytes)',
  'transferFromAndCall(address,address,uint256)',
  'transferFromAndCall(address,address,uint256,bytes)',
  'approveAndCall(address,uint256)',
  'approveAndCall(address,uint256,bytes)',
  'send(address,uint256,bytes)',
  'authorizeOperator(address)',
  'operatorSend(address,address,uint256,bytes,bytes)',
  // ERC-6909.
  'transfer(address,uint256,uint256)',
  'transferFrom(address,address,uint256,uint256)',
  'approve(address,uint256,uint256)',
  'setOperator(address,bool)',
  // stETH and DAI.
  'transferShares(address,uint256)',
  'transferSharesFrom(address,address,uint256)',
  'push(address,uint256)',
  'pull(address,uint256)',
  'move(address,address,uint256)',
  // Permit2.
  'approve(address,address,uint160,uint48)',
  'transferFrom(address,address,uint160,address)',
  // Batches, and Uniswap’s Universal Router.
  'execute(bytes,bytes[])',
  'execute(bytes,bytes[],uint256)',
  'multicall(bytes[])',
  'multicall(uint256,bytes[])',
  'multicall(bytes32,bytes[])',
  'batch(bytes[],bool)',
  'multiSend(bytes)',
]

let selectors: Set<string> | undefined

/** Whether a function bypasses the allowance. It is matched by selector, because that is all a contract sees. */
export function isUnmetered(abi: AbiFunction): boolean {
  selectors ??= new Set(UNMETERED.map((signature) => toFunctionSelector(signature)))
  return selectors.has(toFunctionSelector(abi))
}
