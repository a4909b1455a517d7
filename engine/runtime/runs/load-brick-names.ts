import type { Hex } from 'viem'
import { type GivenNames, givenNamesInDrawing } from '../../protocol/evaluate/brick-titles'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'

const cacheOf = createLruCachePerDeps<Promise<GivenNames>>(5_000)

/** Returns the names that the bricks of a deployment’s version had when it was deployed. */
export const loadBrickNames = ({ store, catalogue }: Pick<RuntimeDeps, 'store' | 'catalogue'>, id: Hex, version: number) =>
  cacheOf(store).once(`${id} ${version}`, async () => givenNamesInDrawing(await store.drawingText(id, version), catalogue))
