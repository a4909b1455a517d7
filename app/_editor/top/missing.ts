import type { Compiled } from '../state/compiled'
import type { Problem } from '../state/problems'

/** Returns the problems that block a deployment, in the order of the flow. */
export const deployBlockers = ({ problems }: Pick<Compiled, 'problems'>): Problem[] =>
  problems.filter(({ severity, code }) => severity === 'error' || code === 'no_settle')
