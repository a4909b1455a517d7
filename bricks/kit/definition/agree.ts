import type { PortValues } from '../values'
import type { InputTypes } from './ports'

/** What one member saw at an agree brick. */
export interface Vote {
  worker: string
  inputs: PortValues
}

/** Committee size, faults tolerated, quorum. */
export interface QuorumPolicy {
  n: number
  f: number
  q: number
}

/** How an agree brick judged one member; `offPercent` is null when it cannot be said. */
export interface Judgement {
  worker: string
  inlier: boolean
  offPercent: string | null
}

/** An agree brick’s verdict over one set of votes. */
export type AgreeOutcome =
  | { ok: true; outputs: PortValues; judgements: Judgement[] }
  | { ok: false; message: string; got: number; need: number; judgements: Judgement[] }

/** The agree brick’s rule; pure, and the same for coordinator and workers. `inputTypes` are those of its wires, which the votes fit. */
export type AgreeRule<Config> = (votes: readonly Vote[], config: Config, policy: QuorumPolicy, inputTypes?: InputTypes) => AgreeOutcome
