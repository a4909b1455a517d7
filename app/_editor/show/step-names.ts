import { useCallback } from 'react'
import { type Catalogue, expandGraph, type Graph, instancesAround } from '@/engine/core'
import { brickTitle } from '../deploy/brick-title'
import { useEditor } from '../state/context'
import type { EditorState } from '../state/store'

/** Names a brick by its id in the bundle. One inside a custom brick is named with its path, such as “ERC-20 balance › EVM read”. */
export const stepName = (graph: Graph, catalogue: Catalogue, id: string): string => brickTitle(graph, catalogue, id) ?? id

/** Returns {@link stepName} for the graph shown. */
export function useStepName(): (id: string) => string {
  const graph = useEditor((state) => state.history.present)
  const catalogue = useEditor((state) => state.catalogue)
  return useCallback((id) => stepName(graph, catalogue, id), [graph, catalogue])
}

/** Selects and focuses a brick by its id in the bundle. Returns false if it is inside a custom brick, which is opened at it instead. */
export function goToStep(state: EditorState, id: string): boolean {
  const [outer] = instancesAround(expandGraph(state.history.present), id)
  state.select([id])
  state.set({ aside: 'brick' })
  if (outer) state.set({ overlay: { kind: 'custom-inside', node: outer.node.id, inner: id } })
  else state.canvas?.focus(id)
  return outer === undefined
}
