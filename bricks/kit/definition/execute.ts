import type { Hex } from '../chains/hex'
import type { FaultData } from '../fault'
import type { Host, Need } from '../host'
import type { AbsentField } from '../json/json-path-absent'
import type { ReleasedRange } from '../numbers/released-range'
import type { PortValues, Value } from '../types/values'
import type { InputTypes } from './ports'

/** The last value settled on a target’s feed. `amount` is a canonical decimal. */
export interface SettledValue {
  amount: string
  /** The time of the write, in Unix ms, or 0 if the feed was never written. */
  updatedAtMs: number
  /** The number of decimals to which the feed rounds. */
  decimals?: number | undefined
  /** True if the feed is not wired to the brick’s own `value`, so that `amount` cannot be compared with the brick’s input. */
  otherValue?: boolean
}

/** What a brick does with a list: it adds up all items, combines them otherwise as a mean does, passes each on, passes some on, or picks some as its result. */
export type ItemUse = 'sums' | 'combines' | 'passes' | 'filters' | 'picks'

/** A condition by which a brick selects items of a list. */
export interface ItemFilter {
  /** The condition as the user wrote it. */
  text: string
  /** The fields that it reads from an item, by their exact names. */
  fields: readonly string[]
  /** Whether the brick outputs whole items of its input list, and looks at nothing but `fields`. */
  readsOnlyFields?: boolean
  /** The fields whose absence lets an item pass. A fix writes their `stricter` condition to the setting `path`. */
  absent: readonly AbsentField[]
}

/** What a brick may know about the workflow around it. It follows from the bundle alone. */
export interface WorkflowFacts {
  /** What later bricks finally do with the list that the brick outputs. It is empty if none reads it. A filter counts as a pick, and a sum behind it as `sums-some`. */
  itemUses: readonly (Exclude<ItemUse, 'passes' | 'filters'> | 'sums-some' | 'other')[]
  /** If a later brick pays the rows of that list: the fields that it reads. */
  paidFields?: readonly string[] | undefined
  /** The filters that those rows pass on their way to a brick that pays them. */
  paidFilters?: readonly ItemFilter[] | undefined
  /** Whether one brick pays those rows, and no other brick can look at their fields. */
  isOnlyPaid?: boolean
}

/** What a file’s reader knows about the payment of its rows. */
export type PaymentFacts = Pick<WorkflowFacts, 'paidFields' | 'paidFilters' | 'isOnlyPaid'>

/** The argument of a brick’s `execute`. */
export interface ExecuteContext<Config, Needs extends Need> {
  config: Config
  inputs: PortValues
  /** The wire types of the inputs, which tell a time from a plain number. */
  inputTypes?: InputTypes | undefined
  /** Returns a display name for the value wired to an input port, if there is one. Use it only in `explain`, never in an output or a fault. */
  inputName?: ((port: string) => string | undefined) | undefined
  /** For each empty input port with `absent: 'omit'`, the fault that left it empty. A branch that was not taken has no entry. */
  failures: Readonly<Record<string, FaultData>>
  host: Pick<Host, Needs>
  /**
   * The time in Unix ms. Before agreement, this is the worker’s clock when it began the run. After agreement, it is the median time of the
   * agreed observations.
   */
  nowMs: number
  /** The expected `nowMs` of the next scheduled run in which the brick’s sources are open. Undefined if no schedule starts the runs. */
  nextRunMs?: number | undefined
  /** The trigger’s input. Bricks other than triggers read it through the functions of `event-time.ts`. */
  trigger: Value
  /** The run’s id and the brick’s id in the workflow. Set before agreement, unless the brick runs alone. */
  ids?: { run: Hex; step: string } | undefined
  /** Set unless the brick runs alone. */
  workflow?: WorkflowFacts | undefined
  /** The CAIP-2 id of the chain that the trigger watches, if it watches one. */
  triggerChain?: string | undefined
  /** True after agreement if the brick’s inputs depend on an HTTP request, and so can change without an event on a chain. */
  offChain?: boolean | undefined
  /** The value passed to `remember` in the last run that stored its state, or null at first. Only for `stateful` bricks. */
  state: Value
  /** Stores a value as the next run’s `state`. */
  remember(state: Value): void
  /**
   * The last settled values of the on-chain feeds whose writes this brick controls. Null if there is no feed to read, in which case the
   * brick relies on `state`. Only for bricks with `state.reads`.
   */
  settled: readonly SettledValue[] | null
  /** The range that the owner has released. Only for bricks with `flow.hold`. */
  released?: ReleasedRange | undefined
  /**
   * Records an explanation for the user, such as why a branch was or was not taken. The explanations of several calls are shown together.
   */
  explain(reason: string): void
  /**
   * Records the result for one of the options selected in the brick’s settings, such as a market’s price under that market’s id. The UI
   * shows the note beside that option. The note is for display only and is not an output of the brick.
   */
  note(choice: string, description: string): void
}
