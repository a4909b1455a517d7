import * as z from 'zod'
import { hexSchema } from '../../../bricks/kit/chains/hex'

const hex32 = hexSchema(32)

/** A last settled value as a worker read it; null where the feed has none. */
export const settledReadSchema = z.strictObject({ amount: z.string(), updatedAtMs: z.int() }).nullable()

/** What one worker saw, as it signs it. */
export const observationBodySchema = z.strictObject({
  run: hex32,
  worker: hexSchema(20),
  /**
   * The digest of the bundle that the worker ran, so that the observation cannot be judged by another bundle. Older observations lack it.
   */
  bundle: hex32.optional(),
  /** Hash of the trigger’s input. */
  inputHash: hex32,
  /** Hash of the state snapshot it used. */
  stateHash: hex32,
  /** The worker’s clock when its head began, Unix ms. */
  observedAtMs: z.int(),
  /** Agree brick → the values at its input ports. A missing brick is an abstention, and one without ports states that its value is idle. */
  values: z.record(z.string(), z.record(z.string(), z.json())),
  /** `<settle node>/<target index>` → the last settled value it read. */
  settled: z.record(z.string(), settledReadSchema),
  /** Hash of its recorded exchanges. */
  exchangesHash: hex32,
})

/** An observation with the worker’s 65-byte signature over its hash. */
export const observationSchema = z.strictObject({ body: observationBodySchema, signature: hexSchema(65) })

/** One recorded request with its reply or error. A replay answers from these. */
export const exchangeSchema = z.strictObject({
  request: z.strictObject({ method: z.string(), url: z.string(), headers: z.record(z.string(), z.string()), body: z.string().optional() }),
  reply: z
    .strictObject({
      status: z.int(),
      headers: z.record(z.string(), z.string()),
      body: z.string(),
      bytes: z.base64().exactOptional(),
      receivedAtMs: z.int(),
    })
    .optional(),
  fault: z.strictObject({ code: z.string(), message: z.string(), remedy: z.string(), retry: z.boolean() }).optional(),
})

export type ObservationBody = z.output<typeof observationBodySchema>
export type Observation = z.output<typeof observationSchema>
export type Exchange = z.output<typeof exchangeSchema>
export type SettledRead = z.output<typeof settledReadSchema>
