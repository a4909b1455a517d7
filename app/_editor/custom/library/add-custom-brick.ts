import type { Point } from '@/app/_graph/geometry'
import { type Graph, parseGraphText } from '@/engine/core'
import { userInputCount } from '../../canvas/focus-brick'
import { addAfter } from '../../edit/add-after'
import { freePosition, placeBeside } from '../../edit/layout/place-next'
import { addNode } from '../../edit/nodes'
import { whenCanvasReady } from '../../palette/use-add-brick'
import type { EditorStore } from '../../state/store'
import { editorTexts } from '../../texts'
import { libraryBrick, withInstance } from './library-brick'

/** Adds the custom brick of a brick file: at `at`, else after the selected brick and wired to it where that fits, else in free space. */
export function addCustomBrick(store: EditorStore, file: Graph, at?: Point): void {
  const state = store.getState()
  const { catalogue, compiled, selection } = state
  const graph = state.history.present
  const custom = libraryBrick(file, catalogue)
  if (!custom) return
  const { brick } = custom
  const selectedNode = !at && selection.size === 1 ? graph.nodes.find(({ id }) => selection.has(id)) : undefined
  const side = brick.kind === 'trigger' ? 'left' : 'right'
  const position = at ?? (selectedNode ? placeBeside(graph, catalogue, selectedNode.id, brick) : freePosition(graph, side))
  const wired =
    selectedNode && withInstance(custom, addAfter({ graph, views: compiled.views, catalogue }, { node: selectedNode.id }, brick, position))
  const edit = wired ?? withInstance(custom, addNode(graph, brick, position))
  const [id] = edit?.selection ?? []
  if (!edit || id === undefined) return
  state.endUndoStep()
  state.add(edit)
  state.set({ aside: 'brick' })
  state.announce(editorTexts.palette.added(brick.title, edit.graph.wires.length > graph.wires.length ? selectedNode?.id : undefined))
  const since = userInputCount()
  whenCanvasReady(store, (canvas) => {
    if (!at) canvas.fitReadably()
    canvas.focus(id, since)
  })
}

/** Adds a dropped brick file, given as text, so that its title is under the pointer. */
export function addDroppedBrick(store: EditorStore, text: string, pointer?: Point): void {
  const parsed = parseGraphText(text)
  if (parsed.ok) addCustomBrick(store, parsed.graph, pointer && { x: pointer.x - 89, y: pointer.y - 24 })
}
