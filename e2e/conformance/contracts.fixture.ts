import { readFileSync } from 'node:fs'
import path from 'node:path'
import solc from 'solc'
import { type Hex, parseAbi } from 'viem'

/** Filling the first of these orders reverts, and filling the second uses up all gas. */
export const BAD_ORDERS = { reverts: 666n, burnsGas: 667n }

/** `Desk` emits orders, and records each call that fills one. It checks for no repeats. */
const SOURCE = `pragma solidity ^0.8.20;
import "./SampleFunctionsConsumer.sol";
import "./SampleVrfConsumer.sol";
contract Desk {
  uint256 public lastOrder;
  uint256[] private fills;
  event Ordered(uint256 id);
  function order(uint256 id) external { emit Ordered(lastOrder = id); }
  function filled() external view returns (uint256[] memory) { return fills; }
  function fill(uint256 id) external {
    require(id != ${BAD_ORDERS.reverts}, "unknown order");
    if (id == ${BAD_ORDERS.burnsGas}) assembly { invalid() }
    fills.push(id);
  }
}`

export const deskAbi = parseAbi(['function order(uint256)', 'function filled() view returns (uint256[])'])

export type ContractName = 'Desk' | 'SampleFunctionsConsumer' | 'SampleVrfConsumer'

function compile() {
  const samples = path.resolve(import.meta.dirname, '../../engine/contracts/samples')
  const settings = { evmVersion: 'cancun', optimizer: { enabled: true }, outputSelection: { '*': { '*': ['evm.bytecode.object'] } } }
  const input = JSON.stringify({ language: 'Solidity', sources: { 'Desk.sol': { content: SOURCE } }, settings })
  return JSON.parse(solc.compile(input, { import: (file: string) => ({ contents: readFileSync(path.join(samples, file), 'utf8') }) }))
}

let compiled: ReturnType<typeof compile>

/** Returns the code that creates a contract. */
export function bytecodeOf(name: ContractName): Hex {
  compiled ??= compile()
  return `0x${compiled.contracts[`${name}.sol`][name].evm.bytecode.object}`
}
