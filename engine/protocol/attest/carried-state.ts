import type { Hex } from 'viem'
import type { StateSnapshot } from '../../interfaces'
import { runIdOf, stateHash } from '../observe/witness'
import { outcomeDigestOf } from './evaluate-tail'

/**
 * Returns what operators sign to take over the state of simulated workers: the outcome of a run that only leaves this state. The state then
 * has the same proof as any other. No trigger has that run’s key, so the signature cannot contradict one for a real run.
 */
export function carriedOutcomeOf(deployment: Hex, termsNonce: number, { version, values }: Pick<StateSnapshot, 'version' | 'values'>) {
  const outcome = { run: carriedRunOf(deployment, termsNonce), kind: 'skip' as const }
  const state = { stateVersion: version, stateHash: stateHash(version, values) }
  return { ...outcome, digest: outcomeDigestOf({ deployment, termsNonce, ...outcome, ...state }) }
}

/** Returns the run id in the proof of a carried state. */
export const carriedRunOf = (deployment: Hex, termsNonce: number): Hex => runIdOf(deployment, `carried/${termsNonce}`)
