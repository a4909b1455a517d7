import * as z from 'zod'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { UNSIGNED_NOTICE, writeResultSchema } from '../attest/write-result'
import type { RunEvent } from './events'
import { foldWriteResults } from './fold-write-results'
import { effectStatusSchema } from './statuses'

/** The part of evidence that no committee signs: the results of the run’s writes, and the effects that followed each. */
export const unsignedPartSchema = z.strictObject({
  notice: z.string(),
  writes: z.array(
    z.strictObject({
      node: z.string(),
      /** Null while the write has no result. */
      result: writeResultSchema.nullable(),
      effects: z.array(z.strictObject({ node: z.string(), status: effectStatusSchema })),
    }),
  ),
})

type UnsignedPart = z.output<typeof unsignedPartSchema>

/** Builds that part for the `writes` that a run awaits, from its events and effect rows. */
export function unsignedPartOf(
  writes: readonly string[],
  steps: readonly BundleStep[],
  run: { events: readonly RunEvent[]; effects: readonly { step: string; status: z.output<typeof effectStatusSchema> }[] },
): UnsignedPart {
  const results = foldWriteResults(run.events)
  return {
    notice: UNSIGNED_NOTICE,
    writes: writes.map((node) => ({
      node,
      result: results.find((one) => one.node === node)?.result ?? null,
      effects: run.effects.flatMap(({ step, status }) =>
        steps.some(({ id, after }) => id === step && after === node) ? { node: step, status } : [],
      ),
    })),
  }
}
