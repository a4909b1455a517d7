import { type Brick, Fault } from '../../bricks/kit'
import { type Catalogue, newestBrick } from './catalogue'

/** Returns the id in `id` or `id@version`. */
export const brickIdOf = (ref: string): string => ref.replace(/@.*/s, '')

/** Returns every version of a brick, newest first. */
export const versionsOf = (brick: Brick): Brick[] => [brick, ...(brick.earlier ?? [])].toSorted((a, b) => b.version - a.version)

/**
 * Finds a brick by `id@version`, or its newest version by a bare id. Callers may rely on a bare id: a new version keeps the settings,
 * defaults and ports of the last release, which e2e/released/promises.test.ts checks.
 * @throws {Fault} with the caller’s `code`, because the CLI and the API have released different codes for this.
 *
 * @example
 * findBrickByRef(catalogue, 'round@1', 'brick_unknown').version // => 1
 */
export function findBrickByRef(catalogue: Catalogue, ref: string, code: 'brick_unknown' | 'unknown_brick'): Brick {
  const id = brickIdOf(ref)
  const newest = newestBrick(catalogue, id)
  if (!newest) throw new Fault(code, `There is no brick “${id}”.`, { remedy: '`phat brick list` and `GET bricks` list all bricks.' })
  const brick = ref === id ? newest : catalogue.get(ref)
  if (brick) return brick
  const known = versionsOf(newest).map(({ version }) => `${id}@${version}`)
  throw new Fault(code, `${newest.title} has no version “${ref.slice(id.length + 1)}”.`, { remedy: `Use ${known.join(' or ')}.` })
}
