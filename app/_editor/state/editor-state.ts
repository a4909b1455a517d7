import type { StoreApi } from 'zustand/vanilla'
import type { Brick } from '@/bricks/kit'
import type { Catalogue, Graph } from '@/engine/core'
import type { Box, Point } from '../edit/geometry'
import type { Edit } from '../edit/nodes'
import type { Compiled } from './compiled'
import type { DryRunState } from './dry-run'
import type { History } from './history'
import type { Overlay, PortEnd } from './overlay'

/** What the canvas lets commands do; undefined while it is not drawn. */
export interface CanvasHandle {
  /** Shows all of a canvas that has just been drawn, at the zoom that somebody has asked for by then. */
  open: () => void
  fit: (ids?: readonly string[]) => void
  /** Makes a change that gives the canvas another size, and shows all of it in one short move from where it was on the screen. */
  fitAfter: (change: () => void) => void
  zoomBy: (factor: number) => void
  zoomTo: (zoom: number) => void
  /** The middle of what is in view, on the canvas. */
  middle: () => Point
  /** Selects a brick and brings it into view. */
  reveal: (id: string) => void
  /** Selects a brick, brings it into view and puts the keyboard on it, unless the user has pressed something `since`. */
  focus: (id: string, since?: number) => void
  /** Where everything that can be selected stands. */
  boxes: () => ReadonlyMap<string, Box>
  /** Puts the keyboard on the selected brick, or on the canvas. */
  focusCanvas: () => void
  placeOfWire: (key: string) => { at: Point; screen: Point } | undefined
  /** Where the brick after another would stand. */
  placeOfNext: (id: string) => { at: Point; screen: Point; after: string } | undefined
}

/** A search in the graph: its text, the bricks that match in reading order, and the one that was gone to. */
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
  /** A preview: it can be looked at, not edited. */
  readOnly: boolean
  history: History
  compiled: Compiled
  selection: ReadonlySet<string>
  /** Selected wires, by {@link wireKey}. */
  wires: ReadonlySet<string>
  overlay: Overlay | undefined
  panel: PanelTab | undefined
  palette: 'open' | 'rail'
  /** What the list of bricks is searched for. */
  search: string
  /** Undefined while nobody searches. */
  find: Find | undefined
  minimap: boolean
  /** The guide from trigger to write: the optional steps that were left out; undefined while nobody is guided. */
  guide: ReadonlySet<string> | undefined
  /** The step of the tour that is shown. */
  tour: number | undefined
  /** What the right column shows while a dry run is on the canvas. */
  aside: 'brick' | 'faults'
  dry: DryRunState
  canvas: CanvasHandle | undefined
  /** Said to screen readers after a change on the canvas. */
  announcement: string
  /** Where the pointer is over the canvas: pasted bricks go there. Changed in place, since it moves all the time and nothing is drawn from it. */
  pointer: { at: Point | undefined }
  /** A wire being drawn: its start, and the ports (`node.port`) it may go to. */
  wiring: Wiring | undefined
  /** Where bricks and notes that are dragged stand for the moment. The graph follows once they are let go, so that nothing but the canvas looks at each step. */
  moving: ReadonlyMap<string, Point> | undefined
  /** What is dragged over the canvas, a brick of the list or of the graph, and the wire it would be put into. A custom brick from the list comes with its `brick`. */
  carried: { id: string; over: string | undefined; brick?: Brick } | undefined
  /** The note or group whose words are typed on the canvas. */
  editing: string | undefined
  /** Goes to the next graph; edits with the same `merge` in a row are one step of undo. An edit that took a while to make is given as a function: others may have come before it. */
  commit: (edit: Edit | ((now: Graph) => Edit), merge?: string) => void
  /** Commits an edit that adds bricks or notes, and moves them to free space if they would overlap others. */
  add: EditorState['commit']
  /** Shows bricks and notes elsewhere while they are dragged. */
  drag: (places: ReadonlyMap<string, Point>) => void
  /** Leaves them there, in a merged step. */
  drop: () => void
  /** Ends a merged step. */
  seal: () => void
  undo: () => void
  redo: () => void
  /** Goes on with another history of the same workflow, keeping what is selected. */
  follow: (history: History) => void
  /** The id of a brick inside a custom brick selects the instance. */
  select: (ids: Iterable<string>, wires?: Iterable<string>) => void
  announce: (text: string) => void
  /** Puts definitions in the places of their stand-ins, and compiles what waited for them. */
  learn: (definitions: readonly Brick[]) => void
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
      >
    >,
  ) => void
}

/** A wire being drawn. */
export interface Wiring extends PortEnd {
  open: ReadonlySet<string>
}

export type EditorStore = StoreApi<EditorState>
