/** Texts of the canvas and its overlays. */
export const canvasTexts = {
  untitled: 'Untitled',
  minimap: { shown: 'Minimap shown.', hidden: 'Minimap hidden.' },
  hasProblem: 'Has a problem',
  problemKinds: { unfinished: 'Unfinished', wrong: 'Has a problem', warning: 'Has a warning' },
  toDo: 'To do',
  hosts: (n: number) => (n === 1 ? '1 host' : `${n} hosts`),
  chains: (n: number) => (n === 1 ? '1 chain' : `${n} chains`),
  problemCount: (n: number) => (n === 0 ? 'No problems' : n === 1 ? '1 problem' : `${n} problems`),
  copyBundleId: 'Copy bundle id',
  compiles: 'Compiles',
  zoom: { in: 'Zoom in', out: 'Zoom out', fit: 'Fit to view', tidy: 'Tidy up', reset: 'Zoom to 100\u00a0%', bar: 'View' },
} as const
