import { createStore, type StoreApi } from 'zustand/vanilla'
import type { Graph } from '@/engine/core'
import type { EditorStore } from '../state/store'
import { carryHistory } from '../versions/carry-history'
import { diffGraphs } from '../versions/diff/diff-graphs'
import { sayDiff } from '../versions/diff/diff-words'
import type { Choices } from '../versions/merge/clash'
import { mergeGraphs } from '../versions/merge/merge-graphs'
import { same } from '../versions/same'
import { type Draft, type Shelf, sentGraph, type Written } from './draft'
import { DraftKeeper } from './draft-keeper'
import type { Keeper, Kept, Neighbours, Refused, SaveOutcome } from './keeper'
import { conflictOver, type News, type SaveView } from './save-state'
import type { TabName } from './tab-name'

/** What a saver stands on; time and chance are handed in. */
export interface SaverParts {
  store: EditorStore
  keeper: Keeper
  shelf: Shelf
  now: () => number
  newSaveId: () => string
  /** Absent where no other tab can be: a name is made up. */
  tab?: TabName
  neighbours?: Neighbours
  /** What is shown was asked for, such as a template: new workflows that other tabs left behind wait for an empty canvas. */
  asked?: boolean
  /** Told when a new workflow has got its id. */
  onCreated?: (id: string) => void
  /** Told when others’ edits changed what is shown. */
  onNews?: (news: News) => void
}

const SAVE_AFTER_MS = 700
const RETRY_FIRST_MS = 1000
const MAX_RETRY_DELAY_MS = 30_000

/**
 * Saves every edit as a revision, soon after it is made. What the server does not have yet is also kept in this browser. A save whose
 * answer was lost is asked again before anything newer is sent, so that its own edits never come back as someone else’s. What others
 * saved meanwhile is merged; what cannot be merged is a conflict, and waits for an answer.
 */
export class Saver {
  readonly view: StoreApi<SaveView>
  /** The graph of the view’s revision; undefined while only its number is known. */
  private saved: Graph | undefined
  private sending: { graph: Graph; saveId: string; revision: number } | undefined
  private timer: ReturnType<typeof setTimeout> | undefined
  private busy = false
  private closed = false
  /** A later revision that was heard of while busy. */
  private heard: Kept | undefined
  private mayBeBehind = false
  private readonly drafts: DraftKeeper
  private readonly stops: (() => void)[]

  constructor(
    private readonly parts: SaverParts,
    id: string | undefined,
    revision: number,
  ) {
    this.saved = this.present
    this.drafts = new DraftKeeper(parts.shelf, parts.tab ?? { name: parts.newSaveId(), living: new Set() }, id)
    this.view = createStore(() => ({
      id,
      revision,
      save: id === undefined ? { state: 'nothing' as const } : { state: 'saved' as const, atMs: parts.now() },
    }))
    if (parts.asked) this.drafts.leaveRest()
    else this.takeUpNext()
    this.stops = [
      parts.store.subscribe((state, before) => {
        if (state.history.present !== before.history.present) this.changed()
      }),
      parts.neighbours?.hear((other, kept) => other === this.view.getState().id && this.hear(kept)) ?? (() => {}),
    ]
  }

  /** Whether leaving now would leave edits behind that only this browser has. */
  get unsaved(): boolean {
    const { save } = this.view.getState()
    return save.state !== 'saved' && save.state !== 'nothing'
  }

  /** Puts a template on the canvas. Where nothing is kept yet, that makes no workflow: the first change of it does. */
  begin(graph: Graph): void {
    if (this.view.getState().id === undefined && !this.busy) this.saved = graph
    this.parts.store.getState().commit({ graph, selection: [] })
  }

  /** Saves without waiting. */
  saveNow(): void {
    clearTimeout(this.timer)
    void this.push()
  }

  /** Writes down what waits to be kept in this browser: the page may end now. */
  keepNow(): void {
    this.drafts.flush()
  }

  /** The number of the revision that holds what is shown, once it is saved; undefined when it cannot be saved now. */
  async settled(): Promise<number | undefined> {
    this.saveNow()
    const over = () => !['dirty', 'saving'].includes(this.view.getState().save.state)
    if (!over())
      await new Promise<void>((resolve) => {
        const stop = this.view.subscribe(() => {
          if (!over()) return
          stop()
          resolve()
        })
      })
    const { save, revision } = this.view.getState()
    return save.state === 'saved' ? revision : undefined
  }

  /** Looks whether others saved meanwhile, and takes it over. */
  async check(): Promise<void> {
    const { id, revision } = this.view.getState()
    if (id === undefined || this.busy || this.sending || this.closed) return
    const kept = await this.parts.keeper.later(id, revision)
    if (kept) this.hear(kept)
  }

  /** After a conflict: what is merged by these choices goes on, as a revision after theirs. */
  resolve(choices: Choices): void {
    const { save } = this.view.getState()
    if (save.state === 'conflict') this.adopt(theirsOf(save), mergeGraphs(save.base, this.present, save.theirs, choices).graph)
  }

  /** After a conflict: this graph goes on whole, as a revision after theirs. */
  keepMine(): void {
    const { save } = this.view.getState()
    if (save.state === 'conflict') this.adopt(theirsOf(save), this.present)
  }

  /** After a conflict: theirs is shown; undo brings this one back. */
  takeTheirs(): void {
    const { save } = this.view.getState()
    if (save.state === 'conflict') this.adopt(theirsOf(save), save.theirs)
  }

  /** After a conflict: this graph becomes a workflow of its own, and theirs is shown here. Resolves with the copy’s id. */
  async saveCopy(): Promise<string | undefined> {
    const made = await this.parts.keeper.create({ ...this.present, name: `${this.present.name} (copy)`.slice(0, 120) })
    if (!('id' in made)) return undefined
    this.takeTheirs()
    return made.id
  }

  /** Ends saving; what is unsaved stays in this browser. */
  close(): void {
    this.closed = true
    clearTimeout(this.timer)
    this.keepNow()
    for (const stop of this.stops) stop()
  }

  private get present(): Graph {
    return this.parts.store.getState().history.present
  }

  /** Goes on with the newest draft that is left, as an edit of the revision it was made from. */
  private takeUpNext(): void {
    const { id } = this.view.getState()
    const draft = this.drafts.takeUp(id)
    if (!draft) return
    if (!same(draft.graph, this.present)) this.takeUp(draft)
    else {
      this.drafts.drop(id)
      this.takeUpNext()
    }
  }

  private takeUp(draft: Written): void {
    const { id, revision } = this.view.getState()
    const { sent } = draft
    this.mayBeBehind = true
    if (sent && id !== undefined) this.sending = { graph: sentGraph(draft), saveId: sent.saveId, revision: sent.revision }
    if (id !== undefined && draft.revision !== revision) {
      this.saved = undefined
      this.view.setState({ revision: draft.revision })
    }
    this.view.setState({ save: { state: 'dirty' } })
    this.parts.store.getState().commit({ graph: draft.graph })
    // Under this tab’s name, so that no other takes it up too.
    this.keepDraft(true)
    this.schedule(SAVE_AFTER_MS)
  }

  private changed(): void {
    const { id, save } = this.view.getState()
    const graph = this.present
    if (graph === this.saved && !this.sending) {
      if (save.state === 'dirty') this.rest()
      return
    }
    if (id === undefined && graph.nodes.length === 0 && save.state === 'nothing') return
    this.keepDraft()
    if (save.state === 'conflict' || save.state === 'refused') return
    if (save.state !== 'saving' && save.state !== 'waiting') this.view.setState({ save: { state: 'dirty' } })
    if (save.state !== 'waiting') this.schedule(SAVE_AFTER_MS)
  }

  private schedule(afterMs: number): void {
    clearTimeout(this.timer)
    if (!this.closed) this.timer = setTimeout(() => void this.push(), afterMs)
  }

  private async push(): Promise<void> {
    const { keeper } = this.parts
    const { save, id, revision } = this.view.getState()
    const graph = this.present
    if (this.busy || this.closed || save.state === 'conflict' || (graph === this.saved && !this.sending && id !== undefined)) return
    this.busy = true
    const tries = save.state === 'waiting' ? save.tries : 0
    this.view.setState({ save: { state: 'saving' } })
    // The same graph sent again is the same save, so that an answer lost on its way does not make two revisions.
    this.sending ??= { graph, saveId: this.parts.newSaveId(), revision }
    const { sending } = this
    if (id !== undefined) this.keepDraft(true)
    if (id === undefined) {
      const made = await this.create(graph)
      if (this.closed) return
      await this.settle(made.kind === 'saved' ? { kind: 'saved', revision: made.revision } : made, this.takeName(graph, made), tries)
    } else {
      const outcome = await keeper.save(id, sending.revision, sending.graph, sending.saveId)
      if (this.closed) return
      await this.settle(outcome, sending.graph, tries)
    }
    this.busy = false
    const { heard } = this
    this.heard = undefined
    if (heard) this.hear(heard)
    this.afterwards()
  }

  private async create(graph: Graph): Promise<{ kind: 'saved'; revision: number; name: string } | Refused> {
    const made = await this.parts.keeper.create(graph)
    if (!('id' in made)) return made
    this.drafts.drop(undefined)
    // What other tabs left behind were workflows of their own.
    this.drafts.leaveRest()
    this.view.setState({ id: made.id })
    this.parts.onCreated?.(made.id)
    return { kind: 'saved', revision: made.revision, name: made.name }
  }

  /** A new workflow is called as it was kept, also in what has been drawn since and in what undo brings back. */
  private takeName(sent: Graph, made: { kind: 'saved'; name: string } | Refused): Graph {
    if (made.kind !== 'saved' || made.name === sent.name) return sent
    const kept = { ...sent, name: made.name }
    const { present } = this
    const next = present === sent ? kept : present.name === sent.name ? { ...present, name: made.name } : present
    const state = this.parts.store.getState()
    if (next !== present) state.follow(carryHistory(state.history, next))
    return kept
  }

  private async settle(outcome: SaveOutcome, graph: Graph, tries: number): Promise<void> {
    const { id } = this.view.getState()
    if (outcome.kind === 'saved') {
      const { revision } = outcome
      this.saved = graph
      this.sending = undefined
      if (id !== undefined) this.parts.neighbours?.tell(id, { graph, revision, updatedMs: this.parts.now() })
      this.view.setState({ revision, save: { state: 'dirty' } })
      if (this.present !== graph) this.keepDraft()
      return
    }
    if (outcome.kind === 'stale') {
      this.sending = undefined
      await this.meet(outcome, tries)
      return
    }
    const { code, message, remedy } = outcome
    // Refused for good, it was not kept: what comes next is another save.
    if (!outcome.retry) this.sending = undefined
    this.view.setState({
      save: outcome.retry ? { state: 'waiting', code, message, remedy, tries: tries + 1 } : { state: 'refused', code, message, remedy },
    })
  }

  /** What is to be done once an answer has been dealt with. */
  private afterwards(): void {
    const { save } = this.view.getState()
    if (save.state === 'waiting') this.schedule(Math.min(MAX_RETRY_DELAY_MS, RETRY_FIRST_MS * 2 ** (save.tries - 1)))
    else if (save.state === 'dirty' && this.present === this.saved) this.rest()
    else if (save.state === 'dirty') this.schedule(SAVE_AFTER_MS)
  }

  /** Everything shown is kept. */
  private rest(): void {
    const { id } = this.view.getState()
    this.view.setState({ save: id === undefined ? { state: 'nothing' } : { state: 'saved', atMs: this.parts.now() } })
    this.drafts.drop(id)
    if (this.drafts.more) this.takeUpNext()
    // A save from before the page was closed may have been kept then, and others may have gone on from it.
    else if (this.mayBeBehind) {
      this.mayBeBehind = false
      void this.check()
    }
  }

  private hear(kept: Kept): void {
    const { save, revision } = this.view.getState()
    if (this.closed || kept.revision <= (save.state === 'conflict' ? save.revision : revision)) return
    if (this.busy || this.sending) this.heard = kept
    else if (save.state === 'conflict') this.view.setState({ save: conflictOver(save.base, kept) })
    else if (this.present === this.saved) this.followTo(kept)
    else void this.mergeWith(kept)
  }

  private async mergeWith(kept: Kept): Promise<void> {
    this.busy = true
    await this.meet(kept, 0)
    this.busy = false
    this.afterwards()
  }

  /** Nothing is unsaved: theirs is shown at once. */
  private followTo({ graph, revision }: Kept): void {
    const { store, onNews, now } = this.parts
    const before = this.present
    const state = store.getState()
    const unlike = !same(before, graph)
    this.saved = unlike ? graph : before
    this.view.setState({ revision, save: { state: 'saved', atMs: now() } })
    this.drafts.drop(this.view.getState().id)
    if (!unlike) return
    state.follow(carryHistory(state.history, graph))
    onNews?.({ kind: 'followed', words: sayDiff(diffGraphs(before, graph)) })
  }

  /** Something is unsaved here, and something was saved elsewhere. */
  private async meet(kept: Kept, tries: number): Promise<void> {
    const { id, revision } = this.view.getState()
    let base = this.saved
    if (!base && id !== undefined) {
      const read = await this.parts.keeper.read(id, revision)
      if (this.closed) return
      if ('graph' in read) base = read.graph
      else if (read.retry) {
        await this.settle(read, this.present, tries)
        return
      }
    }
    this.saved = base
    const { graph, clashes } = mergeGraphs(base, this.present, kept.graph)
    if (clashes.length > 0) {
      this.view.setState({ save: conflictOver(base, kept) })
      this.keepDraft()
    } else this.adopt(kept, graph)
  }

  /** Goes on from their revision with `merged`, as one step of undo. */
  private adopt({ graph: theirs, revision }: Kept, merged: Graph): void {
    const { store, onNews } = this.parts
    const mine = this.present
    const next = same(merged, mine) ? mine : same(merged, theirs) ? theirs : merged
    this.saved = same(next, theirs) ? next : theirs
    this.sending = undefined
    this.view.setState({ revision, save: { state: 'dirty' } })
    if (next === mine) this.changed()
    else {
      store.getState().commit({ graph: next })
      onNews?.({ kind: 'merged', words: sayDiff(diffGraphs(mine, next)) })
    }
    if (next !== this.saved) this.schedule(0)
  }

  private keepDraft(now = false): void {
    const { id, revision } = this.view.getState()
    const { sending, present: graph } = this
    const sent = sending && id !== undefined ? { saveId: sending.saveId, revision: sending.revision } : undefined
    const draft: Draft = {
      revision,
      graph,
      atMs: this.parts.now(),
      ...(sent && sending ? { sent: sending.graph === graph ? sent : { ...sent, graph: sending.graph } } : {}),
    }
    this.drafts.keep(id, draft, now)
  }
}

const theirsOf = ({ theirs, revision, updatedMs }: { theirs: Graph; revision: number; updatedMs: number }): Kept => ({
  graph: theirs,
  revision,
  updatedMs,
})
