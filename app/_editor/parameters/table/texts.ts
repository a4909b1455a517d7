const rows = (count: number) => (count === 1 ? '1 row' : `${count} rows`)

export const tableTexts = {
  rows,
  cell: (column: string, row: number) => `${column}, row ${row}`,
  remove: (key: string, row: number) => `Remove ${key || `row ${row}`}`,
  actions: 'Remove',
  add: (title: string) => `Add to ${title}`,
  addButton: 'Add',
  addPlaceholder: 'Type one, or paste a list',
  pairPlaceholder: 'Type ETH/USD, or paste a list',
  help: 'An empty cell uses the shared value.',
  added: (count: number) => `Added ${rows(count)}.`,
  removed: (key: string) => `Removed ${key || 'the row'}.`,
  skipped: ([first, ...others]: readonly string[]) =>
    others.length === 0
      ? `${first} is already listed, and was not changed.`
      : `${first} and ${others.length} more are already listed, and were not changed.`,
  tooMany: (count: number, max: number) => `Nothing was added: the table would have ${count} rows, and the limit is ${max}.`,
  tooWide: (line: number, columns: readonly string[]) =>
    `Nothing was added: line ${line} has more cells than the columns ${columns.join(', ')}.`,
  unknownColumn: (name: string, columns: readonly string[]) =>
    `Nothing was added: there is no column “${name}”. The columns are ${columns.join(', ')}.`,
  otherUnit: (column: string, given: string, unit: string | undefined) =>
    `Nothing was added: “${column}” is given in “${given}”. Convert it to ${unit ?? 'a plain number'}, and change the header.`,
  severalCells: 'Nothing was pasted: a cell takes one value. To add rows with their values, paste whole rows into the first column.',
  needsUnit: (column: string) => `Enter “${column}” with a unit, such as 5 min or 1 h.`,
  problem: (row: number, message: string) => `Row ${row}: ${message}`,
  moreProblems: (count: number) => `${count} more in other cells.`,
}
