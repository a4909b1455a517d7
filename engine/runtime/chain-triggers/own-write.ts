import { getAbiItem, type Hex, toEventSelector } from 'viem'
import type { Sighting } from '../../../bricks/kit'
import { sightingSchema } from '../../../bricks/kit'
import type { ChainReader } from '../../chain-watch/reader'
import { oracleAnchorAbi } from '../../contracts/abi.gen'
import { lower } from '../relayer/relay'
import { loadVersion } from '../runs/load'
import { isFinalAtOnce } from '../tx-monitor/watch-pace'
import { versionStart } from '../use-cases/version-start'
import type { FollowWorld } from './world'

/** Both name the deployment and the run as their next topics. */
const DELIVERIES = (['Settled', 'Redelivered'] as const).map((name) => toEventSelector(getAbiItem({ abi: oracleAnchorAbi, name })))

/** So many runs are followed back. */
const MAX_CAUSES = 16

interface Woken {
  deployment: Hex
  version: number
  sighting: Sighting
}

/** The deployment’s own run that brought a sighting about: by its write, or by waking others that wrote. Null when there is none. */
export async function findOwnWrite(world: FollowWorld, readerOn: (chain: string) => ChainReader, first: Woken): Promise<Hex | null> {
  const line = [first]
  for (const woken of line) {
    for (const [, deployment, id] of await deliveriesBehind(world, readerOn, woken)) {
      if (id && deployment === first.deployment) return id
      const run = id && line.length < MAX_CAUSES ? await world.store.run(id) : null
      const { data: sighting } = sightingSchema.safeParse(run?.input)
      if (run && sighting) line.push({ deployment: run.deploymentId, version: run.version, sighting })
    }
  }
  return null
}

/** A threshold has none: whatever crossed its line, something has to take the value back before it wakes again. */
async function deliveriesBehind(world: FollowWorld, readerOn: (chain: string) => ChainReader, woken: Woken): Promise<Hex[][]> {
  const { deployment, version, sighting } = woken
  const watch = (await versionStart(world, deployment, version)).trigger?.watch
  const settings = watch && world.chains.get(watch.chain)?.settings
  const targets = Object.values((await loadVersion(world, deployment, version)).terms.targets).flat()
  if (!watch || !settings || watch.kind === 'state' || targets.length === 0) return []
  // Only where a write makes a block can writes make the blocks that wake them.
  if (watch.kind === 'block' && (watch.everyBlocks > targets.length || !(settings.local || isFinalAtOnce(settings)))) return []
  const reader = readerOn(watch.chain)
  const anchor = lower(settings.anchor)
  const all = await reader.logs({ address: [anchor], topics: [DELIVERIES] }, { blockHash: sighting.block.hash })
  if (sighting.kind !== 'event') return all.map(({ topics }) => topics)
  const beside = all.filter(({ transactionHash }) => transactionHash === sighting.log.transaction)
  const receipt = beside.length > 0 ? await reader.receipt(sighting.log.transaction) : null
  // Anybody may carry a report. Who does so amid deeds of their own must not hide those behind it.
  return receipt && receipt.to !== anchor ? [] : beside.map(({ topics }) => topics)
}
