import * as z from 'zod'
import { hexSchema } from '../../../bricks/kit/chains/hex'

const offenderFields = { run: hexSchema(32), worker: hexSchema(20) }

/** One thing that a worker did wrong in a run. `node` is the agree brick at which it showed. */
export const strikeSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('late'), level: z.literal(2), ...offenderFields, reason: z.string() }),
  /** The worker’s value is too far from the agreed one. `offPercent` is null if the distance cannot be computed. */
  z.strictObject({
    kind: z.literal('outside'),
    level: z.literal(3),
    ...offenderFields,
    node: z.string(),
    offPercent: z.string().nullable(),
  }),
  /** The worker’s statement does not follow from its recording. */
  z.strictObject({ kind: z.literal('disproved'), level: z.literal(3), ...offenderFields, node: z.string() }),
  /** The worker signed two conflicting statements. `about` names their subject. */
  z.strictObject({ kind: z.literal('equivocated'), level: z.literal(4), ...offenderFields, about: z.string() }),
])

export type Strike = z.output<typeof strikeSchema>
/** A level 3 offence: an outlier, or a value that a replay of the run’s evidence disproves. */
export type WrongWork = Extract<Strike, { level: 3 }>
