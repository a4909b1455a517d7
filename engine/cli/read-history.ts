import { demoHistory } from '../backtest/history/demo'
import { type LoadedHistory, MAX_HISTORY_DAYS } from '../backtest/history/history'
import type { Pair } from '../backtest/history/period'
import { UsageError, wholeNumber } from './command'
import { REMOTE_OPTIONS } from './remote'

const one = { type: 'string' } as const

/** The options that choose a backtest’s history. They include `--url` and `--token-file`. */
export const HISTORY_OPTIONS = { history: one, days: one, ...REMOTE_OPTIONS } as const

export const HISTORY_HELP = `  --history SOURCE     demo
  --days N             the last N days, 1 to ${MAX_HISTORY_DAYS} (default: 30)`

type Values = { [Name in keyof typeof HISTORY_OPTIONS]?: string | undefined }

/** Loads the history that the options name. `node` and `port` are the agreed output that it replaces. @throws {UsageError | Fault} */
export async function readHistory(values: Values, step: { pair?: Pair | undefined; node: string; port: string }): Promise<LoadedHistory> {
  if (values.history !== 'demo') throw new UsageError('Specify the history with --history demo.')
  return demoHistory({ pair: step.pair, days: wholeNumber(values.days ?? '30', '--days', 1, MAX_HISTORY_DAYS), nowMs: Date.now() })
}
