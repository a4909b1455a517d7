import { canonicalDecimal } from '../../../../../bricks/kit/numbers/decimal'
import type { DecimalMark } from '../../../../../bricks/kit/numbers/written-number'
import { isMissingCell, type NumberCell, readNumberCell } from '../../../../workflow/source/table/number-cell'
import { countOf } from '../period'
import { CSV_CHOICES, type CsvAnswers, invalidCsv, nameColumn, OpenQuestion, quoteCell } from './answers'
import type { CsvColumn } from './columns'
import type { DataRow } from './rows'
import type { TimedRow } from './times'

export interface Point extends TimedRow {
  value: string
}

type Entry = { timed: TimedRow; cell: NumberCell }

const cite = ({ valueText, number }: DataRow): string => `${quoteCell(valueText)} in row ${number}`

/** Reads the rows’ values. Rows whose value is missing are left out, with a note. @throws {OpenQuestion | Fault} */
export function readValues(rows: readonly TimedRow[], column: CsvColumn, answers: CsvAnswers, notes: string[]): Point[] {
  const entries: Entry[] = []
  const missing: DataRow[] = []
  for (const timed of rows) {
    const { row } = timed
    const cell = readNumberCell(row.valueText)
    if (cell) entries.push({ timed, cell })
    else if (isMissingCell(row.valueText)) missing.push(row)
    else
      throw invalidCsv(
        `Row ${row.number}, ${nameColumn(column)}: ${quoteCell(row.valueText)} is not a number.`,
        'Write the number in full, empty the cell to leave a gap, or choose another column.',
      )
  }
  checkOneUnit(entries, column)
  const mark = chooseMark(entries, column, answers.decimal)
  const percent = entries.find(({ cell }) => cell.unit === '%')
  if (percent && answers.percent === undefined) throw percentQuestion(percent, mark, column)
  const [gap] = missing
  if (gap)
    notes.push(
      `The history has a gap for ${countOf(missing.length, 'row')} without a value, such as ${gap.valueText ? cite(gap) : `row ${gap.number}`}.`,
    )
  const scientific = entries.find(({ timed }) => /\de\+/i.test(timed.row.valueText))
  if (scientific) notes.push(`A spreadsheet may have rounded the values that have an exponent, such as ${cite(scientific.timed.row)}.`)
  return entries.map(({ timed: { row, timeMs, wallMs }, cell }) => {
    const number = cell[mark] ?? ''
    return { row, timeMs, wallMs, value: cell.unit === '%' && answers.percent === 'fraction' ? hundredth(number) : number }
  })
}

const hundredth = (decimal: string): string => canonicalDecimal(`${decimal}e-2`)

function checkOneUnit(entries: readonly Entry[], column: CsvColumn): void {
  const first = entries.find(({ cell }) => cell.unit !== '')
  const other = first && entries.find(({ cell }) => cell.unit !== '' && cell.unit !== first.cell.unit)
  if (other)
    throw invalidCsv(
      `In ${nameColumn(column)}, ${cite(first.timed.row)} and ${cite(other.timed.row)} have different units.`,
      'Convert the values to one unit.',
    )
}

function chooseMark(entries: readonly Entry[], column: CsvColumn, answer: string | undefined): DecimalMark {
  const trials = CSV_CHOICES.decimal
    .filter((mark) => answer === undefined || mark === answer)
    .map((mark) => ({ mark, invalidEntry: entries.find(({ cell }) => cell[mark] === undefined) }))
  const [fitting, other] = trials.filter(({ invalidEntry }) => !invalidEntry)
  if (!fitting) {
    const reasons = trials.map(
      ({ mark, invalidEntry }) => invalidEntry && `${cite(invalidEntry.timed.row)} is not a number with a decimal ${mark}`,
    )
    throw invalidCsv(`In ${nameColumn(column)}, ${reasons.join(', and ')}.`, 'Write all values with the same decimal mark, and choose it.')
  }
  const example = other && entries.find(({ cell }) => cell.point !== cell.comma)
  if (!example) return fitting.mark
  throw new OpenQuestion({
    setting: 'decimal',
    text: `Which number is ${cite(example.timed.row)}, ${nameColumn(column)}?`,
    choices: CSV_CHOICES.decimal.map((mark) => {
      const number = example.cell[mark] ?? ''
      const role = example.timed.row.valueText.includes(mark === 'point' ? '.' : ',') ? 'starts the decimals' : 'separates thousands'
      return { answer: mark, meaning: `${number} (the ${example.timed.row.valueText.includes(',') ? 'comma' : 'point'} ${role})` }
    }),
  })
}

function percentQuestion({ timed, cell }: Entry, mark: DecimalMark, column: CsvColumn): OpenQuestion {
  const number = cell[mark] ?? ''
  return new OpenQuestion({
    setting: 'percent',
    text: `Which number is ${cite(timed.row)}, ${nameColumn(column)}?`,
    choices: [
      { answer: 'fraction', meaning: `${hundredth(number)} (a fraction, as the spreadsheet stores it)` },
      { answer: 'number', meaning: `${number} (the number before the percent sign)` },
    ],
  })
}
