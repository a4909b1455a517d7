export const instanceTexts = {
  about: (version: number) => `Custom brick · version ${version}`,
  open: 'Open',
  unpack: 'Unpack',
  noSettings: 'This custom brick has no parameters.',
  showInside: 'Show the brick inside',
  results: {
    title: 'Dry run by row',
    stale: 'Changed since the run',
    failed: (count: number) => `${count} failed`,
    states: { ok: 'passed', skipped: 'skipped', fault: 'failed' },
  },
  times: (title: string, count: number) => (count === 1 ? title : `${title} × ${count}`),
  targets: 'Writes to',
  target: {
    chain: 'Target chain',
    contract: 'Target contract',
    noContract: 'Not set',
    standard: 'The default chain',
    fixed: 'The chain in its settings',
    help: 'You can choose another one when you deploy.',
  },
}
