import { brickLoaders } from '../../../bricks/on-demand'
import type { Bundle } from '../../workflow/bundle/bundle'
import { migrateBundle } from '../../workflow/bundle/migrate-bundle'
import { type Catalogue, catalogueOf } from '../../workflow/compile/catalogue'

/** Loads only the bricks with these ids, because loading all bricks costs time and memory. Unknown ids are ignored. */
export async function loadCatalogue(ids: readonly string[]): Promise<Catalogue> {
  const loaders = [...new Set(ids)].flatMap((id) => (Object.hasOwn(brickLoaders, id) ? (brickLoaders[id] ?? []) : []))
  return catalogueOf((await Promise.all(loaders.map((load) => load()))).map((brick) => brick.default))
}

/** Loads all bricks. */
export const loadWholeCatalogue = (): Promise<Catalogue> => loadCatalogue(Object.keys(brickLoaders))

/** Loads the bricks that a bundle uses. */
export const loadBricksOf = ({ content }: Bundle): Promise<Catalogue> => loadCatalogue(content.plan.steps.map(({ brick }) => brick))

/** Gives a signed bundle today’s bricks, and loads only those. */
export const withTodaysBricks = async (bundle: Bundle): Promise<Bundle> => migrateBundle(bundle, await loadBricksOf(bundle))
