/** A number with its noun in the singular or plural. */
export const count = (n: number, one: string, many = `${one}s`): string => `${n.toLocaleString('en-US')} ${n === 1 ? one : many}`

/** The commands for versions, and the summary of how two versions differ. */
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
    parametersChanged: (n: number) => `${count(n, 'parameter')} changed`,
    definitionsChanged: 'custom bricks changed',
    renamed: 'renamed',
    about: 'summary or tags changed',
    more: 'more',
    none: 'no difference',
  },
} as const
