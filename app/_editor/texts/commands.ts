/** Why a command is unavailable, and what commands announce. */
export const commandTexts = {
  refusals: {
    notNow: 'This command is not available right now.',
    failed: (act: string) => `${act} failed`,
    noBrick: 'The workflow has no bricks.',
    addFirst: 'Add a brick first.',
    addBoth: 'Add a trigger and a brick first.',
    addWrite: 'Add a brick that writes to a chain or sends a message first.',
    finishFirst: (step: string) => `The workflow is not complete. ${step}`,
    selectOne: 'Select one brick first.',
    selectSome: 'Select a brick first.',
    noProblem: 'No brick has a problem.',
    noDryRun: 'There is no dry run result.',
  },
  commandGroups: {
    bricks: 'In this workflow',
    goTo: (brick: string) => `Go to ${brick}`,
    add: 'Add',
    addBrick: (brick: string) => `Add ${brick}`,
  },
  fixes: {
    gone: 'This fix no longer applies, because the workflow has changed.',
    done: (fix: string) => `${fix}: done.`,
  },
  news: {
    compiles: 'The workflow compiles.',
    problems: (n: number) => `${n} ${n === 1 ? 'problem' : 'problems'}.`,
  },
} as const
