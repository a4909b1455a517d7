import { basename } from 'node:path'
import { EXCHANGE_IDS } from '../../bricks/kit/exchanges'
import { Fault } from '../../bricks/kit/fault'
import { candleHistory } from '../analysis/backtest/history/candles/candle-history'
import { fetchCandlePage } from '../analysis/backtest/history/candles/fetch-page'
import { CANDLE_EXCHANGE_IDS } from '../analysis/backtest/history/candles/sources'
import { CSV_CHOICES, type CsvAnswers, type CsvQuestion } from '../analysis/backtest/history/csv/answers'
import { csvTooLarge, MAX_CSV_BYTES } from '../analysis/backtest/history/csv/decode'
import { readCsvHistory } from '../analysis/backtest/history/csv/read-csv'
import { demoHistory } from '../analysis/backtest/history/demo'
import { type LoadedHistory, MAX_HISTORY_DAYS } from '../analysis/backtest/history/history'
import type { Pair } from '../analysis/backtest/history/period'
import { runsHistory } from '../analysis/backtest/history/runs-history'
import { UsageError, wholeNumber } from './command'
import { readId } from './deploying/options'
import { withNetworkAccess } from './network-access'
import { readBytes } from './read-graph'
import { connect, REMOTE_HELP, REMOTE_OPTIONS } from './remote'

const stringOption = { type: 'string' } as const

/** The options that choose a backtest’s history. They include `--url` and `--token-file`. */
export const HISTORY_OPTIONS = {
  history: stringOption,
  days: stringOption,
  ...REMOTE_OPTIONS,
  'time-column': stringOption,
  'clock-column': stringOption,
  'value-column': stringOption,
  'date-order': stringOption,
  zone: stringOption,
  decimal: stringOption,
  percent: stringOption,
  duplicates: stringOption,
  'candle-time': stringOption,
} as const

/** The flag of each setting of a CSV file. */
const CSV_FLAGS = {
  timeColumn: 'time-column',
  clockColumn: 'clock-column',
  valueColumn: 'value-column',
  dateOrder: 'date-order',
  zone: 'zone',
  decimal: 'decimal',
  percent: 'percent',
  duplicates: 'duplicates',
  candleTime: 'candle-time',
} as const

const DEFAULT_DAYS = 30

export const HISTORY_HELP = `  --history SOURCE     demo, a CSV file, runs:DEPLOYMENT_ID, or an exchange: ${CANDLE_EXCHANGE_IDS.join(', ')}
  --days N             the last N days, 1 to ${MAX_HISTORY_DAYS} (default: ${DEFAULT_DAYS}, or all of a CSV file)

With runs:DEPLOYMENT_ID:
${REMOTE_HELP}

With a CSV file that can be read in several ways:
  --time-column C      the column of the times, by number or header
  --clock-column C     a separate column with the time of day, or none
  --value-column C     the column of the values
  --date-order ORDER   dmy, mdy or ymd
  --zone ZONE          the zone of times without one, such as Europe/Berlin or +02:00 (default: UTC)
  --decimal MARK       point or comma
  --percent AS         fraction (5% is 0.05) or number (5% is 5)
  --duplicates WHICH   first or last: the value that counts where rows share a time
  --candle-time WHICH  start or end: whether a row’s time is when its candle opens or closes`

type Values = { [Name in keyof typeof HISTORY_OPTIONS]?: string | undefined }

/** Loads the history that the options name. `node` and `port` are the agreed output that it replaces. @throws {UsageError | Fault} */
export async function readHistory(values: Values, step: { pair?: Pair | undefined; node: string; port: string }): Promise<LoadedHistory> {
  const source = values.history
  if (!source) throw new UsageError('Specify the history with --history: demo, a CSV file, runs:DEPLOYMENT_ID or an exchange.')
  const givenDays = values.days === undefined ? undefined : wholeNumber(values.days, '--days', 1, MAX_HISTORY_DAYS)
  const isExchange = EXCHANGE_IDS.some((id) => id === source)
  if (source !== 'demo' && !isExchange && !source.startsWith('runs:')) return readCsvFile(source, readAnswers(values), givenDays)

  const unexpectedFlag = Object.values(CSV_FLAGS).find((flag) => values[flag] !== undefined)
  if (unexpectedFlag) throw new UsageError(`--${unexpectedFlag} applies only to a CSV file.`)
  const { pair } = step
  const period = { days: givenDays ?? DEFAULT_DAYS, nowMs: Date.now() }
  if (source === 'demo') return demoHistory({ pair, ...period })
  if (!isExchange) {
    const params = { id: readId(source.slice('runs:'.length), 'deployment') }
    const { client } = connect(values)
    const { name } = await client.getDeployment({ params })
    return runsHistory({ name, step, pair, ...period, fetchPage: (query) => client.listAgreedValues({ params, query }) })
  }
  const exchange = CANDLE_EXCHANGE_IDS.find((id) => id === source)
  if (!exchange) throw new UsageError(`Candles come from ${CANDLE_EXCHANGE_IDS.join(', ')}, and not from ${source}.`)
  if (!pair) throw new UsageError('The workflow names no currency pair to request from an exchange. Use a CSV file.')
  return withNetworkAccess({ nowMs: Date.now }, (http) =>
    candleHistory({ exchange, pair, ...period, fetchPage: (query) => fetchCandlePage(http, query) }),
  )
}

function readAnswers(values: Values): CsvAnswers {
  const choices: Partial<Record<string, readonly string[]>> = CSV_CHOICES
  const answers = Object.entries(CSV_FLAGS).map(([setting, flag]) => {
    const [given, allowed] = [values[flag], choices[setting]]
    if (given !== undefined && allowed && !allowed.includes(given))
      throw new UsageError(`--${flag} takes one of ${allowed.join(', ')}, not “${given}”.`)
    return [setting, given]
  })
  return Object.fromEntries(answers)
}

async function readCsvFile(file: string, answers: CsvAnswers, days: number | undefined): Promise<LoadedHistory> {
  const bytes = await readBytes(file, MAX_CSV_BYTES).catch((error: unknown) => {
    throw error instanceof Fault && error.code === 'file_too_large' ? csvTooLarge() : error
  })
  const name = file === '-' ? 'Standard input' : basename(file)
  const outcome = readCsvHistory(bytes, { name, answers, days })
  if (outcome.kind === 'history') return outcome.history
  if (outcome.kind === 'question') throw questionFault(name, outcome.question)
  const { code, message, remedy } = outcome.fault
  throw new Fault(code, `${name}: ${message}`, { remedy })
}

function questionFault(name: string, { setting, text, choices }: CsvQuestion): Fault {
  const lines = choices.map(({ answer, meaning }) => `  --${CSV_FLAGS[setting]} ${answer}: ${meaning}`)
  return new Fault('history_csv_ambiguous', `${name}: ${text}`, { remedy: ['Add one of these options:', ...lines].join('\n') })
}
