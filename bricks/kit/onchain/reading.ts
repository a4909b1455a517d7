import { encodeAbiParameters, type Hex, hexToBigInt, size, slice } from 'viem'
import { Fault } from '../fault'
import { type BlockContext, callOptional } from '../feeds/optional-call'
import type { Exact } from '../numbers/decimal'

/** What a contract gives as a price, in its own quote currency. */
export interface ContractReading {
  amount: Exact
  /** For an average: the price that it is heading for. It lets the pool follow other sources, and never moves the result alone. */
  latest?: Exact
  /** Set if a pool cannot be trusted by itself. `fall` is its price if it still shows a lasting fall. */
  weakness?: { fault: Fault; fall?: Exact | undefined } | undefined
  /** Set if `amount` is a limit instead of the contract’s own value. */
  limited?: Fault | undefined
  warning?: string | undefined
}

/** Calls a view function whose arguments each fill one word. Returns its result’s words, or undefined if the contract lacks the function. */
export async function callWords(context: BlockContext, to: string, signature: string, ...args: (bigint | string)[]) {
  const encoded = encodeAbiParameters(
    args.map(() => ({ type: 'uint256' })),
    args.map((argument) => BigInt(argument)),
  )
  const result = await callOptional(context, to, signature, encoded)
  return result && size(result) >= 32 ? wordsOf(result) : undefined
}

const wordsOf = (result: Hex): bigint[] =>
  Array.from({ length: Math.floor(size(result) / 32) }, (_, at) => hexToBigInt(slice(result, 32 * at, 32 * (at + 1))))

/** Returns the first word of a view function’s result. @throws {Fault} `contract_unreadable`, and the faults of the node. */
export async function callNumber(context: BlockContext, to: string, signature: string, ...args: (bigint | string)[]): Promise<bigint> {
  const [word] = (await callWords(context, to, signature, ...args)) ?? []
  if (word === undefined) throw unreadableFault(signature, to)
  return word
}

export const unreadableFault = (signature: string, to: string): Fault =>
  new Fault('contract_unreadable', `${signature} of ${to} reverted or returned nothing.`, {
    remedy: 'Check the chain and the address, and whether the contract is paused. Replace the source if its contract has changed.',
  })
