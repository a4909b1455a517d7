/** Whose edit: the one on this screen, or the one that was saved elsewhere meanwhile. */
export type Side = 'mine' | 'theirs'

/** What two edits cannot both have. */
export type ClashKind =
  | 'whole'
  | 'removed'
  | 'brick'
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

/** Two edits of one thing. Values are what each side has; undefined is nothing, or removed. */
export interface Clash {
  /** The same for the same thing, whatever is chosen elsewhere. */
  key: string
  kind: ClashKind
  /** The brick, note or group it is about. */
  id?: string
  /** Where in the settings or part; for a wire the input’s port, for pins the output’s; for a parameter its label and field. */
  path?: readonly (string | number)[]
  base: unknown
  mine: unknown
  theirs: unknown
  /** What is taken while nobody chose: what keeps more, else mine. */
  fallback: Side
  chosen: Side
}

/** What was chosen: one side for all, or by the clash’s key. */
export type Choices = Side | ReadonlyMap<string, Side>

/** Collects clashes and answers each with what was chosen for it. */
export class Ledger {
  readonly clashes: Clash[] = []
  constructor(private readonly choices: Choices) {}

  /** Notes a clash; gives the side to take. */
  decide({ fallback = 'mine', ...clash }: Omit<Clash, 'chosen' | 'fallback'> & { fallback?: Side }): Side {
    const chosen = typeof this.choices === 'string' ? this.choices : (this.choices.get(clash.key) ?? fallback)
    this.clashes.push({ ...clash, fallback, chosen })
    return chosen
  }
}
