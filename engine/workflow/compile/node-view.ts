import { formatType, markPaymentInputs } from '../../../bricks/kit'
import type { Placement } from './parts'
import type { Part } from './plan'
import type { ResolvedNode } from './resolve'

/** What the compiler knows of one node, also when the graph has mistakes: enough to draw ports, types and zones. */
export interface NodeView {
  part?: Part
  agreed: boolean
  /** Input port → title, accepted types, whether it may stay empty, and the type wired to it. */
  inputs: Record<string, { title: string; accepts: readonly string[]; optional: boolean; wired?: string; isPayment?: true }>
  /** Output port → type. */
  outputs: Record<string, string>
}

/** Returns the view from which the editor draws a node. */
export function viewOf(
  { brick, inputs, inputTypes, outputs }: ResolvedNode,
  placement: Pick<Placement, 'part' | 'agreed'> | undefined,
): NodeView {
  return {
    ...(placement ? { part: placement.part } : {}),
    agreed: placement?.agreed ?? false,
    inputs: Object.fromEntries(
      Object.entries(markPaymentInputs(brick, inputs)).map(([port, { title, accepts, optional = false, isPayment }]) => {
        const wired = inputTypes[port]
        return [port, { title, accepts, optional, ...(isPayment && { isPayment }), ...(wired ? { wired: formatType(wired) } : {}) }]
      }),
    ),
    outputs,
  }
}
