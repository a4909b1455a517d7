import * as z from 'zod'
import { chainParams, emittedSchema } from './chain-activity'
import { evmAddress, hex32, hexBytes } from './ids'

const REQUESTERS = ['functions', 'any-api', 'vrf'] as const

/** `POST chains/{chain}/sample-requests`. */
export const sampleRequestSchema = z
  .strictObject({
    kind: z.enum(['upkeep', ...REQUESTERS]),
    router: evmAddress.optional().meta({
      description: 'The contract that receives the request. Required for `functions`. The default for `vrf` is the chain’s `Randomness`.',
    }),
    argument: z
      .string()
      .max(100)
      .optional()
      .meta({ description: 'For `functions` and `any-api`: the symbol whose price is requested. The default is ETH.' }),
  })
  .refine(({ kind, router }) => kind !== 'functions' || router !== undefined, {
    path: ['router'],
    message: 'Enter the router of the deployment that should answer.',
  })
  .refine(({ kind, router }) => kind !== 'upkeep' || router === undefined, { path: ['router'], message: 'An upkeep has no router.' })
  .refine(({ kind, argument }) => kind === 'functions' || kind === 'any-api' || argument === undefined, {
    path: ['argument'],
    message: 'Only the Functions and Any API samples take an argument.',
  })
export type SampleRequest = z.output<typeof sampleRequestSchema>
export const sentSampleRequestSchema = emittedSchema.extend({ requestId: hex32.nullable().meta({ description: 'Null for the upkeep.' }) })

/** `PUT chains/{chain}/sample-consumers/{kind}`. */
export const sampleConsumerParams = chainParams.extend({ kind: z.enum(REQUESTERS) })
export const sampleConsumerChangeSchema = z.strictObject({
  isFailing: z.boolean().meta({ description: 'While true, the sample’s callback reverts.' }),
})

const price = z.string().nullable().meta({ description: 'The last result as a decimal, or null if it was not a price.' })
const requester = z.object({ address: evmAddress, isFailing: z.boolean(), requestCount: z.int(), answerCount: z.int() })

/** `GET chains/{chain}/sample-consumers`. */
export const sampleConsumersSchema = z.object({
  upkeep: z.object({ address: evmAddress, isDue: z.boolean(), dueCount: z.int(), performCount: z.int() }),
  functions: requester.extend({ price, response: hexBytes.nullable(), error: z.string().nullable() }),
  anyApi: requester.extend({ operator: evmAddress, price }),
  vrf: requester.extend({ words: z.array(z.string()) }),
  cre: z.object({ address: evmAddress, reportCount: z.int(), price, report: hexBytes.nullable() }),
  payout: z.object({ address: evmAddress, payoutCount: z.int() }),
  routers: z
    .array(z.object({ address: evmAddress, deployment: z.object({ id: hex32, name: z.string() }) }))
    .meta({ description: 'The routers of the newest open deployments that answer Functions requests on this chain.' }),
})
export type SampleConsumers = z.output<typeof sampleConsumersSchema>
