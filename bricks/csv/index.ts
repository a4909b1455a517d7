import { type Brick, defineBrick, type ExecuteContext, orMissing, passMissing, type VersionDifference } from '../kit'
import { withConfirmedSource } from '../kit/confirmed/confirmed-version'
import { columnsOf, JOINS_DIGITS, RAISED_MARK_NEEDS_CONFIRMING, readsPageNumber, SKIPS_RAISED_DIGITS } from '../kit/confirmed/describe'
import { openCsv } from '../kit/confirmed/open-csv'
import { confirmedSchema } from '../kit/confirmed/schema'
import { type Reading, readingWith, releasedTwice, STRICT_RULES } from '../kit/releases/reader-rules'
import { describePickedTotals } from '../kit/tables/without-totals'
import { documentText, fieldOutputs, fieldType } from '../kit/text-fields'
import { type CsvConfig, csvConfig } from './config'
import { foldText } from './header'
import { findOpenEnd, readPayRows } from './pay-rows'
import { selectFromTable } from './select'
import { readTable } from './table'

const read = ({ config, inputs }: Pick<ExecuteContext<CsvConfig, never>, 'config' | 'inputs'>, reading: Reading) =>
  passMissing(inputs.value, 'value', ...(config.timeColumn ? ['time'] : [])) ??
  selectFromTable(readTable(documentText(inputs.value), config, reading), config, reading)

const csv = defineBrick({
  id: 'csv',
  version: 2,
  kind: 'transform',
  title: 'CSV',
  summary: 'Reads a cell, a column or all rows from CSV text, by column name.',
  keywords: ['tsv', 'spreadsheet', 'excel', 'sheet', 'semicolon', 'parse', 'table', 'fixed width', 'spaces'],
  icon: 'table',
  needs: [],
  config: csvConfig,
  settingConditions: { unit: { as: ['decimal'] }, fillValues: { as: ['decimal'] } },
  data: {
    parsedFormat: 'CSV',
    settingRoles(config) {
      const { where, take, empty, totals, ...content } = config
      // For a single cell, “Rows where” may choose the field that is read, as in a table of names and values.
      const outputsList = config.column === '' || take === 'all'
      return outputsList ? { content, selection: { where, empty, totals } } : { content: config }
    },
    rowChoice: ({ column, where, take, empty, fillValues }) =>
      column === ''
        ? undefined
        : {
            filter: Object.entries(where)
              .map((entry) => foldText(entry.join('=')))
              .sort()
              .join(),
            take,
            skips: empty === 'skip' || fillValues === 'leave-out',
            field: column,
            timeSetting: 'timeColumn',
          },
    outputName: ({ column }) => column,
  },
  inputs: { value: { title: 'Text', accepts: orMissing(['text']) } },
  outputs: ({ config, inputs }) => fieldOutputs(inputs.value, typeOf(config), Boolean(config.timeColumn)),
  summaryPhrase: (config) => `read ${config.column === '' ? 'the rows' : `“${config.column}”`}${describeFilter(config)} from the CSV`,
  editor: {
    autoWireHints: { aside: ['time'] },
    subtitle: (config) => `${config.column || 'Rows'}${describeFilter(config)}`,
    rows: (config) => [
      { label: 'Column', value: config.column || 'all' },
      { label: 'Read as', value: typeOf(config) },
    ],
  },
  codes: {
    not_csv: {
      title: 'Not valid CSV',
      cause:
        'The text is not CSV, but a web page, XML or JSON. The error also occurs if the text is truncated, or if a row’s cells do not fit the header’s columns.',
      remedy: 'Open the source in a browser. If the file is valid, set “Delimiter” and “Header row”.',
    },
    column_missing: {
      title: 'The column does not exist',
      cause: 'The header has no column with this name. The source may have changed, or responded with an error.',
      remedy: 'Use one of the names that the message lists.',
    },
    column_ambiguous: {
      title: 'Several columns have this name',
      cause: 'The CSV header has more than one column with the name that you entered.',
      remedy: 'Add a number to the name to say which column you mean. For example, Price (2) is the second column that is named Price.',
    },
    row_missing: {
      title: 'No row matches',
      cause: 'The file has no data rows, or none has the text that “Rows where” requires.',
      remedy: 'Compare “Rows where” with the file.',
    },
  },
  execute: readingWith(STRICT_RULES, read),
})

const replaced: VersionDifference<CsvConfig> = {
  differs: (config, _, workflow) =>
    workflow?.expectsReaderChecks
      ? describePickedTotals(config.column === '' ? { ...config, take: 'all' } : config)
      : 'This version only warns about a row that may be a total, a fill value such as -999, a row whose cells may have moved, and a doubtful decimal mark; version 2 refuses them.',
}

const confirmable = (digitRules: { joinsDigits?: boolean; checksRaisedDigits?: boolean }) =>
  withConfirmedSource(
    { ...csv, earlier: [{ ...csv, version: 1, replaced, ...releasedTwice('csv', read) }] },
    {
      port: 'value',
      ...digitRules,
      open: (input, confirmed) => openCsv(documentText(input), confirmed.csv ?? { delimiter: 'comma', headerRow: 1 }, columnsOf(confirmed)),
      execute: readingWith({ ...STRICT_RULES, comparesExactly: true }, read),
      differs: ({ where }) =>
        Object.keys(where ?? {}).length > 0
          ? 'This version ignores case in “Rows where” if no row matches exactly, so it can take GBp for GBP; version 3 compares exactly.'
          : undefined,
    },
  )

const ROW_RULES = { ...STRICT_RULES, comparesExactly: true, keepsMixedSigns: true } as const

const readRows = readingWith(ROW_RULES, (context: ExecuteContext<unknown, never>, reading) => {
  const { inputs, workflow } = context
  const config = csvConfig.parse(context.config)
  return workflow?.paidFields && inputs.value !== null
    ? readPayRows(documentText(inputs.value), config, reading, workflow)
    : read({ config, inputs }, reading)
})

const outputsRows = ({ column, confirmed }: Record<string, unknown>): boolean => column === '' && confirmed === undefined

const DROPS_SIGNS =
  'This version drops currency signs, so that ¥5000 among dollars becomes 5000, and takes a pay list that is cut off as complete; version 5 does neither.'

const { earlier = [], ...fourth } = confirmable({ joinsDigits: true })
const { execute: readOthers, check } = confirmable({})
const { execute: readCheckingRaised } = confirmable({ checksRaisedDigits: true })

function riskOf(config: Record<string, unknown>): string | undefined {
  if (outputsRows(config)) return DROPS_SIGNS
  return readsPage(config) ? `This version ${JOINS_DIGITS}; later versions do not. ${RAISED_MARK_NEEDS_CONFIRMING}` : undefined
}

/** Version 5 differs only where it outputs all rows as JSON, or reads a number from a web page. */
const fifth: Brick = {
  ...fourth,
  version: 5,
  ...(check && { check }),
  earlier: [...earlier, fourth].map((old) => ({
    ...old,
    replaced: {
      differs: (config, ...rest) => old.replaced?.differs(config, ...rest) ?? riskOf(config),
    },
  })),
  data: {
    ...fourth.data,
    readPayRows: (config, text, facts, explain) =>
      readPayRows(documentText(text), csvConfig.parse(config), { ...ROW_RULES, itemUses: [], explain }, facts).value,
    findOpenEnd: (config, text, paidFields) =>
      findOpenEnd(documentText(text), csvConfig.parse(config), { ...ROW_RULES, itemUses: [], explain() {} }, paidFields),
  },
  execute(context) {
    const { config, inputs } = context
    // Version 4 has the fault for an empty response.
    const isEmpty = typeof inputs.value === 'string' && inputs.value.trim() === ''
    return outputsRows(config) && !isEmpty ? readRows(context) : (readOthers?.(context) ?? {})
  },
}

const readsPage = (config: Record<string, unknown>): boolean => readsPageNumber(confirmedSchema.safeParse(config.confirmed).data)
const { earlier: beforeFifth = [], ...released } = fifth

/** Version 6 differs only where it reads a number from a web page. */
const newest: Brick = {
  ...released,
  version: 6,
  earlier: [
    ...beforeFifth,
    {
      ...released,
      replaced: {
        differs: (config) => (readsPage(config) ? `This version ${SKIPS_RAISED_DIGITS}. ${RAISED_MARK_NEEDS_CONFIRMING}` : undefined),
      },
    },
  ],
  execute: (context) => (context.config.confirmed?.html ? readCheckingRaised : released.execute)?.(context) ?? {},
}

export default newest

const typeOf = (config: CsvConfig): string => (config.column === '' ? 'json' : fieldType(config))

function describeFilter({ where }: CsvConfig): string {
  const conditions = Object.entries(where).map(([name, text]) => `${name} is ${text}`)
  return conditions.length === 0 ? '' : ` where ${conditions.join(' and ')}`
}
