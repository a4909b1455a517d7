/** The command that pins a brick’s output. */
export const pinTexts = {
  togglePin: 'Pin or unpin its output',
  oneBrick: 'Select one brick first.',
  noOutput: 'A dry run must first bring an output.',
  pinSaid: 'Output pinned.',
  unpinSaid: 'Output no longer pinned.',
} as const
