import type { Chain } from '../../interfaces'
import { GLAMSTERDAM_MS, mayReserveForFork } from '../../protocol/settle/glamsterdam/chains'

/**
 * Reads a chain’s block gas limit and its time of Glamsterdam. Returns null if no gas is reserved for the fork there.
 * @throws {Fault} if the nodes of a chain without a known time do not respond.
 */
export async function readForkRules(chain: Chain): Promise<Awaited<ReturnType<Chain['gasRules']>> | null> {
  const knownMs = GLAMSTERDAM_MS.get(chain.settings.id)
  if (!mayReserveForFork(chain.settings)) return null
  if (knownMs === undefined) return (await chain.isRevive()) ? null : chain.gasRules()
  const rules = await chain.gasRules().catch(() => null)
  return { blockGasLimit: rules?.blockGasLimit ?? null, glamsterdamMs: rules?.glamsterdamMs ?? knownMs }
}
