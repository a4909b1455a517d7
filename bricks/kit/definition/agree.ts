import type { PortValues } from '../types/values'
import type { InputTypes } from './ports'

/** The values that one committee member had at the inputs of an agree brick. */
export interface Vote {
  worker: string
  inputs: PortValues
}

/** The committee size `n`, the number of faulty members tolerated `f`, and the quorum `q`. */
export interface QuorumPolicy {
  n: number
  f: number
  q: number
}

/** An agree brick’s assessment of one member’s vote. `offPercent` is its deviation, or null if that cannot be computed. */
export interface Judgement {
  worker: string
  inlier: boolean
  offPercent: string | null
}

/** The result of applying an agree brick to a set of votes: the agreed outputs, or why no quorum was reached. */
export type AgreeOutcome =
  | { ok: true; outputs: PortValues; judgements: Judgement[] }
  | { ok: false; message: string; got: number; need: number; judgements: Judgement[] }

/**
 * An agree brick’s consensus function. It must be pure, because the coordinator and the workers each evaluate it. `inputTypes` are the
 * types of the brick’s wires, and the votes are valid values of them. `run` is the run’s id, from which a rule may break ties.
 */
export type AgreeRule<Config> = (
  votes: readonly Vote[],
  config: Config,
  policy: QuorumPolicy,
  inputTypes?: InputTypes,
  run?: string,
) => AgreeOutcome

/** What an agree brick declares about its rule. */
export interface AgreementTraits {
  /** What to do if enough workers have a value, but the rule finds no quorum. It names only settings that the brick has. */
  remedy: string
  /** Set if a single worker can choose the result. It then reaches only the inputs that a write lists in `unverifiedInputs`. */
  isUnverified?: true
  /** Set if a quorum reported exactly the result, as an id or an amount to pay requires. */
  isExact?: true
}
