import { toast } from '@/app/_ui/overlays/toast'
import { type Graph, newestBrick, type PortRef } from '@/engine/core'
import { withBricks } from '../../catalogue/load-bricks'
import { combineWithMedian, commonUnit, findReplacedWire } from '../../edit/combine-with-median'
import { stepName } from '../../show/step-names'
import type { EditorStore } from '../../state/store'
import { connectTexts } from '../../texts/connect'

const texts = connectTexts.displaced

/**
 * Tells the user that a new wire replaced another, and offers to use the median of both values. `before` is the graph without the new wire.
 */
export function offerMedian(store: EditorStore, before: Graph, from: PortRef, to: PortRef): void {
  const { compiled, catalogue } = store.getState()
  const { views } = compiled
  const old = findReplacedWire(before, views, from, to)
  if (!old) return
  const typeAt = ({ node, port }: PortRef) => views[node]?.outputs[port]
  const common = commonUnit(typeAt(old.from), typeAt(from))
  const title = stepName(before, catalogue, old.from.node)
  const joinBoth = (unit: string) =>
    withBricks(store, ['formula'], () => {
      const state = store.getState()
      const formula = newestBrick(state.catalogue, 'formula')
      // Later edits are kept. Only this input gets its old wire back.
      const wires = state.history.present.wires.flatMap((wire) => (wire.to.node === to.node && wire.to.port === to.port ? [old] : [wire]))
      if (!formula || !wires.includes(old)) return
      state.endUndoStep()
      state.add(combineWithMedian({ ...state.history.present, wires }, formula, old, from, unit))
    })
  toast.info(texts.title(title), {
    id: 'displaced-wire',
    text: common && 'apart' in common ? texts.apart(...common.apart) : texts.text,
    ...(common && 'unit' in common ? { action: { label: texts.both, onClick: () => joinBoth(common.unit) }, durationMs: 10_000 } : {}),
  })
}
