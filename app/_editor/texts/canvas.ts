/** Texts of the canvas and its overlays. */
export const canvasTexts = {
  untitled: 'Untitled',
  minimap: { shown: 'Minimap shown.', hidden: 'Minimap hidden.' },
  hasProblem: 'Has a problem',
  hosts: (n: number) => (n === 1 ? '1 host' : `${n} hosts`),
  chains: (n: number) => (n === 1 ? '1 chain' : `${n} chains`),
  problemCount: (n: number) => (n === 0 ? 'No problems' : n === 1 ? '1 problem' : `${n} problems`),
  copyBundleId: 'Copy bundle id',
  compiles: 'Compiles',
  doesNotCompile: 'Does not compile',
  zoom: { in: 'Zoom in', out: 'Zoom out', fit: 'Fit to view', tidy: 'Tidy up', reset: 'Zoom to 100\u00a0%', bar: 'View' },
} as const
