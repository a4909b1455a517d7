import { helpTexts } from './help'

/** The help sheet. */
export const helpSheetTexts = {
  ...helpTexts.help,
  title: 'Shortcuts',
  text: 'Every act has a name: find it with the command list, or press its keys.',
  mouse: 'With the mouse',
  mouseLines: [
    'Drag from port to port to draw a wire; into empty space to pick the next brick.',
    'Drag over empty space to select; hold Space, or use the middle button or two fingers, to move the view.',
    'Hold Ctrl and scroll, or pinch, to zoom.',
    'Right-click a brick, a wire or the canvas for what can be done with it.',
    'Drop a graph file anywhere to import it.',
  ],
  touch: 'With fingers or a trackpad',
  touchLines: [
    'On a screen one finger moves the view; on a trackpad two fingers do.',
    'Pinch to zoom.',
    'Tap a brick to select it, drag it to move it; its settings open from the lower edge.',
    'Tap one port, then another, to draw a wire between them.',
    'Hold a brick for its menu.',
  ],
  search: 'Search commands and keys',
  nothing: (text: string) => `Nothing with “${text}”.`,
} as const
