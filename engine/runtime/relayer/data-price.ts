import { hexToBigInt } from 'viem'
import { Fault } from '../../../bricks/kit'
import { dataPriceCall } from '../../settle/data-fee'
import type { Chain } from '../../world'

/** What a chain takes for a kilobyte of a transaction beside its gas, in wei, at most; 0 on most chains, null where it does not answer. */
export async function dataPriceOf(chain: Pick<Chain, 'call' | 'settings'>): Promise<bigint | null> {
  if (chain.settings.local) return 0n
  try {
    const answer = await chain.call(dataPriceCall)
    return answer === null ? 0n : hexToBigInt(answer)
  } catch (error) {
    return Fault.from(error).code === 'call_reverted' ? 0n : null
  }
}
