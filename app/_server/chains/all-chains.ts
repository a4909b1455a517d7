import type { RouteResult, routes } from '@/app/_schemas'
import { listChains } from './chains'
import { localSubstrateState } from './local-substrate'
import { listSubstrateChains } from './substrate-status'

/** Lists the chains of both families, with the state of the local Substrate chain. */
export async function listAllChains(): Promise<RouteResult<typeof routes.listChains>> {
  const [{ chains }, substrateChains, localSubstrate] = await Promise.all([listChains(), listSubstrateChains(), localSubstrateState()])
  return { chains, substrateChains, localSubstrate }
}
