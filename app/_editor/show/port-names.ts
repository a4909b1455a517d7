import { type PortRef, portLabel } from '@/engine/core'
import type { EditorState } from '../state/store'
import { stepName } from './step-names'

/** Names one end of a wire for an announcement, such as “Condition, Compared with”. */
export function describeWireEnd(
  { history, catalogue, compiled }: Pick<EditorState, 'history' | 'catalogue' | 'compiled'>,
  { node, port }: PortRef,
  side: 'input' | 'output',
): string {
  const declared = side === 'input' ? compiled.views[node]?.inputs[port] : undefined
  return `${stepName(history.present, catalogue, node)}, ${portLabel(port, declared)}`
}
