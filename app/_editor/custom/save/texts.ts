/** The fields that describe a custom brick. */
export const brickDetailsTexts = {
  name: 'Name',
  icon: 'Icon',
  help: 'Help',
  helpHint: 'What the brick does, and what its users must set.',
  inputs: 'Inputs',
  outputs: 'Outputs',
  none: 'None',
  portLabel: (side: 'inputs' | 'outputs', name: string) => `Label of the ${side === 'inputs' ? 'input' : 'output'} ${name}`,
} as const

/** The dialog that saves a selection as a custom brick. */
export const saveBrickTexts = {
  title: 'Save as brick',
  text: (n: number) =>
    `${n === 1 ? 'The selected brick becomes' : `The ${n} selected bricks become`} one custom brick, which your whole team finds under “My bricks”. The bundle id does not change.`,
  noName: 'Enter a name.',
  noSelection: 'The selected bricks are no longer in the workflow. Close this dialog, and select bricks again.',
  settings: 'Settings',
  settingsHint: 'Users of the brick can change the ticked settings. All others are fixed.',
  parameters: 'Parameters of this workflow',
  noSettings: 'These bricks have no settings.',
  submit: 'Save brick',
  refused: 'Could not save the brick',
  saved: (name: string) => `Saved “${name}” to My bricks`,
  notStored: 'Could not add it to My bricks',
  embedded: (name: string) =>
    `“${name}” is now a custom brick in this workflow. If it is not added to My bricks now, you can add it later from the palette.`,
  close: 'Close',
} as const

/** The Unpack command. */
export const unpackTexts = {
  refused: 'Could not unpack the brick',
  done: (n: number) => `Unpacked into ${n} ${n === 1 ? 'brick' : 'bricks'}.`,
} as const
