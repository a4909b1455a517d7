import { hexToNumber, size } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { Chain, ChainId, Clock } from '../../interfaces'
import { GAS_PER_FEED } from '../../protocol/attest/group-call'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { encodeStorageProbe, gasPerFeedFor } from '../../protocol/settle/feed-probe'
import type { RuntimeDeps } from '../deps'

const MEASUREMENT_TTL_MS = 600_000
/** Only a chain’s first measurement is awaited, and only this long, so that a slow chain does not delay a run’s other chains. */
const FIRST_WAIT_MS = 2_000
/** This is below a transaction’s cap, because gas beyond the cap would pay for storage without being measured (EIP-8037). */
const PROBE_GAS = 2_000_000n

interface Measurement {
  gasPerFeed: number
  expiresMs: number
  first?: Promise<void>
}

const measurements = new WeakMap<Chain, Measurement>()

/** The gas that a deployment’s group reserves for each feed on a chain. */
export interface GroupGas {
  chain: ChainId
  gasPerFeed: number
}

/** Decides the reserve of each of a deployment’s groups: what the chain’s storage prices require. */
export async function planGroupGas(
  deps: Pick<RuntimeDeps, 'clock' | 'chains'>,
  terms: Pick<DeploymentTerms, 'chains'>,
): Promise<GroupGas[]> {
  const chains = Object.entries(terms.chains ?? {}).flatMap(([id, { group }]) => (group ? (deps.chains.get(id) ?? []) : []))
  const plan = async (chain: Chain) => ({
    chain: chain.settings.id,
    gasPerFeed: await readGasPerFeed(chain, deps.clock),
  })
  return Promise.all(chains.map(plan))
}

/** Reserves the max on a chain until its next measurement. Call it when a group may have run out of gas, as at a hard fork. */
export function discardGroupGas(chain: Chain): void {
  const known = measurements.get(chain)
  if (known) known.gasPerFeed = GAS_PER_FEED.max
}

async function readGasPerFeed(chain: Chain, clock: Clock): Promise<number> {
  const known = measurements.get(chain) ?? { gasPerFeed: GAS_PER_FEED.max, expiresMs: 0 }
  measurements.set(chain, known)
  if (clock.monotonicMs() >= known.expiresMs) {
    known.expiresMs = clock.monotonicMs() + MEASUREMENT_TTL_MS
    const until = measure(chain, known)
    known.first ??= clock.sleep(FIRST_WAIT_MS, { until })
  }
  await known.first
  return known.gasPerFeed
}

async function measure(chain: Chain, known: Measurement): Promise<void> {
  try {
    const result = await chain.tryCall({ from: chain.relayer, data: encodeStorageProbe(), gas: PROBE_GAS })
    known.gasPerFeed = result.ok && size(result.data) === 32 ? gasPerFeedFor(hexToNumber(result.data)) : GAS_PER_FEED.max
  } catch (error) {
    // The last amount stays in force. The run’s own requests report an outage, and the next run measures again.
    if (Fault.from(error).code !== 'chain_refused') known.expiresMs = 0
  }
}
