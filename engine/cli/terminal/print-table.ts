import { oneLine } from './safe-console'

/** Prints rows in aligned columns. Put text of any length or script in the last column, which is not padded. */
export function printTable(rows: readonly (readonly string[])[]): void {
  const widths: number[] = []
  for (const row of rows) for (const [at, cell] of row.entries()) widths[at] = Math.max(widths[at] ?? 0, cell.length)
  for (const row of rows)
    console.log(oneLine(row.map((cell, at) => (at < row.length - 1 ? cell.padEnd(widths[at] ?? 0) : cell)).join('  ')).trimEnd())
}
