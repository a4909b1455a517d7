export const instanceTexts = {
  about: (version: number) => `Custom brick · version ${version}`,
  open: 'Open',
  unpack: 'Unpack',
  noSettings: 'This custom brick has no parameters.',
  showInside: 'Show the brick inside',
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
