/** Texts of the card that shows a deployed version’s workflow. */
export const deployedGraphTexts = {
  title: 'Deployed workflow',
  hint: (version: number) => `version ${version}`,
  choose: 'Workflow version',
  version: (version: number) => `Version ${version}`,
  bricks: (version: number) => `Bricks of version ${version}`,
  failed: 'The workflow did not load',
  press: 'Select a brick to see its settings.',
  fromBundle: 'Rebuilt from the signed bundle, because this version’s layout and notes were not stored.',
  save: 'Workflow file',
  settings: (title: string) => `Settings of ${title}`,
  defaults: 'All settings are the brick’s defaults.',
  inside: (count: number) => `Bricks inside (${count})`,
  empty: 'empty',
  disabled: 'disabled',
  wired: (node: string, port: string) => `← ${node}.${port}`,
  notes: 'Notes',
} as const
