import type { Json } from './graph'

/** A mistake in a workflow, or a warning about it. */
export interface Diagnostic {
  severity: 'error' | 'warning'
  /** A stable code, which the manual’s list of errors explains. */
  code: string
  message: string
  /** The brick’s id. Absent if the diagnostic is about the whole workflow. */
  node?: string
  port?: string
  /** The affected setting, as a dotted path. */
  path?: string
  /** Set if `node` is a custom brick: the affected brick inside it, by its id in the bundle. */
  inside?: { node: string; port?: string; path?: string }
}

/** The result of `compile`. A workflow that compiles can still have warnings. */
export type CompileResult =
  | {
      ok: true
      /** The content id of the bundle, which the owner signs. */
      bundleId: string
      diagnostics: Diagnostic[]
      /** The exact type of each output, by `node.port`, such as `price(ETH/USD)`. */
      types: Record<string, string>
      /** The hosts that the workflow may call. */
      hosts: string[]
    }
  | { ok: false; bundleId?: undefined; diagnostics: Diagnostic[] }

/** What went wrong in a run, and what to do about it. */
export interface Failure {
  code: string
  message: string
  remedy: string
}

/** The requests of a run with their replies, as plain JSON. `phat dry-run --http-replay` reads the same format. */
export interface Recording {
  /** The time of the run, in Unix ms. */
  nowMs?: number
  exchanges: {
    request: { method: string; url: string; headers: Record<string, string>; body?: string | undefined }
    reply?: { status: number; headers: Record<string, string>; body: string; bytes?: string; receivedAtMs: number } | undefined
    fault?: (Failure & { retry: boolean }) | undefined
  }[]
}

/** What one brick did in a dry run. */
export interface StepResult {
  state: 'ok' | 'skipped' | 'fault'
  inputs: Record<string, Json>
  outputs: Record<string, Json>
  /** Why the brick was skipped, its note on what it did, or the message that it would send. */
  reason?: string
  fault?: Failure
}

/** What a deployment keeps between runs, as plain JSON. */
export interface DryRunState {
  /** What each stateful brick remembers, by its id in the bundle. The format belongs to the brick. */
  bricks: Record<string, Json>
  /** What each feed holds, by the id of its Feed write. `value` is a decimal, and the time is in Unix ms. */
  feeds: Record<string, { value: string; updatedAtMs: number }>
}

/** The result of `dryRun`. */
export interface DryRunResult {
  /**
   * - `completed`: the committee agreed, and a deployment would write and send what the workflow produced.
   * - `skipped`: the committee agreed, but there is nothing to write or send, as when a value has not moved.
   * - `failed`: the committee did not agree, or a brick failed.
   * - `invalid`: the workflow does not compile.
   */
  status: 'completed' | 'skipped' | 'failed' | 'invalid'
  /** Why the status is not `completed`. */
  reason?: Failure
  bundleId?: string
  diagnostics: Diagnostic[]
  /** The agreed values, by Agree brick and port. Numbers are exact decimals in strings. */
  agreed: Record<string, Record<string, Json>>
  /** What each brick did, by its id in the bundle. Bricks before agreement are shown as one worker ran them. */
  steps: Record<string, StepResult>
  /** What would be written, one entry for each target. `payload` is hex, encoded as `interface` describes. */
  writes: { node: string; chain: string; interface: string; payload: string }[]
  /** How each worker’s observation was judged. */
  workers: { address: string; status: 'inlier' | 'outlier' | 'late' | 'abstained' | 'crashed' | 'equivocated' }[]
  /** One worker’s requests and replies, without injected faults. Pass it as `recording` to repeat the run offline. */
  recording: Recording
  /**
   * The state after this run, if everything is delivered. Pass it as `state` to the next run. As in a deployment, a run stores its state if
   * it writes, sends or is skipped, but not if the committee does not agree or a failed brick prevents every write.
   */
  state: DryRunState
}

/** A corrupted reply that reaches the chain. */
export interface StressFinding {
  /** The source’s host or chain, followed by its path if several sources share the host. */
  source: string
  /** What was done to the reply, such as `zero` or `× 1000`. */
  corruption: string
  /** The corrupted part of the reply, such as `$.price`. Absent if the whole reply was changed. */
  field?: string
  /** The other source that was down in this case. */
  down?: string
  /** The brick that writes or sends the wrong value. */
  node: string
  value: string
  /** What that brick writes or sends in the clean run, or null if it does nothing there. */
  expected: string | null
  /** A change to the workflow that was tested, and stops this case. */
  guard?: string
}

/** The result of `stress`. `tried` equals `same + refused + reached.length`. */
export interface StressResult {
  /**
   * - `safe`: cases were tried, and none reaches the chain. It says nothing about what `incomplete` left out.
   * - `reached`: at least one case reaches the chain.
   * - `no-sources`: the workflow requests nothing.
   * - `inconclusive`: the workflow does not compile, or its clean run fails, writes nothing or reads no field, or a date
   *   cannot be read.
   */
  verdict: 'safe' | 'reached' | 'no-sources' | 'inconclusive'
  /** The verdict in words, including what was not tested. */
  summary: string
  /** Why the verdict is `inconclusive`. */
  reason?: string
  tried: number
  same: number
  refused: number
  reached: StressFinding[]
  /** True if some cases, a whole source or the age of its data were not tested, so that `safe` holds only for the rest. */
  incomplete: boolean
  /** True if a written value depends on a single source, so that a plausible wrong number cannot be detected. */
  oneSource: boolean
  /** The providers and chains that can each move a written value alone. */
  decidingSources?: string[]
  /** How each write responds to real moves, after a normal value was written. They do not affect `verdict`. */
  events?: {
    /** A fall of 85 %, a tenfold rise, or a fall of 10 to 20 % depending on the source. */
    event: 'crash' | 'rally' | 'depeg'
    /** The sources that show the event, and how many independent providers they have. */
    sources: string[]
    providers: number
    /** The source that was down. */
    lost?: string
    /** The brick that writes. */
    node: string
    /** `followed` is written by the first run, and `late` within `delayMs`, which counts a market price’s slow schedule. `held` waits for a release. */
    outcome: 'followed' | 'late' | 'held' | 'missed'
    /** What the chain holds in the end. */
    value: string
    delayMs?: number
    /** The brick that blocks or delays the value, and what to do. */
    cause?: { node: string; reason: string; remedy: string }
  }[]
  /** What the test could not cover. */
  notes: string[]
  /** The errors of a workflow that does not compile. */
  diagnostics: Diagnostic[]
}

/** The result of `verify`. */
export interface VerifyResult {
  /** True if the replay matches and all signatures are valid. Evidence of a failed run can be valid too: see `failure`. */
  ok: boolean
  checks: { id: string; title: string; ok: boolean; detail: string }[]
  /** Set if the evidence states that the run failed or settled only partly. No signature covers this. */
  failure?: { end: string; reason: string }
  /** The releases, Node.js versions and time zone data that the evidence states. No signature covers this. */
  runtimes?: string
  /**
   * Set if all signatures are valid, but another release made the run, and today’s bricks compute another result. The run is then neither
   * confirmed nor refuted, and `ok` is false.
   */
  notReplayed?: { bricks: string[]; releases: string[]; message: string }
  /** Set with `notReplayed`: the releases that can replay the run. */
  releases?: string[]
  /** Set if steps doubted their input, such as a row that may be a total. Each starts with the step’s id. */
  warnings?: string[]
  /** Set if the owner requires enclaves: what the nodes’ quotes do not prove. The check `quotes` says which nodes met the policy. */
  caveats?: string[]
  /** Set if the file has a feature, a brick version or a field that this version lacks. It is then neither confirmed nor refuted. */
  needsUpgrade?: true
}
