import { Fault } from '../../../../bricks/kit'
import { headerOf } from '../../../../bricks/kit/confirmed/html/open-html'
import { type PageTable, readPage } from '../../../../bricks/kit/confirmed/html/page-tables'
import { parsePath } from '../../../../bricks/kit/confirmed/path'
import { looksNumeric } from '../../../../bricks/kit/confirmed/read-value'
import type { SourceChoices } from '../choices'
import { isPlainNumber } from '../fields'

const MAX_HEADER_ROWS = 5

/** A table that may hold data. `number` is the choice that selects it in this response. */
interface DataTable {
  table: PageTable
  number: number
  label: string
  headerRows: number
}

/** A web page and the table that is read. `candidates` are the tables that fit the choices, the largest first. */
export interface Page extends DataTable {
  all: PageTable[]
  offered: DataTable[]
  candidates: DataTable[]
  dateLine?: string
}

/** Finds the chosen table of a page, or else the one with the most numbers among those with the chosen column. @throws {Fault} */
export function chooseTable(text: string, { table: chosen, headerRow, value = '', as }: SourceChoices): Page {
  const { title, tables: all } = readPage(text)
  const numbers = new Map(
    all.map((table) => [
      table,
      table.rows
        .slice(0, 50)
        .flat()
        .slice(0, 500)
        .filter((cell) => looksNumeric(cell?.text)).length,
    ]),
  )
  // Pages also use tables for their layout and their forms.
  const isData = (table: PageTable) =>
    table.rows.some((row) => row.length > 1 || row[0]?.isHeader) &&
    (numbers.get(table) || ((as === 'text' || table.rows[0]?.every((cell) => cell?.isHeader)) && table.rows.length > 1))
  const offered = all.filter(isData).map((table, at): DataTable => {
    const label = [
      table.titles[0],
      headerOf(table, countHeaderRows(table) || 1)
        .filter(Boolean)
        .join(', '),
    ].flatMap((part) => part?.slice(0, 50) || [])
    return {
      table,
      number: at + 1,
      label: `${at + 1}. ${label.join(': ')}${table.isHidden ? ' (hidden)' : ''}`,
      headerRows: headerRow ?? countHeaderRows(table),
    }
  })
  if (offered.length === 0)
    throw new Fault('not_json', `The response is a web page${title && ` (“${title}”)`} without a table of data.`, {
      remedy:
        'It may be a login or an error page, or load its data with a script. Use the URL of the data itself, with an API key if it needs one.',
    })
  const column = String(parsePath(value)?.at(-1) ?? value)
  const named = offered.filter(({ table, headerRows }) => column !== '' && headerOf(table, headerRows).includes(column))
  const sizeOf = ({ table }: DataTable) => (table.isHidden ? 0 : (numbers.get(table) ?? 0))
  const candidates = chosen
    ? offered.slice(chosen - 1, chosen)
    : (named.length > 0 ? named : offered).toSorted((a, b) => sizeOf(b) - sizeOf(a))
  if (candidates[0]) return { ...candidates[0], all, offered, candidates }
  throw new Fault('bad_confirmation', `The web page has no table ${chosen}.`, { remedy: `Choose a table from 1 to ${offered.length}.` })
}

/** Counts the rows that are marked as headers. Without such marks, a first row without numbers is one, with the rows that it spans. */
function countHeaderRows({ rows }: PageTable): number {
  const top = rows.slice(0, MAX_HEADER_ROWS + 1)
  const marked = top.findIndex((row, at) => row.some((cell) => cell?.text && !cell.isHeader) || (at > 0 && new Set(row).size === 1))
  if (marked > 0) return marked
  // A table of names and values has a header cell at the start of each row.
  if (top.every(([name, value]) => name?.isHeader && value && !value.isHeader)) return 0
  const continues = (at: number) =>
    at === 0 || new Set(top[at - 1]).size < (top[at - 1]?.length ?? 0) || top[at]?.some((cell) => top[0]?.includes(cell))
  return Math.max(
    0,
    top.findIndex((row, at) => !continues(at) || row.some((cell) => isPlainNumber(cell?.text))),
  )
}
