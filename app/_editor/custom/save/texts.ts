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
