import { inputHash, stateHash } from '../../observe/witness'
import type { MemberTask } from '../../world'

/** Returns the hashes of a run’s trigger input and state snapshot. All members must start from the same two. */
export const basisOf = ({ run, state }: Pick<MemberTask, 'run' | 'state'>): { inputHash: string; stateHash: string } => ({
  inputHash: inputHash(run.input),
  stateHash: stateHash(state.version, state.values),
})
