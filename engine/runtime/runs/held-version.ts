import type { Hex } from 'viem'
import type { Bundle } from '../../workflow/bundle/bundle'
import { describeIgnoredValues, mayLackValues } from '../../workflow/bundle/ignored-values'
import { graphSchema } from '../../workflow/graph/graph'
import { INPUT_VALUES } from '../../workflow/graph/input-values'
import type { RuntimeDeps } from '../deps'

/** Why a run of a held deployment ends or waits. */
export const HELD_RUN = {
  code: 'bricks_held',
  reason: 'The deployment is held, because a brick has changed since its owner signed it.',
  remedy: 'Choose Upgrade bricks on the deployment’s page, and sign the new version.',
}

/** Holds a version’s bundle if it lacks a value that was entered, which only its stored graph shows. */
export async function withIgnoredValues(
  { store, catalogue }: Pick<RuntimeDeps, 'store' | 'catalogue'>,
  { id, version }: { id: Hex; version: number },
  bundle: Bundle,
): Promise<Bundle> {
  const drawing = mayLackValues(bundle, catalogue) ? await store.drawingText(id, version) : undefined
  if (!drawing?.includes(INPUT_VALUES)) return bundle
  const { content, migration = { signed: content, changes: [], holds: [] } } = bundle
  const ignored = describeIgnoredValues(graphSchema.parse(JSON.parse(drawing)), content, catalogue)
  return ignored.length === 0 ? bundle : { ...bundle, migration: { ...migration, holds: [...migration.holds, ...ignored] } }
}
