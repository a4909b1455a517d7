import { withCustomBricks } from '@/app/_graph/custom-bricks'
import { toast } from '@/app/_ui/overlays/toast'
import type { Wire } from '@/engine/core'
import { offerMedian } from '../canvas/wires/offer-median'
import { adaptAddedBrick } from '../edit/adapt-added-brick'
import type { DroppedWire } from '../edit/layout/port-on-brick'
import type { Edit } from '../edit/nodes'
import { sameWire, withoutWire } from '../edit/wires'
import { describeWireEnd } from '../show/port-names'
import type { EditorStore } from '../state/editor-state'
import { conditionTexts as texts } from '../texts/conditions'
import { connectTexts } from '../texts/connect'
import { planWire, type WirePlan } from './control-wire'
import { describeBrick, describeSignal } from './describe-conditions'

/** Draws a wire for the user, or moves an end of the `moved` one. Returns how it was drawn. */
export function drawWire(store: EditorStore, { from, to, note }: DroppedWire, moved?: Wire, merge?: string): WirePlan['kind'] {
  const wire = { from, to }
  const { history, compiled, announce } = store.getState()
  const before = history.present
  if (moved && sameWire(moved, wire)) return 'implied'
  const start = moved ? withoutWire(before, moved) : { graph: before }
  const kind = addWithWire(store, start, wire, (edit) => ({ graph: adaptAddedBrick(edit.graph, compiled.views, to.node) }), merge)
  if (kind !== 'connect') return kind
  announce(connectTexts.wired(describeWireEnd(store.getState(), from, 'output'), describeWireEnd(store.getState(), to, 'input')))
  if (note) toast.info(note.title, { id: 'control-wire', text: note.text })
  if (!moved) offerMedian(store, before, from, to)
  return kind
}

/** Commits an edit that adds a brick, together with its `pendingWire`. If that wire needs a question, the whole edit waits for the answer. */
export function addWired(store: EditorStore, { pendingWire, ...edit }: Edit, merge?: string): void {
  if (pendingWire) addWithWire(store, edit, pendingWire, (wired) => wired, merge)
  else store.getState().add(edit, merge)
}

function addWithWire(store: EditorStore, edit: Edit, wire: Wire, complete: (wired: Edit) => Edit, merge?: string): WirePlan['kind'] {
  const state = store.getState()
  const catalogue = withCustomBricks(state.catalogue, edit.graph)
  const plan = planWire(edit.graph, catalogue, wire)
  if (plan.kind === 'ask') {
    state.set({ overlay: { kind: 'second-condition', question: plan, edit, base: state.history.present } })
    return plan.kind
  }
  const addsBrick = edit.graph.nodes.length > state.history.present.nodes.length
  if (plan.kind !== 'implied' || addsBrick) state.add(complete({ ...edit, graph: plan.graph }), merge)
  if (plan.kind === 'connect') return plan.kind
  const { title, text } = texts[plan.kind]
  toast.info(title(describeBrick(edit.graph, catalogue, wire.to.node)), {
    id: 'control-wire',
    text: text(describeSignal(edit.graph, catalogue, plan.old), describeSignal(edit.graph, catalogue, wire.from)),
  })
  return plan.kind
}
