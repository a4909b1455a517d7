import * as z from 'zod'
import { evmAddress, type Watch, watchSchema } from '@/app/_schemas'
import type { ChainWatch } from '@/bricks/kit'
import { chainDefaultOf, resolveFinality, shortFinality } from '@/bricks/kit/chains/chain-finality'
import { contractsOf } from '@/bricks/kit/chains/event-sources'
import { type ChainPlace, chainPlaceSchema } from '@/engine/server'
import type { Database } from '../database'
import { installation } from '../installation'
import { triggerKindOf } from '../queries/run-sightings'
import { findChainTrigger } from '../queries/version-trigger'

/** A node failure shorter than this is not shown, because the next poll catches up. */
const PROBLEM_GRACE_MS = 10_000

const cursorsSchema = z.array(z.object({ place: chainPlaceSchema.nullable(), problem: watchSchema.shape.problem, waiting: z.int() }))
const callSchema = z.object({ to: evmAddress })

/** Returns what a deployment’s chain trigger watches and how far it has scanned, or undefined for other triggers. */
export async function viewWatch(
  db: Database,
  { id, version, bundleId }: { id: string; version: number; bundleId: string },
): Promise<Watch | undefined> {
  const trigger = await findChainTrigger(db, { deploymentId: id, n: version, bundleCid: bundleId })
  if (!trigger) return undefined
  const { brick, config, watch } = trigger
  const { chain, followsChain, perMinute } = watch
  const finality = shortFinality(resolveFinality(watch, followsChain && chainDefaultOf(installation().chains.get(chain)?.settings)))
  const [cursor] = cursorsSchema.parse(
    await db.$queryRaw`select c.place, c.problem, (select count(*)::int from sighting where deployment_id = d.id and input is not null) as waiting
      from chain_cursor c join deployment d on d.id = c.deployment_id where d.id = ${id} and d.status = 'running'`,
  )
  const place = cursor?.place?.digest === watch.digest ? cursor.place : null
  return {
    ...triggerKindOf(watch),
    words: brick.summaryPhrase?.(config) ?? brick.title,
    contract: contractOf(watch),
    finality,
    perMinute,
    looked: place && { block: place.block.number, timeMs: place.block.timeMs },
    waiting: cursor?.waiting ?? 0,
    threshold: place && thresholdOf(place),
    problem: cursor?.problem && Date.now() - cursor.problem.sinceMs >= PROBLEM_GRACE_MS ? cursor.problem : null,
  }
}

function contractOf(watch: ChainWatch): Watch['contract'] {
  if (watch.kind === 'event') return contractsOf(watch).length === 1 ? watch.address : null
  return watch.kind === 'state' ? (callSchema.safeParse(watch.read.params[0]).data?.to ?? null) : null
}

function thresholdOf({ side, fired }: ChainPlace): Watch['threshold'] {
  if (!side) return null
  return side === 'beyond' || fired?.isOver === false ? 'crossed' : 'armed'
}
