/** What a recovered deployment lacks, because only its installation had it. */
const LOST = [
  'Alert channels and thresholds. Until there is a channel, no alert is sent.',
  'Status pages. Their old public URLs return 404, so publish the new ones.',
  'Gas budgets. Without one, spending has no limit.',
  'Automatic archiving of bundles and evidence, and its storage.',
  'Saved workflows, and any secrets that the recovered deployments do not use.',
  'Sealed secrets. Nodes refuse the runs of a deployment whose seals are lost, until you run “phat deploy --seal” again.',
  'Members, API tokens and read-only links, which an admin creates.',
  'The URL in each webhook sender, if this installation has another one.',
]

/**
 * Lists what must be set up again after a recovery. An installation that had all of the recovered deployments was restored, and lacks only
 * what has changed since its backup.
 */
export const listLostSettings = (recovered: readonly { existsHere: boolean }[]): { heading: string; items: string[] } => ({
  heading: recovered.every(({ existsHere }) => existsHere)
    ? 'Nodes keep none of the following. Set up again what has changed since the backup:'
    : 'Nodes keep none of the following. Set up again what you used:',
  items: LOST,
})
