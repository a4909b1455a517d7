import { toast } from '@/app/_ui/overlays/toast'
import { newestBrick } from '@/engine/core'
import { withBricks } from '../catalogue/load-bricks'
import { connect, type Edit, spliceNode } from '../edit/nodes'
import type { EditorStore } from '../state/editor-state'
import type { Overlay } from '../state/overlay'
import { conditionTexts } from '../texts/conditions'

export type SecondConditionOverlay = Extract<Overlay, { kind: 'second-condition' }>

/** When a brick with two control wires runs: if both signals fire, if either does, or only on the new one. */
export type Answer = 'both' | 'either' | 'replace'

/** Closes the question about a second control wire, and commits the edit that waited for it. */
export function answerQuestion(store: EditorStore, overlay: SecondConditionOverlay, answer: Answer): void {
  store.getState().set({ overlay: undefined })
  withBricks(store, answer === 'either' ? ['merge'] : [], () => {
    const state = store.getState()
    // The edit holds a whole graph, so it would undo what another user has changed meanwhile.
    if (state.history.present !== overlay.base) return toast.warn(conditionTexts.question.outdated)
    const answered = editFor(store, overlay, answer)
    state.endUndoStep()
    if (answered) state.add({ ...overlay.edit, ...answered })
  })
}

function editFor(
  store: EditorStore,
  { question: { wire, both }, edit: { graph } }: SecondConditionOverlay,
  answer: Answer,
): Edit | undefined {
  if (answer === 'both') return both && { graph: both.graph }
  if (answer === 'replace') return connect(graph, wire.from, wire.to)
  const merge = newestBrick(store.getState().catalogue, 'merge')
  const spliced = merge && spliceNode(graph, merge, wire.to, { in: 'value1', out: 'value' }, { give: 'signal' })
  const [added] = spliced?.selection ?? []
  return spliced && added !== undefined ? { ...spliced, ...connect(spliced.graph, wire.from, { node: added, port: 'value2' }) } : undefined
}
