import type { PortValues } from '../../../bricks/kit'
import type { StepTrace } from '../../protocol/evaluate/evaluate'
import type { Exchange } from '../../protocol/observe/observation'
import type { Recording } from './recording'

/** The faults that a dry run can inject into a source, whatever its real response is. */
export const SOURCE_FAULTS = ['429', '451', 'html', 'slow', 'stale'] as const
export type SourceFault = (typeof SOURCE_FAULTS)[number]

/**
 * Injected faults by source. A key is a host or chain as in a bundle’s permissions, `market.demo.invalid/<market>` for the demo market,
 * or a contract’s CAIP-10 id in lower case. `workers` is the number of affected members, by default all.
 */
export type SourceFaults = Readonly<Record<string, { fault: SourceFault; workers?: number }>>

/** Overrides for bricks’ inputs and outputs. They apply only to dry runs. */
export interface DryRunOverrides {
  /**
   * Brick → the outputs that the user pinned, which all members and the tail use. For a trigger, `input` is the value that starts the run.
   */
  pins?: Readonly<Record<string, PortValues>>
  /** Brick → the inputs that the user edited. The others come from their wires. */
  inputs?: Readonly<Record<string, PortValues>>
  /** Brick → values that replace some of its outputs after it has run. The value for a price is its amount. */
  tried?: Readonly<Record<string, PortValues>>
  /** Member’s address → brick → its outputs in the previous dry run. These bricks are not run again. */
  kept?: Readonly<Record<string, Readonly<Record<string, PortValues>>>>
}

/** The options of a dry run, besides its graph, committee and faults. */
export interface DryOptions {
  sources?: SourceFaults
  given?: DryRunOverrides
  /** Runs only this brick and its dependencies. If it is in the head, the agreement is skipped. */
  until?: string
  /** Member’s address → its recorded exchanges. A member without any sends live requests. */
  recorded?: Readonly<Record<string, readonly Exchange[]>>
  /** A past run to replay, with its state and its members’ clocks and responses. */
  recording?: Recording
  /** Called when a step ends. `worker` is undefined for steps of the tail. */
  onStep?: (news: { worker: string | undefined; node: string; trace: StepTrace }) => void
}
