import type { Brick } from '@/bricks/kit'
import { emptyGraph, type Graph } from '@/engine/core'
import { compileGraph, migrateGraph, plumb } from './compiled'
import type { EditorStore } from './editor-state'
import { makeStore, type StoreOptions } from './make-store'

export type { CanvasHandle, EditorState, EditorStore, Find, PanelTab } from './editor-state'
export type { Overlay, PortEnd, VersionRef } from './overlay'
export { wireKey } from './wire-key'

/** Makes an editor’s state around a graph. This imports the compiler, so code in the editor’s first load uses {@link makeStore}. */
export const createEditorStore = (bricks: readonly Brick[], graph: Graph = emptyGraph(), options: StoreOptions = {}): EditorStore =>
  makeStore(bricks, graph, { compiler: () => compileGraph, plumbing: () => plumb, migration: () => migrateGraph, ...options })
