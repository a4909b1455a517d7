import type { HttpReply, HttpRequest, Value } from '../../../bricks/kit'
import type { WallClock } from '../../interfaces/clock'
import type { ResolvedTarget } from '../../protocol/attest/attestation'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import type { WorkerCard } from '../../protocol/committee/committee'
import type { SettledRead } from '../../protocol/observe/observation'
import type { Hex } from '../../protocol/observe/witness'
import type { FaultPlan } from '../../simulator/faults'
import type { Catalogue } from '../../workflow/compile/resolve'
import type { Graph } from '../../workflow/graph/graph'
import type { DryOptions } from './dry-options'

/** A member of a dry run’s committee: its details and its signing function. */
export interface DryMember {
  card: WorkerCard
  sign(digest: Hex): Hex
  /** The address that its signatures recover to, if that is not the member’s. Members of a past run sign with substitute keys. */
  signer?: Hex
}

/** What a dry run needs. Nothing in it reaches a chain or a database. */
export interface DryRunInput extends DryOptions {
  graph: Graph
  catalogue: Catalogue
  members: readonly DryMember[]
  rosterSize: number
  seed: string
  faults?: FaultPlan
  /** Per-member HTTP; a replay hands each member its own recording. */
  httpOf(worker: string): { request(request: HttpRequest): Promise<HttpReply> }
  clock: WallClock
  /** Marks `httpOf` as sample data. Set by `sampleData`. */
  sample?: true
  /** Private hosts that the admin allows, as in `CompileOptions`. */
  allowedHosts?: readonly string[]
  tick: () => number
  /** How long to wait for members, ms. A member with simulated lag is marked late without a real wait. */
  deadlineMs?: number
  validityMs?: number
  /** Where settle steps would write. Steps without a target in the graph get a placeholder address. */
  targets?: Readonly<Record<string, readonly ResolvedTarget[]>>
  deployment?: Hex
  /** The state to start from. Defaults to that of the recording, or else to none. */
  state?: { version: number; values: Record<string, Value> }
  /** `<settle step>/<target index>` → the value that every member reads from that feed. */
  settled?: Record<string, SettledRead>
  /** Called with what the members would sign, if they agree. */
  onOutcome?: (outcome: TailResult) => void
}
