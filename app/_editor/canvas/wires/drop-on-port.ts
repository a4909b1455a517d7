import type { FinalConnectionState } from '@xyflow/react'
import type { GraphContext } from '../../edit/add-after'
import { type WireDrop, wireToPort } from '../../edit/layout/port-on-brick'
import type { EditorState, PortEnd } from '../../state/store'
import { editorTexts } from '../../texts'

type ConnectionEnds = Pick<FinalConnectionState, 'fromHandle' | 'toHandle'>

export const graphContextOf = ({ history, compiled, catalogue }: EditorState): GraphContext => ({
  graph: history.present,
  views: compiled.views,
  catalogue,
})

/** What dropping the wire that is being drawn on the current port would do. Undefined without a port, or at the wire’s own start. */
export function dropOnPort(state: EditorState, { fromHandle, toHandle }: ConnectionEnds): WireDrop | undefined {
  if (!fromHandle?.id || !toHandle?.id || (fromHandle.nodeId === toHandle.nodeId && fromHandle.id === toHandle.id)) return undefined
  const end: PortEnd = { node: fromHandle.nodeId, port: fromHandle.id, direction: fromHandle.type === 'source' ? 'from' : 'to' }
  if (fromHandle.type === toHandle.type) return { reason: editorTexts.wiring.sameWay }
  return wireToPort(graphContextOf(state), end, { node: toHandle.nodeId, port: toHandle.id })
}
