'use client'
import { useEffect, useLayoutEffect, useState } from 'react'
import { type BrickDefinition, type CustomPorts, graphOfDefinition } from '@/engine/core'
import { loadBricksOnDemand } from '../../catalogue/load-bricks'
import { type Compiled, withDiagnostics } from '../../state/compiled'
import { useEditor, useEditorStore } from '../../state/context'
import { createEditorStore, type EditorStore } from '../../state/store'
import { ownDiagnostics } from './edit-ports'
import { migrateDefinition } from './migrate-definition'

/** The compiler’s own result behind each filtered one, so that hiding a port brings its diagnostic back. */
const unfiltered = new WeakMap<Compiled, Compiled>()

/** Creates the store in which a custom brick is edited. Its diagnostics leave out what a workflow supplies through `ports`. */
export function useBrickStore(definition: BrickDefinition, available: readonly BrickDefinition[], ports: CustomPorts): EditorStore {
  const bricks = useEditor((state) => state.bricks)
  const outerStore = useEditorStore()
  const [store] = useState(() => {
    const { history, catalogue } = outerStore.getState()
    const graph = graphOfDefinition(migrateDefinition(definition, history.present, catalogue), available)
    // The workflow around a custom brick may supply its trigger and its agreement, and the values on which a migration depends.
    return createEditorStore(bricks, graph, { plumbing: () => undefined, migration: () => undefined })
  })
  useEffect(() => {
    const controller = new AbortController()
    loadBricksOnDemand(store, controller.signal)
    return () => controller.abort()
  }, [store])
  useLayoutEffect(() => {
    function filter(shown: Compiled) {
      const fullResult = unfiltered.get(shown) ?? shown
      const { history, catalogue } = store.getState()
      const compiled = withDiagnostics(fullResult, ownDiagnostics(fullResult.result.diagnostics, ports), history.present, catalogue)
      unfiltered.set(compiled, fullResult)
      store.setState({ compiled })
    }
    filter(store.getState().compiled)
    store.setState({ diagnose: (graph) => ownDiagnostics(store.getInitialState().diagnose(graph), ports) })
    return store.subscribe(() => {
      const { compiled } = store.getState()
      if (!unfiltered.has(compiled)) filter(compiled)
    })
  }, [store, ports])
  return store
}
