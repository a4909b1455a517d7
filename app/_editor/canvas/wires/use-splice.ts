'use client'
import { useReactFlow } from '@xyflow/react'
import { useMemo, useRef } from 'react'
import type { Point } from '@/app/_graph/geometry'
import { parseGraphText } from '@/engine/core'
import { withPreset } from '../../catalogue/load-bricks'
import { addWired } from '../../conditions/draw-wire'
import { libraryBrick, withInstance } from '../../custom/library/library-brick'
import { wireNear } from '../../edit/layout/wire-near'
import { addNode, spliceNode } from '../../edit/nodes'
import { spliceExistingNode, splicePortsOf, splicePortsOfNode } from '../../edit/splice'
import { useEditorStore } from '../../state/context'
import { loadedPresets } from '../../state/lazy-compiler'
import { wireKey } from '../../state/store'
import { editorTexts } from '../../texts'
import { useCanvasElements } from '../elements-context'

/** The maximum distance from a wire at which a dropped brick is spliced into it, in screen px. */
const SPLICE_DISTANCE = 18

/** Handles dragging a brick onto a wire: either a new one from the palette, or an unconnected one from the canvas. */
export function useSplice() {
  const store = useEditorStore()
  const flow = useReactFlow()
  const elements = useCanvasElements()
  const elementsRef = useRef(elements)
  elementsRef.current = elements
  return useMemo(() => {
    const wireAt = (at: Point) =>
      wireNear(
        elementsRef.current.edges.flatMap(({ data }) => (data ? [data] : [])),
        at,
        SPLICE_DISTANCE / flow.getZoom(),
      )?.wire
    const setHoveredWire = (over: string | undefined) => {
      const { carried } = store.getState()
      if (carried && carried.over !== over) store.getState().set({ carried: { ...carried, over } })
    }
    const findSpliceTarget = (brickId: string, at: Point) => {
      const { bricks, compiled, carried, search } = store.getState()
      const wire = wireAt(at)
      const brick = carried?.brick ?? bricks.find(({ id }) => id === brickId)
      const through = wire && brick && splicePortsOf(brick, loadedPresets()?.presetSettings(brick, search) ?? {}, wire, compiled.views)
      return wire && brick && through ? { wire, brick, through } : undefined
    }
    return {
      /** A brick from the palette is dragged over the canvas. */
      hover(at: Point) {
        const { carried } = store.getState()
        const found = carried && findSpliceTarget(carried.id, at)
        setHoveredWire(found && wireKey(found.wire))
      },
      /** A brick from the palette is dropped. */
      place(brickId: string, at: Point) {
        const { bricks, search } = store.getState()
        const dropped = bricks.find(({ id }) => id === brickId)
        if (!dropped) return
        withPreset(store, dropped, search, (brick, settings) => {
          const state = store.getState()
          const graph = state.history.present
          const found = findSpliceTarget(brickId, at)
          state.endUndoStep()
          addWired(
            store,
            found
              ? spliceNode(graph, brick, found.wire.to, found.through, settings)
              : addNode(graph, brick, { x: at.x - 89, y: at.y - 24 }, settings),
          )
          state.announce(found ? editorTexts.splice.done(brick.title) : editorTexts.splice.added(brick.title))
          state.set({ carried: undefined, aside: 'brick' })
        })
      },
      /** A custom brick from the palette is dropped, as the text of its brick file. Returns whether it was spliced into a wire. */
      placeCustom(text: string, at: Point): boolean {
        const state = store.getState()
        const found = state.carried?.brick && findSpliceTarget(state.carried.id, at)
        if (!found) return false
        const parsed = parseGraphText(text)
        const custom = parsed.ok ? libraryBrick(parsed.graph, state.catalogue) : undefined
        const edit = custom && withInstance(custom, spliceNode(state.history.present, custom.brick, found.wire.to, found.through))
        if (!edit) return false
        state.endUndoStep()
        addWired(store, edit)
        state.announce(editorTexts.splice.done(found.brick.title))
        state.set({ carried: undefined, aside: 'brick' })
        return true
      },
      /** A brick on the canvas is dragged. */
      drag(id: string, at: Point) {
        const state = store.getState()
        const wire = wireAt(at)
        const fits = wire && splicePortsOfNode(state.history.present, id, wire, state.compiled.views, state.catalogue)
        const over = fits ? wireKey(wire) : undefined
        if (state.carried?.id !== id) state.set({ carried: { id, over } })
        else setHoveredWire(over)
      },
      /** A brick on the canvas is dropped. */
      drop(id: string) {
        const state = store.getState()
        const graph = state.history.present
        const wire = graph.wires.find((one) => wireKey(one) === state.carried?.over)
        const through = wire && splicePortsOfNode(graph, id, wire, state.compiled.views, state.catalogue)
        if (state.carried) state.set({ carried: undefined })
        if (!through) return
        // The drag and the splice are one undo step.
        addWired(store, spliceExistingNode(graph, id, wire, through), 'drag')
        state.endUndoStep()
        state.announce(editorTexts.splice.done(elementsRef.current.brickLayouts.get(id)?.title ?? id))
      },
    }
  }, [store, flow])
}
