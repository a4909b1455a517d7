import type { Brick } from '../../../bricks/kit'
import { isCustom } from '../graph/custom/definitions'

/** The bricks a compiler knows, by `id@version`. */
export type Catalogue = ReadonlyMap<string, Brick>

/** Indexes bricks for lookup by id and version. */
export const catalogueOf = (bricks: readonly Brick[]): Catalogue => new Map(bricks.map((brick) => [`${brick.id}@${brick.version}`, brick]))

/**
 * Finds the brick that runs a stored version, which is today’s for every earlier version. Settings of an earlier version must be migrated
 * before the brick gets them. Returns undefined for an unknown brick, or for a version of a later release.
 */
export function findBrick(catalogue: Catalogue, id: string, version: number): Brick | undefined {
  const exact = catalogue.get(`${id}@${version}`)
  if (exact || isCustom({ brick: id })) return exact
  const newest = newestBrick(catalogue, id)
  return newest && newest.version > version ? newest : undefined
}

/** Finds a brick by its id alone. For a custom brick, that is its newest version. */
export function newestBrick(catalogue: Catalogue, id: string): Brick | undefined {
  let newest: Brick | undefined
  for (const brick of catalogue.values()) if (brick.id === id && brick.version > (newest?.version ?? 0)) newest = brick
  return newest
}
