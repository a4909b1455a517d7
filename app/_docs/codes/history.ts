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
    history_source_failed: {
      title: 'The exchange did not return its candles',
      cause: 'A request failed, or the exchange reported an error, such as an unknown pair or a rate limit. No partial history is used.',
      remedy: 'Check the pair, try again later, or choose another source.',
    },
    history_csv_invalid: {
      title: 'The CSV file cannot be read',
      cause: 'The file is not CSV, has no table of times and values, or has a cell that is not a time or a number.',
      remedy: 'Correct the row that the message names, or choose other columns.',
    },
    history_csv_ambiguous: {
      title: 'The CSV file can be read in more than one way',
      cause: 'The file does not decide a column, the order of day and month, the decimal mark or another format.',
      remedy: 'Run the command again with one of the options that the message lists.',
    },
  },
}
