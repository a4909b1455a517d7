import * as z from 'zod'
import { CONSUMER_KINDS, CONSUMERS } from './table'

/** The owner’s answer to what reads a deployment’s feeds. It is not signed, and affects only checks and advice. */
export const consumerSchema = z
  .strictObject({
    kind: z.enum(CONSUMER_KINDS, `The consumer must be one of ${CONSUMER_KINDS.join(', ')}.`),
    maxAgeMs: z
      .int('The age limit must be a positive duration.')
      .positive()
      .optional()
      .meta({ description: 'The age from which it rejects a value. Not for consumers that check no age.' }),
    decimals: z
      .int('The decimals must be a whole number from 0 to 255.')
      .min(0)
      .max(255)
      .optional()
      .meta({ description: 'For `own`: the decimals that it assumes.' }),
    readsHistory: z.boolean().optional().meta({ description: 'For `own`: whether it reads more than the last 16 rounds.' }),
  })
  .superRefine(({ kind, maxAgeMs, decimals, readsHistory }, context) => {
    const { name, ageLimit } = CONSUMERS[kind]
    const addIssue = (field: string, message: string) => context.addIssue({ code: 'custom', path: [field], message })
    if (maxAgeMs && !ageLimit) addIssue('maxAgeMs', `${name} never checks a value’s age, so leave out the age limit.`)
    if (kind !== 'own' && (decimals !== undefined || readsHistory))
      addIssue('kind', 'Decimals and history can be set only for your own contract.')
  })
export type Consumer = z.output<typeof consumerSchema>
