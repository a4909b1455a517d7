import type { Compiled } from '../state/compiled'
import type { Problem } from '../state/problems'

/** Returns the problems that block a deployment, in the order of the flow. */
export const deployBlockers = ({ problems }: Pick<Compiled, 'problems'>): Problem[] => problems.filter(blocksDeployment)

/** The compiler accepts a workflow without a write, and an example in place of a setting, but neither is what the user means to deploy. */
const blocksDeployment = ({ severity, kind, code }: Problem): boolean =>
  severity === 'error' || code === 'no_settle' || (code === 'example_default' && kind === 'unfinished')
