import type { Chain, GasOffer } from '../../world'

/** How a chain stands at a moment: what a transaction offers there, and what the relayer has to pay with. */
export interface GasPrice extends GasOffer {
  balanceWei: bigint
}

/** One look serves all that is sent within a moment. */
const freshFor = ({ settings: { local, blockTimeMs } }: Chain): number => (local ? 200 : Math.min(Math.max(blockTimeMs / 2, 200), 3_000))

const looks = new WeakMap<Chain, { atMs: number; market: Promise<GasPrice> }>()

/** Looks at a chain before something is sent there. */
export function getGasPrice(chain: Chain): Promise<GasPrice> {
  const atMs = performance.now()
  const known = looks.get(chain)
  if (known && atMs - known.atMs < freshFor(chain)) return known.market
  const market = read(chain)
  looks.set(chain, { atMs, market })
  market.catch(() => looks.delete(chain))
  return market
}

/** The next look asks anew: the relayer may have been sent funds. */
export const invalidateGasPrice = (chain: Chain): boolean => looks.delete(chain)

async function read(chain: Chain): Promise<GasPrice> {
  const [offer, balanceWei] = await Promise.all([chain.offer(), chain.balanceWei(chain.relayer)])
  return { ...offer, balanceWei }
}
