const MAX_LISTED = 3

/** Joins names as “A, B and C”, and counts those beyond the first few. */
function listOf(names: readonly string[]): string {
  const rest = names.length - MAX_LISTED
  const shown = rest > 0 ? [...names.slice(0, MAX_LISTED), `${rest} more`] : names
  return shown.length > 1 ? `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}` : shown.join('')
}

/** The conditions of a brick: the notice that one was lost, and the question about a second one. */
export const conditionTexts = {
  condition: (brick: string, branch: string | undefined, detail: string | undefined) =>
    `${branch === undefined ? '' : `“${branch}” of `}${brick}${detail ? ` (${detail})` : ''}`,
  neverRuns: (one: string, other: string) =>
    `This brick never runs, because it needs both ${one} and ${other}. Take its value and its signal from the same branch.`,
  idle: {
    message: 'This condition decides nothing yet. Make a write or message wait for it, or remove it.',
    fix: (write: string) => `Make ${write} wait for this condition`,
  },
  weakened: {
    title: (writes: readonly string[]) => `${listOf(writes)} lost a condition`,
    text: (writeCount: number, conditions: readonly string[]) =>
      `${writeCount === 1 ? 'It' : 'They'} can now run without ${listOf(conditions)}.`,
    undo: 'Undo',
    undone: 'The edit was undone.',
    cannotUndo: 'Later edits changed the same bricks',
    undoInSteps: 'Use Undo in the toolbar to go back step by step.',
  },
  chain: {
    title: (brick: string) => `${brick} now waits for both conditions`,
    text: (old: string, added: string) => `It runs only on ${old} and ${added}. One of these bricks now starts the other.`,
  },
  implied: {
    title: (brick: string) => `${brick} keeps its condition`,
    text: (old: string, added: string) => `It waits for ${old}, which already comes after ${added}.`,
  },
  question: {
    title: (brick: string) => `When should ${brick} run?`,
    text: (old: string, added: string) => `It already waits for ${old}, and you are adding ${added}.`,
    exclusive: 'These two never happen in the same run.',
    unchainable: 'Neither of them can wait for the other.',
    both: 'When both hold',
    alsoAffects: (bricks: readonly string[]) => `${listOf(bricks)} will then also depend on both, and run less often.`,
    either: 'When either holds',
    eitherNote: 'A Merge brick joins the two signals.',
    replace: 'Only on the new signal',
    replaceNote: (old: string) => `The wire from ${old} is removed.`,
    cancel: 'Cancel',
    outdated: 'The workflow has changed meanwhile. Draw the wire again.',
  },
} as const
