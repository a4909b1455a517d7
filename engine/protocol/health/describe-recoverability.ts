import type { Recoverability } from './recoverability'

const VERDICTS = {
  recoverable: 'would survive the loss of this installation',
  pending: 'would not survive the loss of this installation yet',
  unrecoverable: 'would not survive the loss of this installation',
} as const

/**
 * Says in two sentences whether a deployment is recoverable, and how many nodes have confirmed it.
 * @example describeRecoverability('It', recovery) // => 'It would survive the loss of this installation. 4 of 4 nodes have confirmed a copy (3 needed).'
 */
export function describeRecoverability(
  subject: string,
  { state, needed, nodes }: Pick<Recoverability, 'state' | 'needed'> & { nodes: readonly { copy: string }[] },
): string {
  const confirmed = nodes.filter(({ copy }) => copy === 'confirmed').length
  const count = `${confirmed} of ${nodes.length} ${nodes.length === 1 ? 'node' : 'nodes'} ${confirmed === 1 ? 'has' : 'have'}`
  return `${subject} ${VERDICTS[state]}. ${count} confirmed a copy (${needed} needed).`
}
