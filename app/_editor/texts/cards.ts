/** Texts of the bricks, wires and cards that the canvas draws. They load with the canvas. */
export const cardTexts = {
  canvas: 'Canvas',
  canvasKeys:
    'Tab moves between bricks. With Ctrl or Command, the arrow keys follow the wires. Slash adds a brick, Enter opens its settings, C connects it, arrows move it, Delete removes it. Question mark lists all shortcuts.',
  minimapName: 'Minimap',
  overview: (bricks: number, wires: number) =>
    `Overview of ${bricks} bricks and ${wires} wires. Use Find to go to a brick by name, or zoom in to edit bricks.`,
  names: {
    wire: (from: string, output: string, to: string, input: string) => `Wire from ${from}, ${output}, to ${to}, ${input}`,
    note: (text: string) => `Note: ${text}`,
    group: (name: string, bricks: number, folded: boolean) => `Group ${name}, ${bricks} bricks${folded ? ', collapsed' : ''}`,
  },
  hasWarning: 'Has a warning',
  nextRun: 'Next',
  neverRuns: 'never',
  ready: 'Ready',
  rowsReady: (count: number) => (count === 1 ? '1 row ready' : `${count} rows ready`),
  rowsFailed: ([first, ...others]: readonly string[]) => `${first}${others.length > 0 ? ` and ${others.length} more` : ''} failed`,
  items: (count: number) => `${count}\u00a0${count === 1 ? 'item' : 'items'}`,
  notRun: 'Not run',
  skipped: 'Skipped',
  done: 'Done',
  alike: (count: number) => `${count}\u00a0identical`,
  agreeOf: (agree: number, n: number, q: number) => `${agree} of ${n} agree, ${q} needed`,
  neededOf: (q: number, n: number) => `${q} of ${n} must agree`,
  agree: (agree: number, q: number) => `${agree} agree, ${q} needed`,
  zoneNotes: {
    worker: (n: number) => `runs on ${n} workers`,
    agreed: (q: number) => `one value from at least ${q}`,
    chain: () => 'once',
  },
  inWords: 'In words',
  sentences: {
    workers: (n: number) => `${n} workers`,
    each: (acts: string) => `each ${acts}`,
    takePart: 'take part',
    together: (acts: string, q: number, n: number) => `Together they ${acts}; ${q} of ${n} must agree.`,
    on: (signal: string) => `on “${signal}”`,
    repeats: (name: string, rows: number) =>
      `${name} repeats its steps for ${rows} more ${rows === 1 ? 'row' : 'rows'}, each with its own values.`,
    after: (acts: string) => `Then they ${acts}.`,
  },
  contracts: (n: number) => (n === 1 ? '1 contract' : `${n} contracts`),
  secrets: (n: number) => (n === 0 ? 'No secrets' : n === 1 ? '1 secret' : `${n} secrets`),
  nthOf: (n: number, of: number) => `${n} of ${of}`,
  customBrick: 'Custom brick',
  partlySkipped: 'Partly skipped',
} as const
