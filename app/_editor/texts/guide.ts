/** The command that reopens the guide, and the list of what a workflow lacks before it can be deployed. */
export const guideTexts = {
  guide: { show: 'Show guide', inDryRun: 'The guide is hidden while a dry run is shown.' },
  missing: {
    title: 'Before it can be deployed',
    short: (n: number) => (n === 1 ? '1 thing is missing' : `${n} things are missing`),
    problem: (brick: string | undefined, message: string) => (brick === undefined ? message : `${brick}: ${message}`),
  },
} as const
