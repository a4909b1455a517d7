import type { CodeGroup } from './entry'

/** Errors of loading the history for a backtest. */
export const historyCodes: CodeGroup = {
  id: 'history',
  title: 'Backtest history',
  text: 'A backtest replays history from the demo market, a deployment’s runs, an exchange or a CSV file.',
  codes: {
    history_too_large: {
      title: 'The history is too large',
      cause: 'The period has too many days, the file has too many bytes, or the history has too many rows.',
      remedy: 'Choose a shorter period, or remove rows or columns from the file.',
    },
    history_unavailable: {
      title: 'The source has no such history',
      cause: 'The source does not list the pair, or has no value in the period.',
      remedy: 'Choose another source or a longer period.',
    },
  },
}
