import { createStore, type StoreApi } from 'zustand/vanilla'
import type { Brick } from '@/bricks/kit'
import {
  bricksNeeded,
  type Catalogue,
  catalogueOf,
  emptyGraph,
  expandGraph,
  findBrick,
  type Graph,
  newestBrick,
  outermostId,
  type Wire,
} from '@/engine/core'
import { setCustomBricks, withCustomBricks } from '../catalogue/custom'
import { isSketched } from '../catalogue/sketch'
import { avoidOverlap } from '../edit/avoid-overlap'
import type { Box, Point } from '../edit/geometry'
import { moveParts } from '../edit/move-parts'
import type { Edit } from '../edit/nodes'
import { keysIn } from '../edit/parts'
import { type Compiled, compileGraph, sameMeaning } from './compiled'
import { type DryRunState, startDry } from './dry-run'
import { type History, record, redo, seal, startHistory, undo } from './history'
import type { Overlay, PortEnd } from './overlay'
import { reconcile } from './reconcile'

export type { Overlay, PortEnd, VersionRef } from './overlay'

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

/** A wire’s name on the canvas; an input takes one wire, and a second is told apart by its source. */
export const wireKey = ({ from, to }: Wire): string => `${to.node}.${to.port}<${from.node}.${from.port}`

/** Graphs up to this size are compiled within the keystroke; larger ones once typing pauses. */
const COMPILE_AT_ONCE = 120
const COMPILE_AFTER_MS = 120

/** Makes an editor’s state around a graph. */
export function createEditorStore(
  bricks: readonly Brick[],
  graph: Graph = emptyGraph(),
  { now = Date.now, readOnly = false }: { now?: () => number; readOnly?: boolean } = {},
): EditorStore {
  const catalogue = new Map(catalogueOf(bricks))
  setCustomBricks(catalogue, graph)
  const isKnown = (next: Graph) =>
    bricksNeeded(next).every(({ brick, version }) => {
      const found = findBrick(catalogue, brick, version) ?? newestBrick(catalogue, brick)
      return !found || !isSketched(found)
    })
  let waits = false
  let timer: ReturnType<typeof setTimeout> | undefined
  return createStore<EditorState>((set, get) => {
    function show(history: History, selection?: Iterable<string>) {
      const state = get()
      const next = history.present
      if (next === state.history.present && history === state.history) return
      if (next.meta.definitions !== state.history.present.meta.definitions) setCustomBricks(catalogue, next)
      set({
        history,
        // The same sets while nothing was taken from them: much is drawn from a selection.
        selection: kept(selection ? new Set(selection) : state.selection, state.selection, () => keysIn(next)),
        wires:
          next.wires === state.history.present.wires ? state.wires : kept(state.wires, state.wires, () => new Set(next.wires.map(wireKey))),
      })
      if (!sameMeaning(state.history.present, next)) recompile(next.nodes.length)
    }
    function recompile(size: number) {
      clearTimeout(timer)
      const work = () => {
        waits = !isKnown(get().history.present)
        if (!waits) set((state) => ({ compiled: compileGraph(state.history.present, state.catalogue, state.compiled) }))
      }
      if (size <= COMPILE_AT_ONCE) work()
      else timer = setTimeout(work, COMPILE_AFTER_MS)
    }
    return {
      bricks,
      catalogue,
      readOnly,
      history: startHistory(graph),
      compiled: compileGraph(graph, catalogue),
      selection: new Set(),
      wires: new Set(),
      overlay: undefined,
      panel: undefined,
      palette: 'open',
      search: '',
      find: undefined,
      minimap: true,
      guide: undefined,
      tour: undefined,
      aside: 'brick',
      dry: startDry(),
      canvas: undefined,
      announcement: '',
      pointer: { at: undefined },
      wiring: undefined,
      moving: undefined,
      carried: undefined,
      editing: undefined,
      commit: (edit, merge) => {
        if (readOnly) return
        const { history } = get()
        const { graph: edited, selection } = typeof edit === 'function' ? edit(history.present) : edit
        const next = reconcile(history.present, edited)
        if (next) show(record(history, next, now(), merge), selection)
      },
      add: (edit, merge) =>
        get().commit((before) => {
          const made = typeof edit === 'function' ? edit(before) : edit
          return avoidOverlap(before, made, withCustomBricks(catalogue, made.graph), get().compiled.views)
        }, merge),
      drag: (moving) => {
        if (!readOnly) set({ moving })
      },
      drop: () => {
        const { moving, commit } = get()
        if (!moving) return
        commit((graph) => moveParts(graph, moving), 'drag')
        set({ moving: undefined })
      },
      seal: () => set((state) => ({ history: seal(state.history) })),
      undo: () => {
        // What is being dragged is the last step.
        get().drop()
        show(undo(get().history))
      },
      redo: () => show(redo(get().history)),
      follow: (history) => show(history),
      select: (ids, wires = []) =>
        set((state) => {
          const expansion = expandGraph(state.history.present)
          const selection = new Set([...ids].map((id) => outermostId(expansion, id)))
          const chosen = new Set(wires)
          return same(selection, state.selection) && same(chosen, state.wires) ? state : { selection, wires: chosen }
        }),
      // A live region is read out only when its text changes.
      announce: (text) => set(({ announcement }) => ({ announcement: announcement === text ? `${text}\u00a0` : text })),
      learn: (definitions) => {
        const were = bricks.some(isSketched)
        for (const [name, brick] of catalogueOf(definitions)) catalogue.set(name, brick)
        set((state) => ({ bricks: state.bricks.map((brick) => findBrick(catalogue, brick.id, brick.version) ?? brick) }))
        // A mistake may have a remedy now, in a brick that only a stand-in was known of.
        if (waits || (were && !get().compiled.result.ok)) recompile(get().history.present.nodes.length)
      },
      set: (change) => set(change),
    }
  })
}

const same = (a: ReadonlySet<string>, b: ReadonlySet<string>): boolean => a.size === b.size && [...a].every((item) => b.has(item))

/** What is left of a wished selection among the names there are; the one before, when it comes to the same. */
function kept(wished: ReadonlySet<string>, before: ReadonlySet<string>, there: () => ReadonlySet<string>): ReadonlySet<string> {
  const names = wished.size === 0 ? wished : there()
  const left = new Set([...wished].filter((name) => names.has(name)))
  return same(left, before) ? before : left
}
