import * as z from 'zod'
import { CHECKLIST_ITEMS, consumerSchema } from '@/engine/core'
import { hex32, timeMs } from './ids'

const itemId = z.enum(CHECKLIST_ITEMS)

export const checklistRiskSchema = z.object({
  key: z.string().meta({ description: 'Identifies the risk within its item.' }),
  severity: z.int().meta({ description: 'Rises as this risk gets worse.' }),
})

const itemSchema = z.object({
  id: itemId,
  title: z.string(),
  state: z.enum(['done', 'open', 'waived']),
  summary: z.string(),
  findings: z.array(
    checklistRiskSchema.extend({
      message: z.string(),
      remedy: z.string(),
      chain: z.string().optional(),
      address: z.string().optional().meta({ description: 'An account to fund.' }),
    }),
  ),
  needsAdmin: z.boolean().meta({ description: 'Whether only an admin can waive it.' }),
  waiver: z
    .object({ reason: z.string(), by: z.string().nullable(), atMs: timeMs })
    .nullable()
    .meta({ description: 'If the item is open, this waiver has lapsed because the facts got worse.' }),
})
export type ChecklistItem = z.output<typeof itemSchema>

/** `GET deployments/{id}/checklist`. */
export const checklistSchema = z.object({
  items: z.array(itemSchema).meta({ description: 'Empty if the deployment is closed, or writes only to the installation’s own chains.' }),
  consumer: consumerSchema
    .nullable()
    .optional()
    .meta({ description: 'Present with feeds on EVM chains. While it is null, there is no item `consumer`.' }),
  consumerNotes: z.array(z.string()).optional().meta({ description: 'What a hold, a pause, a freeze or a move does to the consumer.' }),
})

/** `PUT deployments/{id}/consumer`, and its reply. Null removes the answer. */
export const consumerAnswerSchema = z.object({ consumer: consumerSchema.nullable() })

export const waiverParams = z.object({ id: hex32, item: itemId })
export const waiverRequestSchema = z.object({
  reason: z
    .string()
    .trim()
    .min(1)
    .max(200)
    .regex(/^[^\0]*$/, 'It must not contain a null character.'),
  findings: z.array(checklistRiskSchema).max(200).meta({ description: 'The item’s findings as you read them.' }),
})
export const waiverReplySchema = z.object({ ok: z.literal(true) })
