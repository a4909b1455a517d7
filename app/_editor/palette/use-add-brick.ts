'use client'
import { useCallback } from 'react'
import type { Brick } from '@/bricks/kit'
import type { Catalogue, Graph, GraphNode } from '@/engine/core'
import { userInputCount } from '../canvas/focus-brick'
import { withBricks, withPreset } from '../catalogue/load-bricks'
import { addWired } from '../conditions/draw-wire'
import { joinFlow } from '../edit/join-flow'
import { freePosition, placeBeside } from '../edit/layout/place-next'
import { addNode } from '../edit/nodes'
import { useEditorStore } from '../state/context'
import type { CanvasHandle, EditorStore } from '../state/store'
import { editorTexts } from '../texts'

/** Adds a brick with the settings that `search` names: wired into the flow where that fits, and otherwise beside the graph. */
export function useAddBrick(): (brick: Brick, search: string) => void {
  const store = useEditorStore()
  const add = useCallback(
    (brick: Brick, settings: GraphNode['config']) => {
      const state = store.getState()
      const graph = state.history.present
      const [only, ...more] = state.selection
      const selectedNode = only !== undefined && more.length === 0 ? graph.nodes.find(({ id }) => id === only) : undefined
      const { id, graph: added } = addNode(graph, brick, firstPosition(graph, state.catalogue, brick, selectedNode), settings)
      const join = (now: Graph) => {
        const { compiled, catalogue } = store.getState()
        return joinFlow({ graph: now, views: compiled.views, catalogue }, id, selectedNode?.id)
      }
      // The previous brick may have been added so recently that its ports are not known yet. The wiring then waits for its definition.
      const mustWait = selectedNode !== undefined && !state.compiled.views[selectedNode.id]
      const joined: ReturnType<typeof join> = mustWait || more.length > 0 ? { graph: added } : join(added)
      state.endUndoStep()
      addWired(store, { ...joined, selection: [id] })
      state.set({ aside: 'brick' })
      if (mustWait) withBricks(store, [], () => addWired(store, join(store.getState().history.present)))
      state.announce(editorTexts.palette.added(brick.title, joined.after))
      const since = userInputCount()
      whenCanvasReady(store, (canvas) => {
        canvas.fitReadably()
        canvas.focus(id, since)
      })
    },
    [store],
  )
  return useCallback((brick, search) => withPreset(store, brick, search, add), [store, add])
}

/** A trigger starts the flow, so it goes to the left of the graph whatever is selected. */
function firstPosition(graph: Graph, catalogue: Catalogue, brick: Brick, selected: GraphNode | undefined): GraphNode['position'] {
  if (graph.nodes.length === 0) return { x: 0, y: 0 }
  if (brick.kind === 'trigger') return freePosition(graph, 'left')
  return selected ? placeBeside(graph, catalogue, selected.id, brick) : freePosition(graph, 'right')
}

/** Runs `work` on the canvas in the next frame, or once the canvas code has loaded. */
export function whenCanvasReady(store: EditorStore, work: (canvas: CanvasHandle) => void): void {
  requestAnimationFrame(() => {
    const { canvas } = store.getState()
    if (canvas) return work(canvas)
    const stop = store.subscribe((state) => {
      if (!state.canvas) return
      stop()
      whenCanvasReady(store, work)
    })
  })
}
