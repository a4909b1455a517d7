/** The commands that open the help sheet and the tour. */
export const helpTexts = {
  help: {
    open: 'Shortcuts and help',
    tour: 'Take the tour',
  },
} as const
