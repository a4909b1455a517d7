import type { BundleStep } from '../../workflow/bundle/bundle'

/** Returns the ids of a plan’s writes and effects. */
export const outputsOf = (steps: readonly BundleStep[]): string[] =>
  steps.flatMap(({ id, kind }) => (kind === 'settle' || kind === 'effect' ? [id] : []))
