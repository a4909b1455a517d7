import { encodeFunctionData, hexToBigInt, parseAbi } from 'viem'
import { Fault } from '../../bricks/kit'
import type { Chain } from '../world'

/** Stands on every chain of the OP stack, such as Base, and says what a transaction pays for its bytes on the chain below. */
const ORACLE = '0x420000000000000000000000000000000000000f'
const abi = parseAbi(['function getL1FeeUpperBound(uint256 unsignedTxSize) view returns (uint256)'])
const KILOBYTE = 1_000n

/** What a chain takes for a kilobyte of a transaction beside its gas, in wei, at most; 0 on most chains, null where it does not answer. */
export async function dataPriceOf(chain: Pick<Chain, 'call' | 'settings'>): Promise<bigint | null> {
  if (chain.settings.local) return 0n
  try {
    const answer = await chain.call({ to: ORACLE, data: encodeFunctionData({ abi, args: [KILOBYTE] }) })
    return answer === null ? 0n : hexToBigInt(answer)
  } catch (error) {
    return Fault.from(error).code === 'call_reverted' ? 0n : null
  }
}

/** What so many bytes cost at a price a kilobyte. */
export const dataWei = (priceWei: bigint, bytes: number): bigint => (priceWei * BigInt(Math.ceil(bytes))) / KILOBYTE
