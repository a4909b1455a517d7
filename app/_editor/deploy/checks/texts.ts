/** Texts of the deploy sheet’s line of checks. */
export const checkTexts = {
  title: 'Checks',
  dryRun: (status: string) => `Dry run: ${status}`,
  stress: (status: string) => `Stress test: ${status}`,
  running: 'running',
  dryRunIs: {
    none: 'not run',
    passed: 'passed',
    refused: 'refused',
    old: 'outdated',
    sample: 'sample data',
    mocked: 'mock data',
    faults: 'simulated faults',
  },
  dryRunMeans: {
    passed: (time: string) => `The dry run passed at ${time}.`,
    refused: (time: string) => `The dry run at ${time} was refused.`,
    old: (time: string) => `The workflow was edited after the dry run at ${time}.`,
    sample: (time: string) => `The dry run at ${time} used sample data, not real data.`,
    mocked: (time: string) => `The dry run at ${time} used mock data, not real data.`,
    faults: (time: string) => `The dry run at ${time} used simulated faults.`,
  },
  stressWaits: (method: string) => `The stress test would send this workflow’s ${method} request, so it does not start by itself.`,
  stressIs: {
    safe: 'passed',
    reached: 'bad data gets through',
    missed: 'real moves get blocked',
    inconclusive: 'no result',
    idle: 'not tested',
    'no-sources': 'no sources',
    incomplete: 'no findings',
  },
  stressIdle:
    'With today’s data, the workflow writes and sends nothing, as is normal while its condition is false. So the stress test has no write to check.',
  untested: (subjects: readonly string[]) => `The stress test did not cover ${subjects.join(', or ')}.`,
} as const
