/** What is said around the drawing of a version. */
export const drawingTexts = {
  title: 'Drawing',
  hint: (version: number) => `that version ${version} came from`,
  choose: 'Version of the drawing',
  version: (version: number) => `Version ${version}`,
  bricks: (version: number) => `Bricks of version ${version}`,
  failed: 'The drawing cannot be shown',
  press: 'Press a brick for its settings.',
  fromBundle: 'Drawn from the signed bundle: places and notes of this version were not kept.',
  save: 'Graph file',
  settings: (title: string) => `Settings of ${title}`,
  defaults: 'All settings are the brick’s defaults.',
  disabled: 'disabled',
  wired: (node: string, port: string) => `← ${node}.${port}`,
  notes: 'Notes',
} as const
