import * as z from 'zod'
import { operations } from '../operations'
import { defineRoute } from '../route'

const reply = z.object({ endpoint: z.object({ url: z.string(), model: z.string(), hasKey: z.boolean() }).nullable() })

/** The language model that helps with sentences. */
export const modelRoutes = {
  getModel: defineRoute({
    ...operations.getModel,
    tag: 'Installation',
    summary: 'Says which language model is asked about sentences that the rules do not understand; never its key.',
    reply,
  }),
  saveModel: defineRoute({
    ...operations.saveModel,
    tag: 'Installation',
    summary: 'Asks an OpenAI-compatible endpoint one question, and keeps it if it answers.',
    body: z.strictObject({
      url: z
        .url({ protocol: /^https?$/, error: 'Use a full address such as https://api.openai.com/v1.' })
        .max(500)
        .regex(/^[^?#@{]*$/, 'Leave out everything from a “?” on, and user names: the key has a field of its own.'),
      model: z.string().trim().min(1, 'Name the model.').max(200),
      key: z
        .string()
        .trim()
        .regex(/^[!-~]{0,2000}$/, 'A key has no spaces or special letters.')
        .optional()
        .meta({ description: 'Absent: the key stays, if the address has the same origin as before. Empty: none.' }),
    }),
    reply,
    problems: ['model_failed'],
  }),
  deleteModel: defineRoute({ ...operations.deleteModel, tag: 'Installation', summary: 'Forgets the model and its key.', reply }),
} as const
