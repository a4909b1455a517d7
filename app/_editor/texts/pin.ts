/** The command that pins a brick’s output. */
export const pinTexts = {
  togglePin: 'Pin or unpin its output',
  custom: 'A custom brick cannot be pinned. Unpack it first.',
  oneBrick: 'Select one brick first.',
  noOutput: 'Start a dry run first, to get an output to pin.',
  pinSaid: 'Output pinned.',
  unpinSaid: 'Output unpinned.',
} as const
