import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import { groupBy } from '../agree/group-by'

/** A reason names a brick by its id at the start of a sentence. Quoted text is matched too, so that it is skipped. */
export const BRICK_ID = /“[^”]*”|(?<=^|\. )([^\s:]+): /g

/** Replaces the ids of the failed bricks in a run’s reason with their titles. */
export const withBrickTitles = (
  reason: string,
  steps: readonly Pick<BundleStep, 'id' | 'brick' | 'version'>[],
  catalogue: Catalogue,
): string =>
  reason.replace(BRICK_ID, (text, id?: string) => {
    const step = steps.find((one) => one.id === id)
    return step ? `${findBrick(catalogue, step.brick, step.version)?.title ?? id} failed: ` : text
  })

/**
 * Returns what pages call each step, by its id. That is its brick’s title, followed by the id if several steps share that title.
 * @example nameBricks(steps, catalogue).get('select') // 'JSON select'
 */
export function nameBricks(steps: readonly Pick<BundleStep, 'id' | 'brick' | 'version'>[], catalogue: Catalogue): Map<string, string> {
  const byTitle = groupBy(steps, ({ brick, version }) => findBrick(catalogue, brick, version)?.title ?? brick)
  return new Map([...byTitle].flatMap(([title, alike]) => alike.map(({ id }) => [id, alike.length > 1 ? `${title} (${id})` : title])))
}

/** Replaces the ids that begin the sentences of a reason with the names from `nameBricks`. */
export const withBrickNames = (reason: string, names: ReadonlyMap<string, string>): string =>
  reason.replace(BRICK_ID, (text, id = '') => (names.has(id) ? `${names.get(id)}: ` : text))
