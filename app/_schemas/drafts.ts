import * as z from 'zod'
import { confirmedSourceSchema, draftSchema, MAX_GRAPH_BYTES } from '@/engine/core'

/** `POST drafts`: a sentence or a job, with all answers so far. */
export const draftRequestSchema = z.object({
  text: z.string().max(MAX_GRAPH_BYTES, 'A job must not be larger than 1 MB.').regex(/\S/, 'Give a sentence, or the text of a job.'),
  fileName: z.string().max(255).optional().meta({ description: 'If set, the text is read as a job, never as a sentence.' }),
  answers: z
    .record(z.string().max(500), z.string().max(4000))
    .default({})
    .meta({ description: 'Maps the id of a question or chip to the value of a choice, or to a free-text answer.' }),
  recipe: z.boolean().optional().meta({
    description: 'Builds a feed of a market price as the editor’s guide does, unless the text says when to run or write.',
  }),
  responses: z
    .record(z.string().max(2000), z.strictObject({ status: z.int().min(100).max(599).default(200), body: z.string() }))
    .optional()
    .meta({
      description:
        'Maps the `url` of a source to the response that you received from it. The draft then proposes how to read and guard that source.',
    }),
  confirmed: z
    .record(z.string().max(2000), confirmedSourceSchema)
    .optional()
    .meta({ description: 'Maps the `url` of a source to what a person confirmed about it, which replaces its response and its path.' }),
})

/** A draft as the API gives it. */
export const draftResponseSchema = draftSchema.extend({
  modelProblem: z
    .string()
    .optional()
    .meta({ description: 'Why the language model could not help. The draft was then made by the rules alone.' }),
})
export type DraftResponse = z.output<typeof draftResponseSchema>
