import type { StoreApi } from 'zustand/vanilla'
import type { Box, Point } from '@/app/_graph/geometry'
import type { Brick } from '@/bricks/kit'
import type { Catalogue, Diagnostic, Graph } from '@/engine/core'
import type { WeakeningNotice } from '../conditions/notice'
import type { Edit } from '../edit/nodes'
import type { Compiled } from './compiled'
import type { DryRunState } from './dry-run'
import type { History } from './history'
import type { Overlay, PortEnd } from './overlay'

/** The canvas’s operations for commands. It is undefined until the canvas is mounted. */
export interface CanvasHandle {
  /** Shows a newly opened workflow at a readable size, or at the zoom that the user has chosen while the canvas was mounting. */
  open: () => void
  fit: (ids?: readonly string[]) => void
  /** Shows as much of the workflow as stays readable, and always the selected brick. */
  fitReadably: () => void
  /** Moves the view, if necessary, to show bricks that an edit has just added or moved. */
  follow: (ids: ReadonlySet<string>) => void
  /** Moves the view if a panel has come to cover bricks that were visible. */
  uncover: () => void
  zoomBy: (factor: number) => void
  zoomTo: (zoom: number) => void
  /** The centre of the viewport, in canvas coordinates. */
  middle: () => Point
  /** Selects a brick and brings it into view. */
  reveal: (id: string) => void
  /** Selects, reveals and focuses a brick. Focus is not moved if the user has acted after `since`. */
  focus: (id: string, since?: number) => void
  /** The bounding box of every selectable item. */
  boxes: () => ReadonlyMap<string, Box>
  /** Focuses the selected brick, or the canvas. */
  focusCanvas: () => void
  wirePopoverPosition: (key: string) => { at: Point; screen: Point } | undefined
  /** The position for a brick that is added after another. */
  nextBrickPopoverPosition: (id: string) => { at: Point; screen: Point; after: string } | undefined
}

/** A search in the graph: its text, the matching bricks in reading order, and the current match. */
export interface Find {
  query: string
  ids: ReadonlySet<string>
  current: string | undefined
}

/** The tabs of the bottom panel. */
export type PanelTab = 'problems' | 'workers' | 'steps' | 'calls'

/** Everything the editor shows, except how it is saved. */
export interface EditorState {
  bricks: readonly Brick[]
  /** Always the same map. It is updated in place as definitions load, and holds a synthetic brick for each custom brick of the graph. */
  catalogue: Catalogue
  /** Whether the graph is a preview that cannot be edited. */
  readOnly: boolean
  history: History
  compiled: Compiled
  selection: ReadonlySet<string>
  /** Selected wires, by {@link wireKey}. */
  wires: ReadonlySet<string>
  overlay: Overlay | undefined
  panel: PanelTab | undefined
  palette: 'open' | 'rail'
  /** The palette’s search text. */
  search: string
  /** Undefined while the search bar is closed. */
  find: Find | undefined
  /** The user’s choice. Without one, the workflow’s size decides. */
  minimap: boolean | undefined
  /** The optional steps that the user skipped in the guide. Undefined while the guide is closed. */
  guide: ReadonlySet<string> | undefined
  /** The step of the tour that is shown. */
  tour: number | undefined
  /** What the right column shows while a dry run is on the canvas. */
  aside: 'brick' | 'faults'
  dry: DryRunState
  canvas: CanvasHandle | undefined
  /** The announcement for screen readers after a change on the canvas. */
  announcement: string
  /** The latest notice that an edit lets a write happen in more runs. It is withdrawn when the conditions are back. */
  weakening: WeakeningNotice | undefined
  /** The pointer’s position, where bricks are pasted. It is mutated in place, because it changes constantly and nothing renders from it. */
  pointer: { at: Point | undefined }
  /** The wire that is being drawn: its start, and the ports (`node.port`) that accept it. */
  wiring: Wiring | undefined
  /** The current positions of dragged bricks and notes. The graph changes only on drop, so that only the canvas renders during a drag. */
  moving: ReadonlyMap<string, Point> | undefined
  /** The brick that is dragged over the canvas, and the wire that it would be spliced into. A custom brick from the palette has `brick`. */
  carried: { id: string; over: string | undefined; brick?: Brick } | undefined
  /** The note or group whose text is being edited on the canvas. */
  editing: string | undefined
  /** The problems that there were when the user began to type in a brick’s form. It is undefined while the user is not typing. */
  beforeTyping: Compiled['problems'] | undefined
  /** Applies an edit. Consecutive edits with the same `merge` are one undo step. An asynchronous edit is a function of the current graph. */
  commit: (edit: Edit | ((now: Graph) => Edit), merge?: string) => void
  /** Commits an edit that adds bricks, wires or notes. It moves them to free space if they would overlap others, and does the plumbing. */
  add: EditorState['commit']
  /** Commits a change of settings, whose plumbing follows at `finishSettings` or once typing pauses. */
  configure: EditorState['commit']
  finishSettings: () => void
  /** Shows bricks and notes at temporary positions during a drag. */
  drag: (positions: ReadonlyMap<string, Point>) => void
  /** Commits the dragged positions, as a merged undo step. */
  drop: () => void
  /** Ends a merged undo step. */
  endUndoStep: () => void
  undo: () => void
  redo: () => void
  /** Replaces the history of the same workflow, and keeps the selection. */
  follow: (history: History) => void
  /** The id of a brick inside a custom brick selects the instance. */
  select: (ids: Iterable<string>, wires?: Iterable<string>) => void
  announce: (text: string) => void
  /** Returns the problems that the editor would list for another graph. The definitions of its bricks must have loaded. */
  diagnose: (graph: Graph) => readonly Diagnostic[]
  /** Replaces placeholders with loaded brick definitions, and runs any compilation that waited for them. */
  registerBricks: (definitions: readonly Brick[]) => void
  set: (
    change: Partial<
      Pick<
        EditorState,
        | 'overlay'
        | 'panel'
        | 'palette'
        | 'search'
        | 'find'
        | 'minimap'
        | 'guide'
        | 'tour'
        | 'aside'
        | 'dry'
        | 'canvas'
        | 'wiring'
        | 'carried'
        | 'editing'
        | 'beforeTyping'
      >
    >,
  ) => void
}

/** A wire that is being drawn. `open` holds the ports (`node.port`) that accept it. */
export interface Wiring extends PortEnd {
  open: ReadonlySet<string>
}

export type EditorStore = StoreApi<EditorState>
