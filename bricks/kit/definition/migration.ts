import type { InputTypes } from './ports'

/** A brick as a workflow or a bundle stores it at an earlier version, with what its wiring shows. */
export interface StoredBrick {
  version: number
  /** The settings as they are stored, and not validated. A workflow leaves out defaults, and a bundle has them all. */
  settings: Readonly<Record<string, unknown>>
  /** The wire types at the brick’s inputs, as far as they are known. */
  inputs: InputTypes
  /** The text of each input whose value is fixed. */
  constants: Readonly<Record<string, string>>
  /** Whether an output of the brick has a wire. */
  isWired(output: string): boolean
  /** Whether a schedule ever starts two runs less than `spanMs` apart. It is undefined without a schedule. */
  hasRunsWithin(spanMs: number): boolean | undefined
  /** Whether the workflow’s trigger watches a chain. It is undefined if the trigger is unknown. */
  isChainTriggered?: boolean | undefined
}

/**
 * How today’s brick compares with the stored one.
 * - `same`: it gives equal values, though it may refuse or accept more, or respell a number in a request.
 * - `corrected`: the same data can give another value, id or time.
 * - `reinterpreted`: something that was entered means something else.
 *
 * `change` tells the owner in full sentences what is different now.
 */
export type Verdict = { verdict: 'same' } | { verdict: 'corrected' | 'reinterpreted'; change: string }

/** Today’s settings for a stored brick, with its former defaults written out, and the verdict. */
export type Migration = Verdict & {
  settings: Readonly<Record<string, unknown>>
  /** Set for a version that chose the type of a typed value by trial. A value that it misread then counts as `reinterpreted`. */
  guessedInputTypes?: boolean
}

/**
 * A brick’s `migrate.ts`. It is pure, and must not throw on settings that are incomplete or invalid, which the compiler reports later.
 *
 * @example
 * export const migrate: Migrate = ({ version, settings }) => ({
 *   verdict: 'same',
 *   settings: version <= 3 ? { finality: 'finalized', ...settings } : settings,
 * })
 */
export type Migrate = (stored: StoredBrick) => Migration
