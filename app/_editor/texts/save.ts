/** How a workflow is kept, and what happens when two people edit it. */
export const saveTexts = {
  save: {
    nothing: 'Nothing to save yet',
    saving: 'Saving',
    dirty: 'Not saved yet',
    saved: 'Saved',
    local: 'Kept in this browser',
    offline: 'Not saved, trying again',
    conflict: 'Changed elsewhere',
    failed: 'Not saved',
  },
  elsewhere: {
    merged: 'Merged with changes made elsewhere',
    followed: 'Brought up to date',
    words: (words: string) => `${words.charAt(0).toUpperCase()}${words.slice(1)}.`,
    undo: 'Undo brings yours back alone.',
  },
} as const
