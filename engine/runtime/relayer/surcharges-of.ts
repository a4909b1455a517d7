import { Fault } from '../../../bricks/kit'
import type { Chain } from '../../interfaces'
import { NO_SURCHARGES, readSurcharges, type Surcharges } from '../../protocol/settle/surcharges'

/** Returns what a chain charges besides gas, which is nothing on most chains. Returns null if the chain does not respond. */
export async function surchargesOf(chain: Pick<Chain, 'call' | 'settings'>): Promise<Surcharges | null> {
  if (chain.settings.local) return NO_SURCHARGES
  const nullIfReverted = (error: unknown) => {
    if (Fault.from(error).code === 'call_reverted') return null
    throw error
  }
  return readSurcharges((call) => chain.call(call).catch(nullIfReverted)).catch(() => null)
}
