const quoted = (labels: readonly string[]) => labels.map((label) => `“${label}”`).join(', ')

/** What a custom brick or a shared workflow reaches. */
export const reachTexts = {
  title: 'What it reaches',
  source: 'Computed from the bricks inside, not from the author’s description.',
  hosts: 'Hosts',
  reads: 'Chains it reads',
  writes: 'Chains it writes to',
  secrets: 'Secrets it sends',
  scripts: 'Scripts',
  none: 'None',
  noneKnown: 'None found, but see the warning above',
  unnamed: { hosts: 'Not set yet', reads: 'Not set yet', writes: 'The chain that you choose when you deploy', secrets: '' },
  answers: 'The chain that the request comes from',
  hasScript: (ids: readonly string[]) => `Contains a Script: ${ids.join(', ')}`,
  parameters: (labels: readonly string[]) => `Depends on the ${labels.length === 1 ? 'parameter' : 'parameters'} ${quoted(labels)}.`,
  secretParameters: (labels: readonly string[]) => `Where it is sent depends on ${quoted(labels)}.`,
  inputs: (labels: readonly string[]) =>
    `What it sends there depends on the ${labels.length === 1 ? 'input' : 'inputs'} ${quoted(labels)}.`,
  sentTo: (hosts: readonly string[]) => `Sent to ${hosts.join(', ')}.`,
  disabled: 'Only if a disabled brick is enabled.',
  gaps: {
    refused: (subjects: string) => `The custom bricks cannot be expanded, so what they reach cannot be determined. ${subjects}`,
    unknown: (subjects: string) => `This installation does not know these bricks, so what they reach cannot be determined: ${subjects}.`,
    invalid: (subjects: string) =>
      `These bricks have invalid or missing settings, so their hosts, chains and secrets cannot be determined: ${subjects}.`,
    mismatch: (subjects: string) =>
      `These settings differ from their parameters, whose values may reach other hosts and chains: ${subjects}.`,
    disabled: (subjects: string) => `These bricks are disabled, so whether they will run cannot be determined: ${subjects}.`,
  },
} as const
