import type { CodeGroup } from './entry'

/** Errors in parsing, converting and computing values. */
export const valueCodes: CodeGroup = {
  id: 'value',
  title: 'Values and parsing',
  text: 'A run shows the value at every port, so you can see which brick produced a wrong one.',
  codes: {
    not_json: {
      title: 'Invalid JSON',
      cause:
        'The response, file or request is not JSON. A source often returns a web page instead, such as a captcha, a login or an error page. CSV and XML must be read as text, and parsed with the CSV or XML brick.',
      remedy: 'Open the source’s URL in a browser to see what it returns. For a file, correct the line that the message names.',
    },
    not_text: {
      title: 'The file is not UTF-8 or UTF-16 text',
      cause: 'The file is an archive, an image or rich text, or it uses a legacy encoding whose characters would be misread.',
      remedy: 'Save it again as plain UTF-8 text in the program that created it.',
    },
    repeated_name: {
      title: 'Duplicate JSON key',
      cause: 'An object in the file has two fields with the same name and different values. The workflow uses the second value.',
      remedy: 'Remove the field that you do not want.',
    },
    rounded_number: {
      title: 'A number loses precision',
      cause: 'Settings store numbers with about 16 digits. A number in the file has more digits, and the extra ones are dropped.',
      remedy: 'Put the number in quotes, if the setting accepts text.',
    },
    too_deep: {
      title: 'The JSON is nested too deeply',
      cause: 'The JSON has more levels of nesting than the parser allows.',
      remedy: 'Request a flatter response from the source.',
    },
    path_missing: {
      title: 'The path matches nothing',
      cause: 'The response has no value at this path. The source may have changed its format, or returned an error with status 200.',
      remedy: 'Compare the path with the response in a dry run, and select the value again.',
    },
    path_ambiguous: {
      title: 'The path matches several values',
      cause: 'More than one value in the response matches, and the brick is not set to choose between them.',
      remedy: 'Narrow the path, or set “If several match” in the brick.',
    },
    path_type: {
      title: 'The selected value has the wrong type',
      cause: 'The value at the path does not have the type that the brick expects. For example, it is an object instead of a number.',
      remedy: 'Change the path, or the “Read as” setting.',
    },
    path_too_deep: {
      title: 'The path search is too deep',
      cause: 'Searching the response with this path exceeds the depth limit.',
      remedy: 'Use a narrower path without “..”.',
    },
    path_too_costly: {
      title: 'The path is too expensive',
      cause:
        'The JSONPath expression would visit the same values too many times. This happens with a query inside a filter, with several selectors, or with “..” used more than once.',
      remedy: 'Use a narrower path, with “..” at most once. Do not use “..” or “*” inside a filter.',
    },
    not_a_number: {
      title: 'Not a number',
      cause: 'The text cannot be parsed unambiguously as a decimal number.',
      remedy: 'Select a field that contains only the number, such as 3482.24.',
    },
    number_ambiguous: {
      title: 'Ambiguous decimal mark',
      cause:
        'The value of a number such as 1,234 depends on the decimal mark, and no other number in the CSV or XML text shows which mark is used.',
      remedy: 'Set “Decimal mark” to the one that the source uses.',
    },
    source_changed: {
      title: 'The response differs from the confirmed one',
      cause:
        'The source’s response no longer has the structure that you confirmed in the editor. For example, a field is missing, a type or date format has changed, or the rows are different. The message names the difference.',
      remedy:
        'Open the run in the editor to see the response beside the confirmed one, or run “phat confirm” on the workflow file. If the change is intended, confirm the source again and deploy a new version.',
    },
    no_current_row: {
      title: 'No row is valid now',
      cause:
        'The source was confirmed to give the row that is valid now, but its rows have ended, have not begun, or have a gap at this time.',
      remedy: 'Check that the source has published this period, that its URL names no fixed date, and that the time zone is right.',
    },
    total_mismatch: {
      title: 'The rows do not add up to their total',
      cause:
        'The sum of the rows differs from the total that you selected when you confirmed the source, by more than rounding can explain.',
      remedy: 'Check the source, because a row may be missing or wrong. If the total covers other rows, confirm the source again.',
    },
    bad_confirmation: {
      title: 'The confirmed source is inconsistent',
      cause:
        'When you confirm a source, the brick stores a description of its response. That description contradicts itself, or the brick still has a setting that the description replaces.',
      remedy: 'Confirm the source again, or correct the part that the message names.',
    },
    value_empty: {
      title: 'Empty cell or element',
      cause:
        'A field, CSV cell or XML element is empty, is absent from its item, or contains a placeholder such as N/A. It is never read as 0.',
      remedy: 'Check the source. If gaps are expected, set “If a value is empty” to skip.',
    },
    doubtful_input: {
      title: 'A brick doubts its input',
      cause:
        'The dry run succeeded, but the data may be misread. For example, the response has newer rows than the one that was read, or it is unclear which page of a list is the first.',
      remedy: 'Compare the result with the source, and choose the setting that the message names.',
    },
    fill_value: {
      title: 'A number is a fill value',
      cause:
        'The response has a number such as -999, either as its only value or far from its other values. Sources send such numbers when they have no measurement.',
      remedy: 'Check the source, or set “Fill values” to skip such numbers or to treat them as real.',
    },
    total_row: {
      title: 'A row may be a total',
      cause:
        'A CSV row or XML item looks like the total of other rows, or the total that the table itself gives does not include this row. A sum that includes this row may be wrong.',
      remedy: 'Look at the row that the message names, and set “Total rows”.',
    },
    time_of_other_row: {
      title: 'The time may belong to another row',
      cause:
        'A value and its time are read by two bricks that may pick different rows. An old value could then get the recent date of another row.',
      remedy: 'Set “Time column” or “Time path” on the brick that reads the value, and wire its Time output.',
    },
    several_values: {
      title: 'Several values match',
      cause: 'The CSV or XML brick expects one value, but several rows or elements match.',
      remedy: 'Narrow the selection, or set “If several match” to first, last or all.',
    },
    text_too_large: {
      title: 'The CSV or XML text is too large',
      cause: 'The text exceeds a limit on characters, rows, columns, cells or elements. The message names the limit.',
      remedy: 'Request less data from the source, such as a shorter period.',
    },
    date_ambiguous: {
      title: 'The date is ambiguous',
      cause: 'A date such as 03/04/2026 can have the day or the month first, and nothing says which.',
      remedy: 'Set “Date order” to the order in which the source writes day, month and year.',
    },
    time_unit: {
      title: 'Implausible timestamp',
      cause: 'In the selected time unit, the number is a date in the distant past or future. A number without a unit is in milliseconds.',
      remedy: 'Set the time unit that the message names, or check the path. If you typed the number, write a date instead.',
    },
    scale_unknown: {
      title: 'The decimals are not set',
      cause: 'The number must be written as an integer, but its number of decimals is unknown.',
      remedy: 'Set the number of decimals, or put a Convert brick before this brick and set the decimals there.',
    },
    vote_too_large: {
      title: 'The value is too large for consensus',
      cause:
        'A worker’s input to an Agree brick exceeds 64 KB, or 384 KB in a workflow that pays a list. The size is limited because every worker receives the values of all the others.',
      remedy:
        'Extract the data that you need with JSON select, or agree on a Hash of the value. From a pay list, remove the paid rows, or filter them out before the agreement.',
    },
    input_missing: {
      title: 'Missing input value',
      cause: 'A required port received no value, because an earlier brick failed or was skipped.',
      remedy: 'Check the error of the earlier brick.',
    },
    bad_input: {
      title: 'Invalid input value',
      cause: 'The brick received a value that it cannot process.',
      remedy: 'Inspect the value in the run, and check what is connected to the port.',
    },
    bad_value: {
      title: 'The setting’s value has the wrong type',
      cause: 'The value of a setting cannot be parsed as the port’s type.',
      remedy: 'Enter a value of that type, such as 3482.24 for a decimal or a price, or {"a":1} for JSON.',
    },
    given_unfit: {
      title: 'Invalid pinned or mock data',
      cause: 'A value supplied to a dry run does not have the port’s type, or the brick does not have that port.',
      remedy: 'Remove the value, or enter one of the type that the message names.',
    },
    past_missing: {
      title: 'No past chain event to test with',
      cause:
        'The dry run was set to start from past activity on a chain. That failed, because the trigger does not watch a chain, found no such activity, or could not read the chain.',
      remedy: 'Check the trigger’s settings. To use an event that is older than the searched range, enter its transaction hash.',
    },
    bad_output: {
      title: 'Invalid brick output',
      cause: 'The brick’s output does not have the type that it declares. This is a bug in the brick.',
      remedy: 'Report the bug, and include the run’s evidence.',
    },
    not_lent: {
      title: 'Not available after consensus',
      cause: 'The brick needs a capability, such as network access, that is not available to bricks that come after an Agree brick.',
      remedy: 'Move the brick before the Agree brick, where each worker runs it independently.',
    },
    formula_failed: {
      title: 'Formula evaluation failed',
      cause: 'The formula is valid, but fails with this run’s values or returns no result.',
      remedy: 'Inspect the values in the run, and check the formula against them.',
    },
    formula_too_costly: {
      title: 'The formula is too expensive',
      cause:
        'The lists or texts are so long that the formula would take seconds, for example when it searches one list for each item of another.',
      remedy: 'Select or slice fewer items before the formula.',
    },
    division_by_zero: {
      title: 'Division by zero',
      cause: 'A divisor in the formula was zero.',
      remedy: 'Check the divisor with a Condition brick first, or use another source.',
    },
    overflow: {
      title: 'Numeric overflow',
      cause: 'The number has more digits than a value or the target contract can hold.',
      remedy: 'Check the source and the unit, or divide the number before writing it.',
    },
    value_lost: {
      title: 'Too few decimals for the value',
      cause: 'Scaled to an integer with the target’s decimals, the number would be 0 or be wrong by more than 1 %. Nothing is written.',
      remedy: 'Set the number of decimals that the run suggests. Changing a feed’s decimals gives it a new address.',
    },
  },
}
