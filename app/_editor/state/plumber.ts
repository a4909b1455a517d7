import { toast } from '@/app/_ui/overlays/toast'
import type { Graph } from '@/engine/core'
import { isPlaceholderBrick } from '../catalogue/brick-metadata'
import type { plumb } from '../edit/plumbing/plumb'
import { compilesIdentically } from './compiles-identically'
import type { EditorState } from './editor-state'

/** A setting that is being typed counts as finished after this pause. */
const TYPING_PAUSE_MS = 1200
const NOTICE_MS = 6000

/** Decides when the editor’s plumbing runs. It waits for the definitions of the bricks, and for the end of typing. */
export interface Plumber {
  /** Runs `commit`, and notes that its edit is owed plumbing. */
  track: (commit: () => void, merge: string | undefined) => void
  /** Does the plumbing that is owed, unless definitions are still loading. */
  run: () => void
  runAfterPause: () => void
  /** Tells of any other edit. One that changes wires in an undo step of its own, such as a restored version, drops what is owed. */
  noteEdit: (before: Graph, merge: string | undefined) => void
  cancel: () => void
}

/** `amend` replaces the present graph, so that the plumbing is part of the user’s undo step. */
export function makePlumber(get: () => EditorState, loaded: () => typeof plumb | undefined, amend: (graph: Graph) => void): Plumber {
  let owed: { before: Graph; past: readonly Graph[]; merge: string | undefined } | undefined
  let timer: ReturnType<typeof setTimeout> | undefined
  function cancel() {
    clearTimeout(timer)
    owed = undefined
  }
  function run() {
    const { history, bricks, catalogue } = get()
    const plumbEdit = loaded()
    if (!owed || !plumbEdit || bricks.some(isPlaceholderBrick)) return
    const { before, past } = owed
    cancel()
    const { graph, notices } = plumbEdit(before, history.present, catalogue, past)
    if (graph !== history.present) amend(graph)
    const [title, ...more] = new Set(notices)
    if (title)
      toast.info(title, { id: 'plumbing', isPassing: true, durationMs: NOTICE_MS, ...(more.length > 0 && { text: more.join(' ') }) })
  }
  return {
    track(commit, merge) {
      const earlier = owed
      const { present: before, past } = get().history
      commit()
      const { history, guide } = get()
      if (compilesIdentically(before, history.present)) return
      // Several bricks on an empty canvas are a workflow that was opened, and a guide builds its own plumbing.
      const isOpened = before.nodes.length === 0 && history.present.nodes.length > 1
      owed = isOpened || guide ? undefined : { before, past, ...earlier, merge }
    },
    run,
    runAfterPause() {
      clearTimeout(timer)
      timer = setTimeout(run, TYPING_PAUSE_MS)
    },
    noteEdit(before, merge) {
      const continuesStep = merge !== undefined && merge === owed?.merge
      if (!continuesStep && before.wires !== get().history.present.wires) cancel()
    },
    cancel,
  }
}
