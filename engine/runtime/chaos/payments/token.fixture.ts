import { type Hex, parseAbiItem } from 'viem'
import type { ModelChain } from '../model/chain.fixture'
import { compileContract } from '../payroll.fixture'
import type { Values } from './ledger.fixture'

/** It replaces the test Safe’s token, which emits no events, and has the same functions for minting and refusing. */
const TOKEN = `pragma solidity ^0.8.20;
contract Token {
  event Transfer(address indexed from, address indexed to, uint256 amount);
  uint8 public constant decimals = 6;
  uint8 private reply;
  mapping(address => uint256) public balanceOf;
  function setReply(uint8 value) external { reply = value; }
  function mint(address to, uint256 amount) external { balanceOf[to] += amount; }
  function transfer(address to, uint256 amount) external returns (bool) {
    if (reply != 0) return false;
    balanceOf[msg.sender] -= amount;
    balanceOf[to] += amount;
    emit Transfer(msg.sender, to, amount);
    return true;
  }
}`
const event = parseAbiItem('event Transfer(address indexed from, address indexed to, uint256 amount)')

export const compileToken = (): Hex => compileContract('Token', TOKEN)

/** A transfer as the token itself has logged it. */
export interface LoggedTransfer extends Values {
  block: bigint
  transaction: Hex
}

/** Returns a function that reads all of a token’s transfers. It searches once for each head. */
export function createTransferReader({ reader }: ModelChain, token: Hex): () => Promise<LoggedTransfer[]> {
  let known: { head: Hex; transfers: Promise<LoggedTransfer[]> } | undefined

  async function search(toBlock: bigint): Promise<LoggedTransfer[]> {
    const logs = await reader.getLogs({ address: token, event, fromBlock: 0n, toBlock, strict: true })
    return logs.map(({ args, blockNumber, transactionHash }) => ({
      to: `0x${args.to.slice(2).toLowerCase()}`,
      baseUnits: args.amount,
      block: blockNumber,
      transaction: transactionHash,
    }))
  }

  return async () => {
    const { hash, number } = await reader.getBlock()
    if (known?.head !== hash) known = { head: hash, transfers: search(number) }
    return known.transfers
  }
}
