import * as z from 'zod'
import { inOneLine } from '../../../bricks/kit/in-one-line'

const unpaidOutputs = z
  .record(z.string(), z.json())
  .optional()
  .meta({ description: 'The output that reports unpaid work, if it has a value.' })

/**
 * What became of a write, once final blocks show that it cannot change. The installation reads it from the chain, and no committee signs
 * it. `nothing_due` fires neither output: the write was not needed, because other runs have done its work.
 */
export const writeResultSchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('delivered'),
    transaction: z
      .string()
      .regex(/^(0x[0-9a-f]{64})?$/)
      .meta({ description: 'The hash for the write’s first target. It is empty if no RPC node could find it.' }),
    outputs: z.record(z.string(), z.json()).meta({ description: 'The values of the brick’s further result outputs.' }),
  }),
  z.object({ kind: z.literal('failed'), reason: z.string(), outputs: unpaidOutputs }),
  z.object({ kind: z.literal('nothing_due'), reason: z.string(), outputs: unpaidOutputs }),
])

export type WriteResult = z.output<typeof writeResultSchema>

/** Keeps the sentences among a write’s outputs to one line, because they name ids and go into messages. Lists of ids stay exact. */
export const withOneLineOutputs = <Value>(outputs: Readonly<Record<string, Value>>): Record<string, Value | string> =>
  Object.fromEntries(Object.entries(outputs).map(([port, value]) => [port, typeof value === 'string' ? inOneLine(value) : value]))

/** Keeps a result’s reason and the sentences among its outputs to one line. */
export const withOneLineTexts = (result: WriteResult): WriteResult => ({
  ...result,
  ...('reason' in result && { reason: inOneLine(result.reason) }),
  ...(result.outputs && { outputs: withOneLineOutputs(result.outputs) }),
})

/** A write’s stored result. `atMs` is when it was decided, from which the age of the steps after it counts. */
export interface DecidedWrite {
  node: string
  result: WriteResult
  atMs: number
}

/** What evidence, the verifier and the run’s page say about results and the steps after them. */
export const UNSIGNED_NOTICE =
  'The committee did not sign this part. The installation read each write’s result from final blocks, and ran the steps after it.'

/** Says in one sentence what became of a write. */
export function describeWriteResult(result: WriteResult): string {
  if (result.kind === 'delivered') return `Delivered in a final block${result.transaction && `, by transaction ${result.transaction}`}.`
  return `${result.kind === 'failed' ? 'It can no longer be delivered.' : 'Nothing was due.'} ${result.reason}`
}
