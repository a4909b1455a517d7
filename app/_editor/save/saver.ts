import type { StoreApi } from 'zustand/vanilla'
import { truncate } from '@/bricks/kit'
import type { Graph } from '@/engine/core'
import type { Choices } from '../versions/merge/merge-conflict'
import { Autosave } from './autosave'
import { mergeCode } from './merge-code'
import { type SaverDeps, SaveSession } from './save-session'
import type { Conflict, SaveView } from './save-state'

/**
 * The editor's interface to saving. Every edit is saved as a revision shortly after it is made (`Autosave`), and is also stored in this
 * browser until the server has it (draft-recovery.ts). Revisions saved elsewhere are merged (`RemoteChanges`). Edits that cannot be merged
 * are a conflict, and saving pauses until the user resolves it.
 */
export class Saver {
  readonly view: StoreApi<SaveView>
  private readonly session: SaveSession
  private readonly autosave: Autosave
  private readonly unsubscribes: (() => void)[]

  constructor(deps: SaverDeps, id: string | undefined, revision: number) {
    this.session = new SaveSession(deps, id, revision)
    this.view = this.session.view
    this.autosave = new Autosave(this.session)
    if (deps.asked) this.session.drafts.stopClaiming()
    else this.autosave.restoreDraft()
    this.unsubscribes = [
      deps.store.subscribe((state, before) => {
        if (state.history.present !== before.history.present) this.autosave.onEdit()
      }),
      deps.tabChannel?.onMessage((other, stored) => other === this.view.getState().id && this.autosave.remote.receive(stored)) ??
        (() => {}),
    ]
  }

  /** Whether there are edits that only this browser has. */
  get unsaved(): boolean {
    const { save } = this.view.getState()
    return save.state !== 'saved' && save.state !== 'nothing'
  }

  /** Saves without waiting for the debounce or the backoff. */
  saveNow(): void {
    this.autosave.cancel()
    void this.autosave.save()
  }

  /** Flushes the pending draft to browser storage. Call this when the page may be about to close. */
  flushDraftNow(): void {
    this.session.drafts.flush()
  }

  /** Saves immediately and resolves with the revision that holds the graph shown, or with undefined if the save failed. */
  async settled(): Promise<number | undefined> {
    this.saveNow()
    const isSettled = () => !['dirty', 'saving'].includes(this.view.getState().save.state)
    if (!isSettled())
      await new Promise<void>((resolve) => {
        const unsubscribe = this.view.subscribe(() => {
          if (!isSettled()) return
          unsubscribe()
          resolve()
        })
      })
    const { save, revision } = this.view.getState()
    return save.state === 'saved' ? revision : undefined
  }

  /** Polls the server for a revision that was saved elsewhere, and applies it. */
  check(): Promise<void> {
    return this.autosave.remote.poll()
  }

  /** Resolves a conflict by merging with these choices. The result is saved as the revision after the remote revision. */
  resolve(choices: Choices): void {
    // A conflict is found by a merge, so the code has loaded.
    const code = mergeCode()
    if (code) this.endConflict(({ base, theirs }) => code.mergeGraphs(base, this.session.present, theirs, choices).graph)
  }

  /** Resolves a conflict by saving the local graph unchanged as the revision after the remote revision. */
  keepMine(): void {
    this.endConflict(() => this.session.present)
  }

  /** Resolves a conflict by showing the remote graph. Undo restores the local graph. */
  takeTheirs(): void {
    this.endConflict(({ theirs }) => theirs)
  }

  /** Resolves a conflict by saving the local graph as a new workflow and showing the remote graph here. Returns the id of the copy. */
  async saveCopy(): Promise<string | undefined> {
    const { present, deps } = this.session
    const created = await deps.backend.create({ ...present, name: truncate(`${present.name} (copy)`, 120) })
    if (!('id' in created)) return undefined
    this.takeTheirs()
    return created.id
  }

  /** Stops saving. Unsaved edits stay in this browser as a draft. */
  close(): void {
    this.session.closed = true
    this.autosave.cancel()
    this.flushDraftNow()
    for (const unsubscribe of this.unsubscribes) unsubscribe()
  }

  private endConflict(choose: (conflict: Conflict) => Graph): void {
    const { save } = this.view.getState()
    if (save.state === 'conflict') this.autosave.remote.rebase({ graph: save.theirs, revision: save.revision }, choose(save))
  }
}
