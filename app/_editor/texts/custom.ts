/** The commands for custom bricks. Their dialogs have texts of their own, which load with them. */
export const customTexts = {
  custom: {
    save: 'Save as brick…',
    open: 'Open custom brick',
    unpack: 'Unpack',
    selectOne: 'Select one custom brick first.',
    showLibrary: 'Go to My bricks',
  },
} as const
