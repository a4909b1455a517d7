import { inputHash, stateHash } from '../../observe/witness'
import type { MemberTask } from '../../world'

/** Where a run’s members begin: hashes of its trigger’s input and of its state snapshot. */
export const basisOf = ({ run, state }: Pick<MemberTask, 'run' | 'state'>): { inputHash: string; stateHash: string } => ({
  inputHash: inputHash(run.input),
  stateHash: stateHash(state.version, state.values),
})
