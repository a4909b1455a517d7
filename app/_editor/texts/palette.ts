/** The list of bricks and the picker. */
export const paletteTexts = {
  palette: {
    label: 'Bricks',
    search: 'Add a brick',
    nothing: (text: string) => `No bricks match “${text}”.`,
    all: (n: number) => `All ${n} bricks`,
    fold: 'Collapse the palette',
    open: 'Expand the palette',
    added: (brick: string, to: string | undefined) => `Added ${brick}${to === undefined ? '' : `, connected to ${to}`}.`,
    sections: {
      trigger: 'Trigger',
      observe: 'Observe',
      transform: 'Transform',
      agree: 'Agree',
      flow: 'State and flow',
      settle: 'Write and notify',
    },
  },
  picker: {
    title: 'Add a brick here',
    placeholder: 'Search bricks',
    nothing: 'No bricks match.',
    misfit: 'Does not fit here. Added without a wire.',
    connected: (brick: string) => `Added ${brick}, connected.`,
  },
} as const
