import { type Address, encodeFunctionData, type Hex, parseAbi } from 'viem'

const abi = parseAbi(['function proposeMove(address writer, address controller)', 'function move()', 'function setFrozen(bool value)'])

/** A transaction that proposes or completes a move, which transfers a feed to a new writer and controller, or that freezes a group. */
export interface MoveCall {
  name: 'proposeMove' | 'move' | 'setFrozen'
  /** The chain’s number, in decimal. */
  chainId: string
  to: Address
  data: Hex
  /** The same transaction as a command of Foundry’s `cast`. */
  cast: string
}

/** Where a feed is. `chain` is a CAIP-2 id, and `rpcUrl` is null unless the chain has a public one. */
interface MovedFeed {
  address: Address
  chain: string
  rpcUrl: string | null
}

/** The transaction by which a feed’s controller announces its next writer and controller. */
export const proposeMoveCall = (feed: MovedFeed, writer: Address, controller: Address): MoveCall => ({
  name: 'proposeMove',
  data: encodeFunctionData({ abi, functionName: 'proposeMove', args: [writer, controller] }),
  ...addressTo(feed, `'proposeMove(address,address)' ${writer} ${controller}`),
})

/** The transaction that completes a proposed move. */
export const moveCall = (feed: MovedFeed): MoveCall => ({
  name: 'move',
  data: encodeFunctionData({ abi, functionName: 'move' }),
  ...addressTo(feed, `'move()'`),
})

/** The transaction by which a group’s controller freezes or unfreezes it. */
export const setFrozenCall = (group: MovedFeed, isFrozen: boolean): MoveCall => ({
  name: 'setFrozen',
  data: encodeFunctionData({ abi, functionName: 'setFrozen', args: [isFrozen] }),
  ...addressTo(group, `'setFrozen(bool)' ${isFrozen}`),
})

function addressTo({ address, chain, rpcUrl }: MovedFeed, call: string) {
  const chainId = chain.replace('eip155:', '')
  const rpc = rpcUrl === null ? '"$RPC_URL"' : `'${rpcUrl.replaceAll("'", '%27')}'`
  return { chainId, to: address, cast: `cast send ${address} ${call} --chain ${chainId} --rpc-url ${rpc} --interactive` }
}
