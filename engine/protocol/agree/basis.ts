import type { MemberTask } from '../../interfaces'
import { inputHash, stateHash } from '../observe/witness'

/**
 * Returns the hashes of a run’s trigger input and state snapshot. Every member of the committee must start from the same input and state.
 */
export const basisOf = ({ run, state }: Pick<MemberTask, 'run' | 'state'>): { inputHash: string; stateHash: string } => ({
  inputHash: inputHash(run.input),
  stateHash: stateHash(state.version, state.values),
})
