import type { CodeGroup } from './entry'

/** Errors of a backtest, and of loading its history. */
export const historyCodes: CodeGroup = {
  id: 'history',
  title: 'Backtest',
  text: 'A backtest replays history from the demo market, a deployment’s runs, an exchange or a CSV file.',
  codes: {
    backtest_unsupported: {
      title: 'The workflow cannot be backtested',
      cause:
        'A backtest replays the history of one number. Either this workflow’s trigger cannot be simulated from such a history, or nothing that the workflow writes or sends depends on exactly one number from an Agree brick.',
      remedy: 'Use a Cron, Interval, Price move or State threshold trigger, and combine the values before one Agree brick.',
    },
    backtest_no_data: {
      title: 'The history has too few values',
      cause: 'The history has fewer than two rows, or no value at any time at which the trigger is due.',
      remedy: 'Choose a longer period or another source.',
    },
    backtest_too_large: {
      title: 'The backtest is too large',
      cause:
        'The history is too long, or the trigger would fire too often during it. The error also occurs if you compare too many combinations of settings.',
      remedy: 'Choose a shorter period, or fewer thresholds and heartbeats.',
    },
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
      cause:
        'The file can be read in more than one way. For example, it is unclear which column has the values, or whether the day or the month comes first.',
      remedy: 'Run the command again with one of the options that the message lists.',
    },
  },
}
