import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'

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
  const titled = steps.map(({ id, brick, version }) => ({ id, title: findBrick(catalogue, brick, version)?.title ?? brick }))
  const counts = new Map<string, number>()
  for (const { title } of titled) counts.set(title, (counts.get(title) ?? 0) + 1)
  return new Map(titled.map(({ id, title }) => [id, counts.get(title) === 1 ? title : `${title} (${id})`]))
}

/** Replaces the ids that begin the sentences of a reason with the names from `nameBricks`. */
export const withBrickNames = (reason: string, names: ReadonlyMap<string, string>): string =>
  reason.replace(BRICK_ID, (text, id = '') => (names.has(id) ? `${names.get(id)}: ` : text))
