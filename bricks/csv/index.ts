import { defineBrick, type ExecuteContext, orMissing, type PortValues, passMissing } from '../kit'
import { columnsOf, describeSelection, fieldName } from '../kit/confirmed/describe'
import { openCsv } from '../kit/confirmed/open-csv'
import {
  checkConfirmed,
  confirmedCardRows,
  confirmedOutputs,
  confirmedReader,
  isEmptyResponse,
  namingEmptyResponse,
  unlessConfirmed,
} from '../kit/confirmed/reader'
import { readingOf } from '../kit/reading'
import { documentText, fieldOutputs, fieldType } from '../kit/text-fields'
import { type CsvConfig, csvConfig, manualConfig } from './config'
import { foldText } from './header'
import { migrate } from './migrate'
import { findOpenEnd, readPayRows } from './pay-rows'
import { selectFromTable } from './select'
import { readTable } from './table'

export default defineBrick({
  id: 'csv',
  version: 6,
  migrate,
  kind: 'transform',
  title: 'CSV',
  summary: 'Reads a cell, a column or all rows from CSV text, by column name.',
  keywords: ['tsv', 'spreadsheet', 'excel', 'sheet', 'semicolon', 'parse', 'table', 'fixed width', 'spaces'],
  icon: 'table',
  needs: [],
  config: csvConfig,
  settingConditions: unlessConfirmed(manualConfig, { unit: { as: ['decimal'] }, fillValues: { as: ['decimal'] } }),
  data: {
    parsedFormat: 'CSV',
    settingRoles(config) {
      const { where, take, empty, totals, ...content } = config
      // For a single cell, “Rows where” may choose the field that is read, as in a table of names and values.
      const outputsList = config.column === '' || take === 'all'
      return outputsList ? { content, selection: { where, empty, totals } } : { content: config }
    },
    rowChoice: ({ column, where, take, empty, fillValues, confirmed }) =>
      confirmed || column === ''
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
    outputName: ({ column, confirmed }) => (confirmed ? fieldName(confirmed.value.path) : column),
    readPayRows: (config, text, facts, explain) => readPayRows(documentText(text), csvConfig.parse(config), explain, facts).value,
    findOpenEnd: (config, text, paidFields) => findOpenEnd(documentText(text), csvConfig.parse(config), paidFields),
  },
  inputs: { value: { title: 'Text', accepts: orMissing(['text']) } },
  outputs({ config, inputs }) {
    if (config.confirmed) return confirmedOutputs(config.confirmed, inputs.value)
    return fieldOutputs(inputs.value, typeOf(config), Boolean(config.timeColumn))
  },
  check: ({ config }) => (config.confirmed ? checkConfirmed(config.confirmed, config, manualConfig, { isCsv: true }) : []),
  summaryPhrase(config) {
    if (config.confirmed) return `read ${describeSelection(config.confirmed)}`
    return `read ${config.column === '' ? 'the rows' : `“${config.column}”`}${describeFilter(config)} from the CSV`
  },
  editor: {
    autoWireHints: { aside: ['time'] },
    subtitle: (config) => (config.confirmed ? describeSelection(config.confirmed) : `${config.column || 'Rows'}${describeFilter(config)}`),
    rows(config) {
      if (config.confirmed) return confirmedCardRows(config.confirmed)
      return [
        { label: 'Column', value: config.column || 'all' },
        { label: 'Read as', value: typeOf(config) },
      ]
    },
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
  execute(context) {
    const { config, inputs } = context
    const hasTime = Boolean(config.confirmed ? config.confirmed.time : config.timeColumn)
    return passMissing(inputs.value, 'value', ...(hasTime ? ['time'] : [])) ?? namingEmptyResponse(inputs.value, () => read(context))
  },
})

function read(context: ExecuteContext<CsvConfig, never>): PortValues | Promise<PortValues> {
  const { config, inputs, workflow } = context
  const { confirmed } = config
  const text = documentText(inputs.value)
  if (confirmed) {
    const readSource = confirmedReader(confirmed, context)
    const { html, csv = { delimiter: 'comma', headerRow: 1 } } = confirmed
    // The HTML parser is large, so it is loaded on demand.
    if (html) return import('../kit/confirmed/html/open-html').then(({ openHtml }) => readSource(openHtml(text, html, confirmed)))
    return readSource(openCsv(text, csv, columnsOf(confirmed)))
  }
  const isPayList = config.column === '' && workflow?.paidFields && !isEmptyResponse(text)
  if (isPayList) return readPayRows(text, config, context.explain, workflow)
  return selectFromTable(readTable(text, config), config, readingOf(context))
}

const typeOf = (config: CsvConfig): string => (config.column === '' ? 'json' : fieldType(config))

function describeFilter({ where }: CsvConfig): string {
  const conditions = Object.entries(where).map(([name, text]) => `${name} is ${text}`)
  return conditions.length === 0 ? '' : ` where ${conditions.join(' and ')}`
}
