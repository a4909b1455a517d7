/** The texts of the stress test. */
export const stressTexts = {
  title: 'Stress test',
  intro:
    'Shows which corrupted responses would reach the chain, and which true events would not. Sources are requested once; nothing is written and no message is sent.',
  run: 'Run stress test',
  running: 'Testing corrupted responses…',
  failed: 'The stress test could not run',
  same: 'Same result',
  refused: 'Refused',
  reached: 'Reaches the chain',
  stops: (count: number) => (count === 1 ? 'Stops 1 case' : `Stops ${count} cases`),
  showAll: (count: number) => `Show all ${count}`,
  noGuard: 'No guard found',
  apply: 'Add guard',
  applied: (title: string) => `Applied: ${title}.`,
  enterUrl: 'Enter the URL of the second source.',
  undo: 'Undo',
  again: 'Run again',
  help: 'How cases are judged',
  events: 'Crash, rally and depeg',
} as const
