import * as z from 'zod'
import { isDecimal, type SettledValue, type Value } from '../kit'

const decimal = z.string().refine(isDecimal)
const timedSchema = z.object({ amount: decimal, timeMs: z.int() })
/** An empty end is no limit. */
const end = decimal.or(z.literal(''))
const rangeSchema = z.object({ min: end, max: end })

const stateSchema = z.object({
  /** The last value that was written. */
  reference: timedSchema.exactOptional(),
  /** The value of the newest run, and whether it was held. */
  last: z.object({ amount: decimal, isHeld: z.boolean() }).exactOptional(),
  /**
   * Set while the values are too far from the reference. It outlasts a release until the value is written. `level` is the value that the
   * later ones have stayed near, and its time.
   */
  jump: z.object({ sinceMs: z.int(), level: timedSchema }).exactOptional(),
  /** Set once the expected range has followed a written value. It applies only while `from` is the configured range. */
  moved: z.object({ from: rangeSchema, to: rangeSchema }).exactOptional(),
})

export type Range = z.output<typeof rangeSchema>
export type State = z.output<typeof stateSchema>

/** Parses the stored state. The state that another brick left under the same id counts as empty. */
export const readState = (state: unknown): State => stateSchema.safeParse(state).data ?? {}

const withReference = ({ moved }: State, amount: string, timeMs: number): State => ({
  reference: { amount, timeMs },
  ...(moved && { moved }),
})

/**
 * Returns the state that a run starts from. A feed knows of writes that the state has missed: those before the brick was added or its
 * state was reset, and those of a partly settled run. Such a write is the new reference, and ends a hold.
 */
export function startingState(stored: Value, feeds: readonly SettledValue[] | null): State {
  let state = readState(stored)
  for (const { amount, updatedAtMs, otherValue } of feeds ?? [])
    if (!otherValue && updatedAtMs > (state.reference?.timeMs ?? 0)) state = withReference(state, amount, updatedAtMs)
  return state
}

/** Makes the value that passed the reference. */
export function afterWrite(stored: Value, timeMs: number): Value {
  const state = readState(stored)
  const { reference, last } = state
  // A feed ignores the value of a message that is older than its own.
  const isIgnored = reference !== undefined && timeMs < reference.timeMs
  return !last || last.isHeld || isIgnored ? stored : withReference(state, last.amount, timeMs)
}
