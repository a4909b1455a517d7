import type { SettleAccount } from '../../../../bricks/kit'
import type { ValueOrigin } from '../../../../bricks/kit/definition/account'
import { describeIdSource } from '../../../../bricks/kit/safe/id-texts'
import type { Diagnostic } from '../../graph/diagnostic'
import { tracePaymentId } from '../payment-id'
import type { ResolvedNode } from '../resolve'

/** What changes by itself, and would so start a round that nobody has decided to pay. */
const UNDECIDED: readonly ValueOrigin[] = ['clock', 'schedule', 'random', 'state', 'action', 'block']

/** Refuses a round whose name is neither typed into a Form nor listed by the source. Code: `round_source_invalid`. */
export function checkRounds(write: ResolvedNode, { ids }: SettleAccount, nodes: readonly ResolvedNode[]): Diagnostic[] {
  if (!ids?.round) return []
  const nodeAt = (id: string | undefined) => nodes.find(({ node }) => node.id === id)
  const refuse = (port: string, message: string): Diagnostic[] => [
    { severity: 'error', code: 'round_source_invalid', node: write.node.id, port, message },
  ]
  const risk = 'A name that changes by itself would pay a list again that still shows the last round’s amounts.'
  const { input } = ids.round
  if (input !== undefined) {
    const isTyped = nodeAt(write.from[input]?.node)?.brick.trigger?.form !== undefined
    return isTyped ? [] : refuse(input, `Wire a text field of a Form directly to “Round”, or take the round from a column. ${risk}`)
  }
  const source = tracePaymentId(write.node.id, { ids }, nodeAt)?.sources.find(({ origin }) => UNDECIDED.includes(origin))
  if (!source) return []
  return refuse(
    ids.input,
    `This list depends on ${describeIdSource(source)}, so its rounds could too. ${risk} Pass the source’s rows on without it, or name the round in a Form.`,
  )
}
