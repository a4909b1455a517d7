/** A side of a merge: the local edit (`mine`), or the one that was saved elsewhere in the meantime (`theirs`). */
export type Side = 'mine' | 'theirs'

/** The kinds of merge conflict. */
export type MergeConflictKind =
  | 'whole'
  | 'removed'
  | 'brick'
  | 'brick-name'
  | 'setting'
  | 'wire'
  | 'targets'
  | 'pins'
  | 'note'
  | 'group'
  | 'parameter'
  | 'binding'
  | 'definition'
  | 'name'
  | 'summary'
  | 'tags'

/** A merge conflict: both sides changed the same thing differently. An undefined value means that it is absent or removed on that side. */
export interface MergeConflict {
  /** A stable key, which does not depend on how other conflicts are resolved. */
  key: string
  kind: MergeConflictKind
  /** The id of the brick, note or group in conflict. */
  id?: string
  /**
   * The path within the settings, note or group. For a wire it is the input port, for pins the output port, and for a parameter its label
   * and field.
   */
  path?: readonly (string | number)[]
  base: unknown
  mine: unknown
  theirs: unknown
  /** The side that is taken until the user chooses: the one that loses less, or else mine. */
  fallback: Side
  chosen: Side
}

/** The user’s resolutions: one side for all conflicts, or a side for each conflict’s key. */
export type Choices = Side | ReadonlyMap<string, Side>

/** Collects merge conflicts, and resolves each one with the user’s choice or its fallback. */
export class ConflictCollector {
  readonly conflicts: MergeConflict[] = []
  constructor(private readonly choices: Choices) {}

  /** Records a conflict, and returns the side to take. */
  decide({ fallback = 'mine', ...conflict }: Omit<MergeConflict, 'chosen' | 'fallback'> & { fallback?: Side }): Side {
    const chosen = typeof this.choices === 'string' ? this.choices : (this.choices.get(conflict.key) ?? fallback)
    this.conflicts.push({ ...conflict, fallback, chosen })
    return chosen
  }
}
