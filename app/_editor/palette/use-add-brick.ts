'use client'
import { useCallback } from 'react'
import type { Brick } from '@/bricks/kit'
import type { Graph, GraphNode } from '@/engine/core'
import { userInputCount } from '../canvas/focus-brick'
import { withBricks, withPreset } from '../catalogue/load-bricks'
import { connectAfter } from '../edit/add-after'
import { freePosition, placeBeside } from '../edit/layout/place-next'
import { addNode } from '../edit/nodes'
import { useEditorStore } from '../state/context'
import type { CanvasHandle, EditorStore } from '../state/store'
import { editorTexts } from '../texts'

/** Adds a brick with the settings that `search` names: right of the selected brick and wired to it where that fits, else beside the graph. */
export function useAddBrick(): (brick: Brick, search: string) => void {
  const store = useEditorStore()
  const add = useCallback(
    (brick: Brick, settings: GraphNode['config']) => {
      const state = store.getState()
      const graph = state.history.present
      const [only, ...more] = state.selection
      const selectedNode = only !== undefined && more.length === 0 ? graph.nodes.find(({ id }) => id === only) : undefined
      const position = selectedNode
        ? placeBeside(graph, state.catalogue, selectedNode.id, brick)
        : graph.nodes.length > 0
          ? freePosition(graph, brick.kind === 'trigger' ? 'left' : 'right')
          : { x: 0, y: 0 }
      const { id, graph: added } = addNode(graph, brick, position, settings)
      const wireToSelected = (now: Graph) => {
        const { compiled, catalogue } = store.getState()
        return selectedNode ? connectAfter({ graph: now, views: compiled.views, catalogue }, { node: selectedNode.id }, brick, id) : now
      }
      const wired = wireToSelected(added)
      state.endUndoStep()
      state.add({ graph: wired, selection: [id] })
      state.set({ aside: 'brick' })
      // The previous brick was added so recently that its ports are not known yet, so the wiring waits for its definition.
      if (selectedNode && !state.compiled.views[selectedNode.id])
        withBricks(store, [], () =>
          store.getState().add((now) => ({ graph: now.nodes.some((one) => one.id === id) ? wireToSelected(now) : now })),
        )
      state.announce(editorTexts.palette.added(brick.title, wired === added ? undefined : only))
      const since = userInputCount()
      whenCanvasReady(store, (canvas) => {
        canvas.fit()
        canvas.focus(id, since)
      })
    },
    [store],
  )
  return useCallback((brick, search) => withPreset(store, brick, search, add), [store, add])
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
