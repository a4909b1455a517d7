import type { Shape } from '../codec/shape'
import type { WireType } from '../types/types'

/**
 * An input port. `accepts` lists wire type strings, and `['any']` accepts every value except a signal.
 *
 * @example
 * const inputs: Record<string, InputPort> = {
 *   price: { title: 'Price', accepts: ['price(ETH/USD)'] },
 *   limit: { title: 'Limit', accepts: ['decimal'], optional: true },
 * }
 */
export interface InputPort {
  title: string
  accepts: readonly string[]
  optional?: boolean
  /** The type of the contract’s parameter behind this port. It reads a typed value, and gives the fields of a tuple their order. */
  shape?: Shape
  /** The setting that takes a value which is typed into this port, because only the brick knows which type reads it. */
  setting?: string
  /** Set if a list without a named type counts as JSON when the brick runs alone. Otherwise its first item suggests its type. */
  listsAreJson?: boolean
  /** Set by the brick or by `markPaymentInputs` if the value is an id, a recipient or an amount. The editor never wires such an input by type alone. */
  isPayment?: true
  /**
   * What happens if the wire delivers no value. `skip`, the default: the brick is skipped along with its source. `omit`: the brick runs
   * without the value, and `failures` shows whether the source failed. A brick with a wired `omit` port can therefore rejoin branches.
   */
  absent?: 'skip' | 'omit'
}

/** A brick’s output ports: the wire type string of each, by port name. */
export type OutputTypes = Record<string, string>

/** The wire types connected to a brick’s inputs, by port name. */
export type InputTypes = Record<string, WireType>

/**
 * Hints for the editor when it wires the next brick automatically. Only needed if the order and types of the outputs would lead to the
 * wrong choice.
 */
export interface AutoWireHints {
  /** The output to prefer over all others. */
  first?: string
  /** Prefers decimals among the remaining outputs. For bricks that do not control the order of their outputs. */
  numbersFirst?: true
  /** Outputs that are wired only on request: metadata such as the value’s age, or signals for alternative branches. */
  aside?: readonly string[]
  /**
   * Set if the brick outputs its value even when its signal does not fire. The brick’s condition then only affects bricks that are wired to
   * the signal.
   */
  always?: true
}
