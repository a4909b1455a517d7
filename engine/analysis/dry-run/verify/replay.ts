import { canonicalJson, truncate } from '../../../../bricks/kit'
import type { Agreement } from '../../../protocol/agree/agreement'
import type { ResolvedTarget } from '../../../protocol/attest/attestation'
import type { TailResult } from '../../../protocol/attest/evaluate-tail'
import type { ChainTerms, DeploymentTerms } from '../../../protocol/deploy/act'
import type { ObservationBody } from '../../../protocol/observe/observation'
import { recoverSigner } from '../../../protocol/observe/signature'
import { inputHash, stateHash } from '../../../protocol/observe/witness'
import type { Evidence } from '../../../protocol/record/evidence'
import type { RunEnd } from '../../../protocol/record/statuses'
import type { Bundle, BundleContent } from '../../../workflow/bundle/bundle'
import type { Catalogue } from '../../../workflow/compile/resolve'

/** A mismatch between the evidence and its replay. */
export class Difference extends Error {}

/** A mismatch that members of other releases explain, however many members name this one. */
export class OtherReleaseDifference extends Difference {}

/** Stops the replay. @throws {Difference} */
export const throwDifference = (message: string): never => {
  throw new Difference(message)
}
/** Stops the replay unless two values are equal. @throws {Difference} */
export const assertEqual = (what: string, found: unknown, expected: unknown): void => {
  if (canonicalJson(found) !== canonicalJson(expected))
    throwDifference(`${what} is ${truncatedJson(found)}, but should be ${truncatedJson(expected)}.`)
}
const truncatedJson = (value: unknown): string => {
  const text = canonicalJson(value)
  return text.length > 90 ? `${truncate(text, 90)}…` : text
}

/** Returns the signer of a digest, or undefined for a malformed signature. */
export function tryRecoverSigner(digest: `0x${string}`, signature: `0x${string}`): string | undefined {
  try {
    return recoverSigner(digest, signature)
  } catch {
    return undefined
  }
}

/** Returns the terms that the owner signed. @throws {Difference} */
export function termsIn({ deployment }: Evidence): DeploymentTerms {
  const { act } = deployment.signedAct
  return 'terms' in act ? act.terms : throwDifference('The deployment’s signed action sets no terms.')
}

/** The state that the checks share. */
export interface Replay {
  evidence: Evidence
  catalogue: Catalogue
  /** The steps at which the replay has departed from what was signed. */
  differing: Set<string>
  /** Step → its warning in the replay. */
  warnings: Map<string, string>
  /** As it was signed, until the replay starts. It then has today’s bricks. */
  bundle: Bundle
  /** Whether the run may have waited in a queue. The check of its trigger sets it. */
  isQueued: boolean
  agreement: Agreement | null
  /** Member → the values recomputed from its recorded exchanges. An operator whose recording lacks a request has none. */
  again: Map<string, ObservationBody['values']>
  tail: TailResult | null
}

/** Checks one target against the signed terms, and describes it. `at` is its path in the file. @throws {Difference} */
export type TargetCheck = (
  subject: {
    at: string
    target: ResolvedTarget
    signed: DeploymentTerms['targets'][string][number]
    chainTerms: ChainTerms
    settlement: BundleContent['settlements'][number]
    /** The contract that the workflow’s answer goes to, if it has one. */
    requestContract: `0x${string}` | undefined
  },
  evidence: Evidence,
) => string

/** Returns the hashes that every honest member started from: of the trigger’s input and of the state snapshot. */
export const basisOf = ({ run, state }: Evidence) => ({
  inputHash: inputHash(run.input),
  stateHash: stateHash(state.version, state.values),
})

/** The tail result that each way of ending a run implies. Ends that are not listed imply none. */
export const KIND_OF_END: Partial<Record<RunEnd, TailResult['kind']>> = { settled: 'settle', partly_settled: 'settle', skipped: 'skip' }
