import { type Brick, Fault } from '../../../bricks/kit'
import { type Catalogue, newestBrick } from './catalogue'

/** Returns the id in `id` or `id@version`. */
export const brickIdOf = (ref: string): string => ref.replace(/@.*/s, '')

/** Returns the version numbers that a brick accepts, newest first. */
export const acceptedVersions = ({ version }: Pick<Brick, 'version'>): number[] => Array.from({ length: version }, (_, at) => version - at)

/**
 * Finds today’s brick by `id` or `id@version`, with the version for which the caller’s settings are written.
 * @throws {Fault} with the caller’s `code`, because the CLI and the API document different codes for this.
 *
 * @example
 * findBrickByRef(catalogue, 'round@1', 'brick_unknown') // => { brick: round, version: 1 }
 */
export function findBrickByRef(
  catalogue: Catalogue,
  ref: string,
  code: 'brick_unknown' | 'unknown_brick',
): { brick: Brick; version: number } {
  const id = brickIdOf(ref)
  const brick = newestBrick(catalogue, id)
  if (!brick) throw new Fault(code, `There is no brick “${id}”.`, { remedy: '`phat brick list` and `GET bricks` list all bricks.' })
  const version = ref === id ? brick.version : acceptedVersions(brick).find((each) => ref === `${id}@${each}`)
  if (version !== undefined) return { brick, version }
  throw new Fault(code, `${brick.title} has no version “${ref.slice(id.length + 1)}”.`, { remedy: `Use ${id}@${brick.version}.` })
}
