import type { Value } from '../types/values'
import type { InputTypes } from './ports'

/** How a brick’s result depends on earlier runs. The engine orders runs by it, and an upgrade checks which state it would lose. */
export interface StateTraits<Config> {
  /** Set to receive the values last written to the workflow’s on-chain feeds, in the `settled` field of the execute context. */
  reads?: 'settled'
  /**
   * For stateful bricks that must know what was written: returns the state to store in place of `state` if the brick’s value reaches a
   * write that is dated `timeMs`.
   */
  afterWrite?(state: Value, timeMs: number): Value
  /** Whether, with these inputs wired, a run only adds to the brick’s state. An event can then be retried after later ones have run. */
  acceptsLateRuns?(inputs: readonly string[]): boolean
  /** Set if the brick averages its input over time. A sample then counts whether or not its run’s feed write is delivered. */
  averages?: true
  /**
   * Set if what follows the brick is written at most once, until the brick is re-armed. A call counts as made once it is signed, wherever
   * waiting for it would hold up or repeat other work. The engine retries a call that fails, and it becomes an open item if it is never
   * delivered.
   */
  writesOnce?: true
  /** For such a brick: the state to store when a false condition rules out all that follows it. Undefined if it is never re-armed. */
  rearmedState?(config: Config): Value | undefined
  /** Set if the brick exists to prevent a repeated call. Later runs then wait for every call of its workflow, even if the state is unchanged. */
  preventsRepeats?: true
  /** For such a brick: its setting `confirmations`, after which the workflow’s writes count as final. Undefined leaves that to the chain. */
  confirmations?(config: Config): number | undefined
  /**
   * For stateful bricks that store a key for each value of `input`. The keys stop matching if that input or `format` changes, and only
   * `capacity` of them are kept. An upgrade that loses keys needs the owner’s confirmation.
   */
  storedKeys?(config: Config): { input: string; format: string; capacity: number }
  /**
   * For other stateful bricks: whether their state can hold an input of these types as it is spelled, such as an id. An upgrade that may
   * change the spelling needs the owner’s confirmation. Numbers and times have only one spelling.
   */
  storesSpelling?(inputs: InputTypes): boolean
  /** For bricks whose state is written and read by the user’s code: that code. An upgrade that changes it gets a warning. */
  code?(config: Config): string
  /** The outputs of a stateful brick whose values depend on earlier runs, if its others only pass an input on or filter it. The default is all. */
  accumulatingOutputs?: readonly string[]
  /** Set if the brick’s `value` output is its `value` input of the previous run, even if that run was stopped. */
  delaysValue?: true
  /** The time window within which the brick compares values from different runs. */
  comparisonWindow?(config: Config): { withinMs: number; path: string }
}
