import { createStore } from 'zustand/vanilla'
import { setCustomBricks, withCustomBricks } from '@/app/_graph/custom-bricks'
import type { Brick } from '@/bricks/kit'
import { bricksNeeded, catalogueOf, expandGraph, findBrick, type Graph, newestBrick, outermostId } from '@/engine/core'
import { isPlaceholderBrick } from '../catalogue/brick-metadata'
import { noticeWeakenedWrites, withdrawOutdatedNotice } from '../conditions/weakening-notice'
import { avoidOverlap } from '../edit/layout/avoid-overlap'
import { moveParts } from '../edit/layout/move-parts'
import { keysIn } from '../edit/parts'
import { followFrequencies } from '../frequency/follow-edit'
import { compilesIdentically } from './compiles-identically'
import { initialDryRunState } from './dry-run'
import type { EditorState, EditorStore } from './editor-state'
import { endUndoStep, type History, record, redo, startHistory, undo } from './history'
import { EMPTY_COMPILED, loadedCompiler, loadedMigration, loadedPlumbing, loadedRangeRule } from './lazy-compiler'
import { createArrivalMigration } from './migrate-arrivals'
import { makePlumber } from './plumber'
import { reconcile } from './reconcile'
import { wireKey } from './wire-key'

/** Graphs up to this size, with their custom bricks expanded, are compiled within the keystroke; larger ones once typing pauses. */
const SYNC_COMPILE_MAX_BRICKS = 120
const COMPILE_DEBOUNCE_MS = 120

export interface StoreOptions {
  now?: () => number
  readOnly?: boolean
  /** Returns the compiler, or undefined while it loads. By default, that is the one that loads with the first brick. */
  compiler?: typeof loadedCompiler
  /** Returns the function that completes edits with a trigger and agreements. Without one, edits stay as they are. */
  plumbing?: typeof loadedPlumbing
  /** Returns the function that migrates earlier brick versions, or undefined while it loads. */
  migration?: typeof loadedMigration
}

/** Makes an editor’s state around a graph, without importing the compiler. Unless the graph is empty, the compiler must have loaded. */
export function makeStore(
  bricks: readonly Brick[],
  stored: Graph,
  {
    now = Date.now,
    readOnly = false,
    compiler = loadedCompiler,
    plumbing = loadedPlumbing,
    migration = loadedMigration,
  }: StoreOptions = {},
): EditorStore {
  const catalogue = new Map(catalogueOf(bricks))
  setCustomBricks(catalogue, stored)
  const areBricksLoaded = (next: Graph) =>
    bricksNeeded(next).every(({ brick }) => {
      const found = newestBrick(catalogue, brick)
      return !found || !isPlaceholderBrick(found)
    })
  const migrateArrivals = createArrivalMigration(catalogue, (next) => (areBricksLoaded(next) ? migration() : undefined))
  const graph = migrateArrivals.inEdit(stored)
  let isCompileDeferred = false
  let timer: ReturnType<typeof setTimeout> | undefined
  return createStore<EditorState>((set, get, store) => {
    function show(history: History, selection?: Iterable<string>) {
      const state = get()
      const next = history.present
      if (next === state.history.present && history === state.history) return
      if (next.meta.definitions !== state.history.present.meta.definitions) setCustomBricks(catalogue, next)
      set({
        history,
        // The sets keep their identity while they are unchanged, because many components render from the selection.
        selection: pruneSelection(selection ? new Set(selection) : state.selection, state.selection, () => keysIn(next)),
        wires:
          next.wires === state.history.present.wires
            ? state.wires
            : pruneSelection(state.wires, state.wires, () => new Set(next.wires.map(wireKey))),
      })
      if (!compilesIdentically(state.history.present, next)) recompile()
    }
    function recompile() {
      clearTimeout(timer)
      const compileNow = () => {
        const compileGraph = compiler()
        isCompileDeferred = !compileGraph || !areBricksLoaded(get().history.present)
        if (compileGraph && !isCompileDeferred)
          set((state) => ({ compiled: compileGraph(state.history.present, state.catalogue, state.compiled) }))
      }
      if (expandGraph(get().history.present).graph.nodes.length <= SYNC_COMPILE_MAX_BRICKS) compileNow()
      else timer = setTimeout(compileNow, COMPILE_DEBOUNCE_MS)
    }
    /** The view follows every edit that adds bricks, whether the user or the editor made it, and the bricks that moved to make room. */
    function followAddedBricks(before: Graph) {
      const { history, canvas } = get()
      if (!canvas || history.present.nodes === before.nodes) return
      const positions = new Map(before.nodes.map(({ id, position }) => [id, position]))
      const changed = history.present.nodes.filter(({ id, position }) => positions.get(id) !== position)
      if (changed.some(({ id }) => !positions.has(id))) canvas.follow(new Set(changed.map(({ id }) => id)))
    }
    const plumber = makePlumber(get, plumbing, (present) => {
      const { history } = get()
      show({ ...history, present })
      followAddedBricks(history.present)
      noticeWeakenedWrites(store, history.past.at(-1) ?? history.present)
    })
    /** Goes to another point in the history, where no plumbing is owed. */
    function travel(history: History) {
      plumber.cancel()
      show(history)
    }
    return {
      bricks,
      catalogue,
      readOnly,
      history: startHistory(graph),
      compiled: compiler()?.(graph, catalogue) ?? EMPTY_COMPILED,
      selection: new Set(),
      wires: new Set(),
      overlay: undefined,
      panel: undefined,
      palette: 'open',
      search: '',
      find: undefined,
      minimap: undefined,
      guide: undefined,
      tour: undefined,
      aside: 'brick',
      dry: initialDryRunState(),
      canvas: undefined,
      announcement: '',
      weakening: undefined,
      pointer: { at: undefined },
      wiring: undefined,
      moving: undefined,
      carried: undefined,
      editing: undefined,
      beforeTyping: undefined,
      commit: (edit, merge) => {
        if (readOnly) return
        const { history } = get()
        const { graph: edited, selection } = followFrequencies(get(), typeof edit === 'function' ? edit(history.present) : edit)
        const next = reconcile(history.present, loadedRangeRule()?.(history.present, edited, catalogue) ?? edited)
        if (next) show(record(history, migrateArrivals.inEdit(next, history.present), now(), merge), selection)
        followAddedBricks(history.present)
        plumber.noteEdit(history.present, merge)
        noticeWeakenedWrites(store, history.present)
      },
      add: (edit, merge) => {
        const placed = (before: Graph) => {
          const applied = typeof edit === 'function' ? edit(before) : edit
          return avoidOverlap(before, applied, withCustomBricks(catalogue, applied.graph), get().compiled.views)
        }
        plumber.track(() => get().commit(placed, merge), merge)
        plumber.run()
      },
      configure: (edit, merge) => {
        plumber.track(() => get().commit(edit, merge), merge)
        plumber.runAfterPause()
      },
      finishSettings: plumber.run,
      drag: (moving) => {
        if (!readOnly) set({ moving })
      },
      drop: () => {
        const { moving, commit } = get()
        if (!moving) return
        commit((graph) => moveParts(graph, moving), 'drag')
        set({ moving: undefined })
      },
      endUndoStep: () => set((state) => ({ history: endUndoStep(state.history) })),
      undo: () => {
        // A drag in progress is the last undo step.
        get().drop()
        travel(undo(get().history))
        withdrawOutdatedNotice(store)
      },
      redo: () => {
        const { history } = get()
        travel(redo(history))
        noticeWeakenedWrites(store, history.present)
      },
      // The first save can rename the workflow while the trigger of its first brick is still owed.
      follow: (history) => (compilesIdentically(get().history.present, history.present) ? show(history) : travel(history)),
      select: (ids, wires = []) =>
        set((state) => {
          const expansion = expandGraph(state.history.present)
          const selection = new Set([...ids].map((id) => outermostId(expansion, id)))
          const selectedWires = new Set(wires)
          return same(selection, state.selection) && same(selectedWires, state.wires) ? state : { selection, wires: selectedWires }
        }),
      // A live region is read out only when its text changes.
      announce: (text) => set(({ announcement }) => ({ announcement: announcement === text ? `${text}\u00a0` : text })),
      diagnose: (other) => compiler()?.(other, catalogue).result.diagnostics ?? [],
      registerBricks: (definitions) => {
        const hadPlaceholders = bricks.some(isPlaceholderBrick)
        for (const [name, brick] of catalogueOf(definitions)) catalogue.set(name, brick)
        set((state) => ({ bricks: state.bricks.map((brick) => findBrick(catalogue, brick.id, brick.version) ?? brick) }))
        show(migrateArrivals.inHistory(get().history))
        // A diagnostic may now have a fix that uses a newly loaded brick.
        if (isCompileDeferred || (hadPlaceholders && !get().compiled.result.ok)) recompile()
        if (hadPlaceholders) plumber.run()
      },
      set: (change) => set(change),
    }
  })
}

const same = (a: ReadonlySet<string>, b: ReadonlySet<string>): boolean => a.size === b.size && [...a].every((item) => b.has(item))

/** Filters a selection to the names that exist. Returns the previous set if the result is equal to it. */
function pruneSelection(
  wanted: ReadonlySet<string>,
  before: ReadonlySet<string>,
  existing: () => ReadonlySet<string>,
): ReadonlySet<string> {
  const names = wanted.size === 0 ? wanted : existing()
  const remaining = new Set([...wanted].filter((name) => names.has(name)))
  return same(remaining, before) ? before : remaining
}
