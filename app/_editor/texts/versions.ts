/** A number with its noun in the singular or plural. */
export const count = (n: number, one: string, many = `${one}s`): string => `${n.toLocaleString('en-US')} ${n === 1 ? one : many}`

/** The commands for versions, and the descriptions of how two versions differ. */
export const versionsTexts = {
  versions: {
    title: 'Versions',
    name: 'Name this version…',
  },
  diff: {
    bricksAdded: (n: number) => `${count(n, 'brick')} added`,
    bricksRemoved: (n: number) => `${count(n, 'brick')} removed`,
    bricksChanged: (n: number) => `${count(n, 'brick')} changed`,
    bricksMoved: (n: number) => `${count(n, 'brick')} moved`,
    wiresAdded: (n: number) => `${count(n, 'wire')} added`,
    wiresRemoved: (n: number) => `${count(n, 'wire')} removed`,
    notesChanged: (n: number) => `${count(n, 'note')} changed`,
    groupsChanged: (n: number) => `${count(n, 'group')} changed`,
    renamed: 'renamed',
    about: 'summary or tags changed',
    more: 'more',
    none: 'no difference',
    name: (before: string, after: string) => `Renamed from “${before}” to “${after}”`,
    summary: 'Summary changed',
    tags: 'Tags changed',
    added: (what: string) => `${what} added`,
    removed: (what: string) => `${what} removed`,
    moved: (what: string) => `${what} moved`,
    replaced: (before: string, after: string) => `${before} became ${after}`,
    newVersion: (what: string, n: number) => `${what} is version ${n} now`,
    settings: (what: string, n: number) => `${what}: ${count(n, 'setting')} changed`,
    off: (what: string) => `${what} switched off`,
    on: (what: string) => `${what} switched on`,
    targets: (what: string) => `${what} writes elsewhere`,
    pins: (what: string) => `Pinned values of ${what} changed`,
    wire: (from: string, to: string) => `Wire from ${from} to ${to}`,
    note: (text: string) => `Note “${text}”`,
    emptyNote: 'Empty note',
    group: (name: string) => `Group “${name}”`,
    changed: (what: string) => `${what} changed`,
  },
} as const
