import * as z from 'zod'
import { FORM_LIMITS } from '@/bricks/kit/types/form-field'
import { jobRoundsSchema } from '@/engine/core'

const text = z.string().max(FORM_LIMITS.length)

/** `POST deployments/{id}/rounds`. */
export const roundsRequestSchema = z.strictObject({
  values: z
    .array(z.strictObject({ name: text, type: text, value: text }))
    .max(FORM_LIMITS.fields)
    .optional()
    .meta({ description: 'The Form’s values, as a `run` action would have them.' }),
})
export const roundsReviewSchema = z.object({ jobs: z.array(jobRoundsSchema) })
export type RoundsReview = z.output<typeof roundsReviewSchema>
