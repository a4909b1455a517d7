import type { Hex } from 'viem'
import type { VersionRecord } from '../../interfaces'
import type { Bundle } from '../../workflow/bundle/bundle'
import { describeIgnoredValues } from '../../workflow/bundle/ignored-values'
import { loadBundle } from '../../workflow/bundle/migrate-bundle'
import { graphSchema } from '../../workflow/graph/graph'
import { INPUT_VALUES } from '../../workflow/graph/input-values'
import type { RuntimeDeps } from '../deps'

/** Why a run of a held deployment ends or waits. */
export const HELD_RUN = {
  code: 'bricks_held',
  reason: 'The deployment is held, because a brick has changed since its owner signed it.',
  remedy: 'Choose Upgrade bricks on the deployment’s page, and sign the new version.',
}

/** Loads a version’s bundle with today’s bricks. It is also held if it lacks a value that was entered, which only its stored graph shows. */
export async function loadDeployedBundle(
  { store, catalogue }: Pick<RuntimeDeps, 'store' | 'catalogue'>,
  { id, version }: { id: Hex; version: number },
  { bundleText, bundleId }: Pick<VersionRecord, 'bundleText' | 'bundleId'>,
): Promise<Bundle> {
  const bundle = loadBundle(bundleText, catalogue, bundleId)
  const { content, migration } = bundle
  const drawing = migration && (await store.drawingText(id, version))
  if (!migration || !drawing?.includes(INPUT_VALUES)) return bundle
  const ignored = describeIgnoredValues(graphSchema.parse(JSON.parse(drawing)), content, catalogue)
  return ignored.length === 0 ? bundle : { ...bundle, migration: { ...migration, holds: [...migration.holds, ...ignored] } }
}
