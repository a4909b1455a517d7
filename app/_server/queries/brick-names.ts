import { type GivenNames, givenNamesInDrawing } from '@/engine/core'
import { createLruCache } from '@/engine/server'
import { catalogue } from '../catalogue'
import type { Database } from '../database'

const cache = createLruCache<Promise<GivenNames>>(5_000)

/** Returns the names that the bricks of a deployment’s version had when it was deployed. A version never changes, so they are cached. */
export const findBrickNames = (db: Database, deploymentId: string, n: number): Promise<GivenNames> =>
  cache.once(`${deploymentId} ${n}`, async () => {
    const drawing = await db.drawing.findUnique({ where: { deploymentId_n: { deploymentId, n } } })
    return givenNamesInDrawing(drawing?.text, catalogue)
  })
