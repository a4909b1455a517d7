import solc from 'solc'
import { type Hex, type PublicClient, parseAbi } from 'viem'

/** The id of an order whose payment always reverts. */
export const REVERTING_ORDER = 999_999

/** Its upkeep is due until it has been paid once. It checks for no repeats, so it records every call, in the order of the chain. */
const PAYROLL = `pragma solidity ^0.8.20;
contract Payroll {
  struct Payment { uint192 id; uint64 time; }
  Payment[] private made;
  bool private isLocked;
  function payments() external view returns (Payment[] memory) { return made; }
  function checkUpkeep(bytes calldata) external view returns (bool, bytes memory) { return (made.length == 0, ""); }
  function performUpkeep(bytes calldata) external { pay(0); }
  function pay(uint256 id) public {
    require(!isLocked, "locked");
    require(id != ${REVERTING_ORDER}, "unknown order");
    made.push(Payment(uint192(id), uint64(block.timestamp)));
  }
  function setLocked(bool value) external { isLocked = value; }
  function callWhileLocked(address to, bytes calldata data) external {
    bool wasLocked = isLocked;
    isLocked = true;
    (bool ok,) = to.call(data);
    require(ok);
    isLocked = wasLocked;
  }
}`

export const payrollAbi = parseAbi([
  'function payments() view returns ((uint192 id, uint64 time)[])',
  'function setLocked(bool)',
  'function callWhileLocked(address, bytes)',
])

/** Returns the runtime code of a contract that records payments. */
export const compilePayroll = (): Hex => compileContract('Payroll', PAYROLL)

/** Returns the runtime code of a contract in a Solidity source. */
export function compileContract(name: string, content: string): Hex {
  const settings = { evmVersion: 'cancun', outputSelection: { '*': { '*': ['evm.deployedBytecode.object'] } } }
  const output = JSON.parse(solc.compile(JSON.stringify({ language: 'Solidity', sources: { a: { content } }, settings })))
  return `0x${output.contracts.a[name].evm.deployedBytecode.object}`
}

/** Reads a payroll’s payments, oldest first, each with the time of its block. */
export async function readPayments(reader: Pick<PublicClient, 'readContract'>, address: Hex): Promise<{ id: number; atMs: number }[]> {
  const payments = await reader.readContract({ address, abi: payrollAbi, functionName: 'payments' })
  return payments.map(({ id, time }) => ({ id: Number(id), atMs: Number(time) * 1_000 }))
}
