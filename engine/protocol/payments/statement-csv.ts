import { type CsvCell, UTF8_BOM, writeCsv } from '../record/write-csv'
import { formatStatementTime, STATE_NAMES, type StatementEntry } from './statement'

type Transfer = NonNullable<StatementEntry['transfers']>[number]

const asValue = (value: string | null | undefined): CsvCell => (value ? { value } : null)

const COLUMNS: Readonly<Record<string, (entry: StatementEntry, transfer: Transfer | undefined) => CsvCell>> = {
  date_utc: ({ dateMs }) => asValue(formatStatementTime(dateMs)),
  id: ({ id }) => id,
  round: ({ round }) => round,
  recipient: (_, transfer) => transfer?.recipient ?? null,
  asset: (_, transfer) => transfer?.unit ?? null,
  amount: (_, transfer) => asValue(transfer?.amount),
  state: ({ state }) => STATE_NAMES[state],
  cause: ({ cause }) => cause,
  transaction: ({ transaction }) => transaction,
  note: ({ note }) => note,
  chain: ({ chain }) => chain,
  safe: ({ safe }) => safe,
  job: ({ jobName }) => jobName,
  token: (_, transfer) => transfer?.token ?? null,
  // A spreadsheet keeps 15 digits of a number, so this column is text, and stays exact.
  base_units: (_, transfer) => transfer?.baseUnits ?? null,
  id_hash: ({ idHash }) => idHash,
}

export const STATEMENT_CSV_HEADER = UTF8_BOM + writeCsv([Object.keys(COLUMNS)])

/** Writes one line for each transfer of these payments, and one for a payment without any. */
export function writeStatementLines(entries: readonly StatementEntry[]): string {
  const columns = Object.values(COLUMNS)
  const lines = entries.flatMap((entry) => {
    const transfers = entry.transfers?.length ? entry.transfers : [undefined]
    return transfers.map((transfer) => columns.map((cellOf) => cellOf(entry, transfer)))
  })
  return writeCsv(lines)
}
