import { hex32 } from '@/app/_schemas'
import { loadBundle, signedActSchema } from '@/engine/core'
import { createLruCache, requestContractOf } from '@/engine/server'
import { bundleFacts, type ChainTrigger } from '../bundles/bundles'
import { catalogue } from '../catalogue'
import type { Database } from '../database'

/** One version of a deployment. */
export interface VersionKey {
  deploymentId: string
  n: number
  bundleCid: string
}

const requestTriggers = createLruCache<Promise<ChainTrigger>>(2_000)

/**
 * Returns a version’s chain trigger. For a trigger that listens for requests, it fills in the address of the watched contract, which the
 * bundle lacks.
 */
export async function findChainTrigger(db: Database, { deploymentId, n, bundleCid }: VersionKey): Promise<ChainTrigger | undefined> {
  const trigger = (await bundleFacts(db, [bundleCid])).get(bundleCid)?.chainTrigger
  const watch = trigger?.watch
  if (!trigger || watch?.kind !== 'event' || !watch.requests) return trigger
  return requestTriggers.once(`${deploymentId}:${n}:${bundleCid}`, async () => {
    const { signedAct, bundle } = await db.deploymentVersion.findUniqueOrThrow({
      where: { deploymentId_n: { deploymentId, n } },
      include: { bundle: true },
    })
    const { act } = signedActSchema.parse(signedAct)
    const { content } = loadBundle(bundle.text, catalogue, bundleCid)
    const address = 'terms' in act ? requestContractOf(content, act.terms, hex32.parse(deploymentId)) : undefined
    return { ...trigger, watch: { ...watch, address: address ?? watch.address } }
  })
}
