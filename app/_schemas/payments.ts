import * as z from 'zod'
import { statementFilterSchema, statementGapSchema, statementStateSchema } from '@/engine/core'
import { chainId, timeMs } from './ids'
import { nextPage, pageQuery } from './pages'

const day = z.iso.date('Use a day, such as 2027-01-31.')

const statementFields = {
  month: z
    .string()
    .regex(/^\d{4}-(0[1-9]|1[0-2])$/, 'Use a month, such as 2027-01.')
    .optional()
    .meta({ description: 'A month in UTC, such as 2027-01.' }),
  from: day.optional().meta({ description: 'The first day, in UTC.' }),
  to: day.optional().meta({ description: 'The last day, in UTC. It is included.' }),
  state: statementFilterSchema.optional().meta({ description: 'A payment that is marked as done is neither paid nor unpaid.' }),
}

function checkPeriod({ value: { month, from, to }, issues }: z.core.ParsePayload<z.output<z.ZodObject<typeof statementFields>>>): void {
  if (month !== undefined && (from ?? to) !== undefined)
    issues.push({ code: 'custom', input: month, path: ['month'], message: 'Give either a month, or the first and last day.' })
  if (from !== undefined && to !== undefined && to < from)
    issues.push({ code: 'custom', input: to, path: ['to'], message: 'The last day is before the first.' })
}

/** `GET deployments/{id}/payments/csv`. An unknown parameter is refused, because a misspelt period would select all payments. */
export const statementQuery = z.strictObject(statementFields).check(checkPeriod)
export type StatementQuery = z.output<typeof statementQuery>

/** `GET deployments/{id}/payments`. */
export const paymentListQuery = z
  .strictObject({ ...statementFields, limit: z.coerce.number().int().min(1).max(5_000).default(50), before: pageQuery.before })
  .check(checkPeriod)

const amountFields = {
  amount: z.string().nullable().meta({ description: 'Exact, in whole tokens or coins. Null if the token’s decimals are unknown.' }),
  baseUnits: z.string(),
  token: z.string().nullable().meta({ description: 'The token’s address, or null for the chain’s coin.' }),
  unit: z.string().meta({ description: 'The asset’s name for people, such as “USDC”.' }),
}

const listedPaymentSchema = z.object({
  dateMs: timeMs.meta({ description: 'The time of its block, or while it is unpaid, the time at which it was first recorded.' }),
  chain: chainId,
  safe: z.string(),
  jobName: z.string().nullable(),
  id: z.string().nullable().meta({ description: 'Null if it has no id, or if only `idHash` is known.' }),
  idHash: z.string().nullable().meta({ description: 'The hash under which the chain stores the id.' }),
  round: z.string().nullable(),
  state: statementStateSchema,
  cause: z.string().nullable().meta({ description: 'The code of what has last kept an unpaid payment from being paid.' }),
  note: z.string().meta({ description: 'Why it is unpaid, or what is not known about it. It may be empty.' }),
  transfers: z
    .array(z.object({ recipient: z.string(), ...amountFields }))
    .nullable()
    .meta({ description: 'Null if they are unknown, and empty if its calls send nothing.' }),
  transaction: z.string().nullable(),
})
export type ListedPayment = z.output<typeof listedPaymentSchema>

export const paymentListSchema = z.object({
  payments: z.array(listedPaymentSchema),
  cursor: nextPage,
  totals: z
    .array(z.object({ chain: chainId, ...amountFields }))
    .meta({ description: 'What was paid of each asset in the period, whichever page and `state` are asked for.' }),
  counts: z
    .object({ paid: z.int(), markedDone: z.int(), unpaid: z.int() })
    .meta({ description: 'The number of payments in the period, whichever page and `state` are asked for.' }),
  gaps: z.array(statementGapSchema).meta({ description: 'Why payments or amounts may be missing. Empty if the statement is complete.' }),
  withheld: z.literal(true).optional().meta({ description: 'The deployment uses a secret, so the caller sees only what is on the chain.' }),
})
export type PaymentList = z.output<typeof paymentListSchema>
