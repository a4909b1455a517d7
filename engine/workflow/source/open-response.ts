import { Fault } from '../../../bricks/kit'
import { datedTitleOf, headerOf, openTable } from '../../../bricks/kit/confirmed/html/open-html'
import { withJsonInText } from '../../../bricks/kit/confirmed/json-in-text'
import { type CsvSource, openCsv, splitCsv } from '../../../bricks/kit/confirmed/open-csv'
import { openXml } from '../../../bricks/kit/confirmed/open-xml'
import { parsePath } from '../../../bricks/kit/confirmed/path'
import type { ConfirmedCsv } from '../../../bricks/kit/confirmed/schema'
import { type Source, textAt } from '../../../bricks/kit/confirmed/source'
import { TITLE_DATE } from '../../../bricks/kit/confirmed/titles'
import { parseResponse, startsLikeJson } from '../../../bricks/kit/json-text/parse-response'
import { documentText } from '../../../bricks/kit/text-fields'
import { sniffFormat } from '../../../bricks/kit/text-format'
import type { SourceChoices } from './choices'
import { attempt, readPath } from './fields'
import { chooseTable, type Page } from './page/choose-table'
import { commonWidth, proposeLayout } from './table/layout'
import { proposeTableDate, type TableDate } from './time/date-line'

/** A response as a tree, in which JSON inside texts is opened, unlike in `plain`. A CSV file or a page’s table also has columns and rows. */
export type OpenResponse =
  | { format: 'json' | 'xml'; source: Source; plain: Source; csv?: never; page?: never; date?: never }
  | { format: 'csv'; source: CsvSource; csv: ConfirmedCsv; page?: never; date?: TableDate | undefined }
  | { format: 'csv'; source: CsvSource; csv?: never; page: Page; date?: TableDate | undefined }

/** Opens a response in the chosen or the detected format. `nowMs` is the time of its request. @throws {Fault} `not_json`, `not_xml`, `not_csv`, `text_too_large`. */
export function openResponse(response: string, choices: SourceChoices = {}, { nowMs = Number.NaN } = {}): OpenResponse {
  const text = documentText(response)
  const sniffed = sniffFormat(text)
  if (text.trim() === '')
    throw new Fault('not_json', 'The response is empty.', {
      remedy: 'Use the URL of the data itself. The source may also require an API key.',
    })
  const isPage =
    sniffed === 'html' ||
    (sniffed === 'xml' &&
      /<!doctype html|<html[\s>]|^\s*<(?:table|h[2-6])[\s>].*<t[dh][\s>]/is.test(text.slice(0, 20_000).split('<![CDATA[')[0] ?? ''))
  if (choices.format === 'csv' ? isPage || (sniffed === 'xml' && /<table[\s>]/i.test(text)) : isPage && !choices.format) {
    const page = chooseTable(text, choices)
    const { table, headerRows } = page
    const source = openTable(table, { headerRows })
    if (headerOf(table, headerRows).includes(TITLE_DATE)) return { format: 'csv', source, page }
    const title = source.columns.includes(TITLE_DATE) ? datedTitleOf(table, headerRows) : undefined
    const date = proposeTableDate(table.around, title, { ...choices, nowMs })
    const dateLine = date?.chosen.pattern
    if (dateLine === undefined) return { format: 'csv', source, page, date }
    return { format: 'csv', source: openTable(table, { headerRows, dateLine }), page: { ...page, dateLine }, date }
  }
  const isJson =
    sniffed === 'json' ||
    startsLikeJson(text) ||
    /^\s*(?:[[{]\s*[[{"\]}tfn]|(?:-?\d+(?:\.\d+)?(?:e[+-]?\d+)?|"[^"]*"|true|false)\s*$)/i.test(text)
  const format = choices.format ?? (isJson ? 'json' : sniffed === 'xml' && !/^<\w+>[,;\t]/.test(text) ? 'xml' : 'csv')
  if (format !== 'csv') {
    const plain = format === 'json' ? { tree: parseResponse(text) } : openXml(text)
    const opened = attempt(() => withJsonInText(plain)) ?? plain
    // The value may be such a text as a whole.
    const hasValue = (source: Source) => attempt(() => textAt(source, readPath(choices.value ?? '$'))) !== undefined
    return { format, plain, source: choices.value !== undefined && hasValue(plain) && !hasValue(opened) ? plain : opened }
  }
  const { width, ...layout } = proposeLayout(text, choices)
  if (choices.headerRow === undefined && layout.headerRow > 0) layout.headerRow = findRowWithColumn(text, layout, choices.value)
  const undated = { ...layout, ...(layout.headerRow === 0 && { width }) }
  const plain = openCsv(text, undated, [])
  const date = plain.columns.includes(TITLE_DATE) ? undefined : proposeTableDate(plain.around, undefined, { ...choices, nowMs })
  const dateLine = date?.chosen.pattern
  const csv = { ...undated, ...(dateLine !== undefined && { dateLine }) }
  const source = dateLine === undefined ? plain : (attempt(() => openCsv(text, csv, [])) ?? plain)
  // Rows may be shorter than most if the file shows that they are, but never longer.
  const usual = commonWidth(source.records, 0)
  const widths = new Set([usual, ...source.records.map(({ cells }) => cells.length).filter((width) => width < usual)])
  const extraCells = [...widths].map((each) => each - source.width).slice(0, 50)
  const endsWithLineBreak = /[\r\n]$/.test(text)
  return {
    format,
    source,
    date,
    csv: { ...csv, ...(extraCells.join() !== '0' && { extraCells }), ...(endsWithLineBreak && { endsWithLineBreak }) },
  }
}

/** Returns the proposed header row, unless only an earlier row has the column that the user named. */
function findRowWithColumn(text: string, { delimiter, headerRow }: Pick<ConfirmedCsv, 'delimiter' | 'headerRow'>, value = ''): number {
  const column = parsePath(value)?.at(-1) ?? value
  if (headerRow === 1 || typeof column !== 'string' || column === '') return headerRow
  return (
    splitCsv(text, delimiter)
      .slice(0, headerRow)
      .findLast(({ cells }) => cells.length > 1 && cells.includes(column))?.number ?? headerRow
  )
}
