import * as z from 'zod'
import { chainId, hex32, timeMs } from './ids'
import { nextPage, pageQuery } from './pages'

const slot = z.int().min(-1).max(1_000_000).meta({
  description:
    'The slot of the undelivered report, -1 for the run’s trigger, 600000 and above for a row of a pay list, or 900000 and above for a message or upload that was given up.',
})
const total = z.int32().min(0)

/** Accepted work that was not carried out. */
const openItemSchema = z.object({
  runId: hex32,
  runNumber: z.int(),
  slot,
  kind: z
    .enum(['trigger', 'call', 'feed'])
    .meta({ description: 'A message or event that was not handled, a message that was not sent, or an undelivered call or feed write.' }),
  target: z.object({ chain: chainId, receiver: z.string() }).nullable(),
  validUntilMs: timeMs.nullable().meta({ description: 'Until this time, anyone can still deliver the signed report.' }),
  canRetry: z
    .boolean()
    .meta({ description: 'Whether the owner may have the call signed again, once its report has expired, or retry the event.' }),
  readsAgain: z.literal(true).optional().meta({
    description:
      'The report came from a source. Its retry reads that source again like the action `run`, and need not wait for `retryAfterMs`.',
  }),
  retryAfterMs: timeMs.optional().meta({ description: 'A call can be signed again once a block after this time is final.' }),
  needsDeclaration: z.boolean().optional().meta({
    description:
      'Another call has used this run’s id, or equals this call after a recovery or a restore, so the action `retry` needs `unpaid: true`.',
  }),
  call: z.string().optional().meta({ description: 'The pallet and the name of a call on a Substrate chain.' }),
  paydayMs: timeMs.optional().meta({ description: 'The scheduled time of a missed payday. The action `retry` must repeat it.' }),
  shortfall: z
    .object({
      amount: z.string().meta({
        description:
          'What is missing, with its unit, such as “0.2 ETH”. Unless it is exact, it starts with “at least” or “up to”, or is “an unknown amount”. It includes the owner’s other deployments only for the owner and admins.',
      }),
      state: z.enum(['short', 'funded', 'paying']).optional().meta({
        description:
          '`short` and `funded` compare the Safe’s current balance with all that its owner’s deployments still have to pay from it. `paying`: a later run’s payment is not final yet. Absent if that is not known.',
      }),
      balance: z
        .string()
        .optional()
        .meta({ description: 'What the Safe holds now, with its unit, if it is not known whether that is enough.' }),
      safe: z.string(),
      chain: chainId,
      isPolled: z.boolean().meta({ description: 'Whether the next run reads the list again, and pays the item.' }),
      mayRepeatWork: z.boolean().meta({ description: 'Whether an extra run could make another call or send a message a second time.' }),
    })
    .optional()
    .meta({ description: 'Set if the item waits for funds in a Safe.' }),
  holdsCalls: z.literal(true).optional().meta({ description: 'The deployment makes no call until its owner resumes with this item.' }),
  reason: z.string(),
  remedy: z.string(),
  openedMs: timeMs,
})
export type OpenItem = z.output<typeof openItemSchema>

/** `GET deployments/{id}/open-items`. */
export const openItemListQuery = z.object({ limit: z.coerce.number().int().min(1).max(200).default(50), before: pageQuery.before })
export const openItemListSchema = z.object({
  items: z.array(openItemSchema),
  cursor: nextPage,
  total: total.meta({ description: 'The number of open items on all pages.' }),
  openedUntilMs: timeMs.meta({ description: 'When the newest of them opened; 0 if there is none.' }),
})
export type OpenItemList = z.output<typeof openItemListSchema>

/** `GET deployments/{id}/open-items/retry`. */
export const retryPreviewQuery = z.object({ runId: hex32, slot: z.coerce.number().int().min(0).max(1_000_000) })
export const retryPreviewSchema = z.object({
  readsAgain: z.boolean().meta({ description: 'Whether the retry reads its source again. It then signs no stored values.' }),
  calls: z.array(
    z.object({
      id: z
        .string()
        .nullable()
        .meta({ description: 'The payment’s id, or its hash if only that is known. Null if it has none, or is withheld.' }),
      to: z.string().meta({ description: 'The recipient of a payment, or else the contract.' }),
      payment: z
        .object({ amount: z.string(), asset: z.string() })
        .optional()
        .meta({ description: 'What a Safe sends, in whole units. The zero address stands for the chain’s coin.' }),
      call: z.string().optional().meta({ description: 'The decoded call, unless it is a plain payment.' }),
      summary: z.string(),
    }),
  ),
})
export type RetryPreview = z.output<typeof retryPreviewSchema>

/** `POST deployments/{id}/open-items/dismiss`: one item, or all that a list has counted. */
export const dismissRequestSchema = z.union([
  z.strictObject({ runId: hex32, slot, resume: z.literal(true).optional() }),
  z.strictObject({ openedUntilMs: timeMs, total }),
])
export const dismissedSchema = z.object({ dismissed: z.int().meta({ description: 'How many of the items were still open.' }) })

export const MAX_UNKNOWN_CALLS = 1_000
const unknownCallSchema = z.object({
  chain: chainId,
  runId: hex32,
  slot,
  hash: z.string().meta({ description: 'The transaction. It is empty on a Substrate chain.' }),
  timeMs,
  delivered: z.boolean().meta({ description: 'False if the call has reverted.' }),
  summary: z.string(),
})

/** `POST deployments/{id}/held-calls`. */
export const heldCallsSchema = z.object({
  item: openItemSchema
    .pick({ runId: true, runNumber: true, slot: true })
    .nullable()
    .meta({ description: 'Null if no item holds the calls.' }),
  unknown: z
    .array(unknownCallSchema)
    .meta({ description: `The newest ${MAX_UNKNOWN_CALLS} calls that the installation has no record of.` }),
  total,
  next: z.array(z.string()).meta({ description: 'Sentences that describe the next calls, or say why there are none.' }),
})
export type HeldCalls = z.output<typeof heldCallsSchema>
