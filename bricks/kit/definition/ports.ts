import type { WireType } from '../types'

/** An input port. `accepts` lists type strings; `['any']` takes every value but a signal. */
export interface InputPort {
  title: string
  accepts: readonly string[]
  optional?: boolean
  /**
   * What happens when the wire brings nothing: the brick is skipped with its source (the default), or it runs without the value, and
   * `failures` says whether the source failed. A brick with a wired `omit` port rejoins branches.
   */
  absent?: 'skip' | 'omit'
}

/** An output port: its wire type as a string. */
export type OutputTypes = Record<string, string>

/** The types that reach a brick’s wired inputs. */
export type InputTypes = Record<string, WireType>

/** Which outputs the next brick takes, where their order and kinds do not say. */
export interface Onward {
  /** The one that it takes before all others. */
  first?: string
  /** Of the others it takes numbers first: their order is not the brick’s own. */
  numbersFirst?: true
  /** Those that only tell of the value, such as its age, or that open another road: they are taken when somebody asks for them. */
  aside?: readonly string[]
  /** It hands its value on also when its signal does not come, so that only what waits for the signal heeds what it decides. */
  always?: true
}
