import type { ChainCost, DeploymentWarning } from '@/app/_schemas'
import { type Metering, surchargesOf } from '@/engine/server'
import { readMetering } from '../chains/read-metering'
import { installation } from '../installation'
import type { CostInputs } from './costs'

/** How long a quote waits for the measurement of a chain that responds. A slow node needs several seconds for it. */
const MEASUREMENT_TIMEOUT_MS = 10_000

/** Reads how each of these chains counts gas, and what it charges besides. */
export async function readChainPrices(ids: readonly string[]): Promise<Required<Pick<CostInputs, 'surcharges' | 'meterings'>>> {
  const chains = [...installation().chains].filter(([id]) => ids.includes(id))
  const surcharges = new Map(await Promise.all(chains.map(async ([id, chain]) => [id, await surchargesOf(chain)] as const)))
  const meterings = chains.map(async ([id, chain]) => {
    const timeoutMs = surcharges.get(id) ? MEASUREMENT_TIMEOUT_MS : 0
    return [id, await readMetering(chain, { timeoutMs })] as const
  })
  return { surcharges, meterings: new Map(await Promise.all(meterings)) }
}

/** Warns about each chain whose costs are stated although its gas schedule could not be measured. */
export const assumedCostWarnings = (costs: readonly ChainCost[], meterings: ReadonlyMap<string, Metering>): DeploymentWarning[] =>
  costs
    .filter(({ chain, weiPerWrite }) => weiPerWrite !== null && !meterings.get(chain)?.schedule)
    .map(({ chain, name }) => ({
      code: 'costs_assumed',
      chain,
      message: `The costs on ${name} may be wrong, because its RPC node has not answered the gas estimates that measure its prices.`,
      remedy: 'Try again in a minute. If this warning stays, ask an admin for another RPC node, or check the fees of the first runs.',
    }))
