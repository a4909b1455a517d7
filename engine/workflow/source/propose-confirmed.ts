import { pathsOf } from '../../../bricks/kit/confirmed/describe'
import { formatPath, ROW, type Step, stepsOf } from '../../../bricks/kit/confirmed/path'
import { isMissing } from '../../../bricks/kit/confirmed/read-value'
import type { Confirmed } from '../../../bricks/kit/confirmed/schema'
import { labelReader, selectRows } from '../../../bricks/kit/confirmed/select-rows'
import { attributesAt, contentOf, find, type Row } from '../../../bricks/kit/confirmed/source'
import { mayChange } from './analyze-list'
import type { Findings, SourceChoices } from './choices'
import { attempt, fieldsAround, readField } from './fields'
import { picksByTime, spansDay } from './history/replay-history'
import type { OpenResponse } from './open-response'
import { proposeHtml, withDigitMarkup } from './page/propose-html'
import { mayGradeValue, proposeChecks, readChecks } from './propose-checks'
import { proposeCsv } from './propose-csv'
import { proposeNumber } from './propose-number'
import { lengthsAround, proposePath } from './propose-path'
import { countNotes, proposeTake } from './propose-rows'
import { type ProposedRow, proposeTable } from './propose-table'
import { isTimeText, proposeTime, proposeTimeFields, reachesAhead, timeTextOf, withZoneField } from './propose-time'
import { askHowToFindRow } from './row-question'
import { askAboutSeries } from './time/ask-about-series'
import { proposeCurrent } from './time/current-row'
import { proposePeriod } from './time/periods'
import { describeTimeDoubts } from './time/time-doubts'
import { describeUncheckedTexts } from './unchecked-texts'

type Given = {
  response: OpenResponse
  text: string
  nowMs: number
  listsUnchecked: boolean
}

/** Completes the choices with proposals, for the value at `clicked`. @throws {Fault} if a choice does not fit the response. */
export function proposeConfirmed(
  { response, text, nowMs, listsUnchecked }: Given,
  clicked: readonly Step[],
  choices: SourceChoices,
  findings: Findings,
): { confirmed: Confirmed; rows: ProposedRow[] } {
  const { source } = response
  const { steps, list, lengths: ofValue } = proposePath(source, clicked, choices, findings)
  const fieldAt = (field: string) => readField(field, source, steps, list?.row)
  const textsAt = (texts: Record<string, string>) =>
    Object.fromEntries(Object.entries(texts).map(([field, text]) => [formatPath(fieldAt(field)), text]))
  const isColumn = clicked.includes(ROW)
  const isAll = choices.take === 'all' || (isColumn && !choices.take && !choices.where && list?.time.length === 0)
  const picksByLabel = list && !isAll && (!isColumn || list.time.length > 0) && (list.time.length > 0 || (choices.take ?? 'one') === 'one')
  const where = choices.where
    ? textsAt(choices.where)
    : Object.fromEntries((picksByLabel ? list.where : []).map(({ steps, text }) => [formatPath(steps), text]))
  const filter = Object.keys(where).length > 0 ? { where } : {}
  if (list && !choices.where) askHowToFindRow(list, isColumn, choices, findings, reachesAhead(source, list.dateFields, list.rows, nowMs))
  const notes = list && (isAll || !filter.where) ? countNotes(source, steps, list) : {}
  const period =
    list && !isAll && !list.time.some((field) => formatPath(field) in where)
      ? proposePeriod(source, list.time, list.rows, isColumn ? undefined : list.row)
      : {}
  if (period.period && isColumn)
    findings.doubts.push(
      'The rows mix periods such as years and months, and a run reads only the shortest. For another length, choose the value in such a row.',
    )
  const lenient = { tree: source.tree, ...(source.isXml && { isXml: source.isXml }) }
  const matching = list ? selectRows(lenient, formatPath(steps), { take: 'one', ...filter, ...period, ...notes }).rows : []
  const row = list && (matching.find(({ key }) => key === list.row.key) ?? matching[0])
  const valueIn = (each: Row | undefined) => contentOf(source, find(source, steps, each).value)
  const when = choices.when && Object.keys(choices.when).length > 0 ? { when: textsAt(choices.when) } : {}
  const column = {
    steps,
    own: valueIn(row),
    values: list ? list.rows.map(valueIn) : [valueIn(undefined)],
    around: fieldsAround(source, steps, row),
    pickedBy: matching.length < (list?.rows.length ?? 0) ? Object.keys(where) : [],
  }
  const value = proposeNumber(response, text, column, choices, findings)

  const table =
    list && isAll
      ? proposeTable(source, { list: { ...list, time: withZoneField(source, list.time, row) }, rows: matching, value }, choices, findings)
      : undefined
  if (table && filter.where && matching.length === 1 && (list?.rows.length ?? 0) > 1)
    findings.doubts.push('The filter leaves only one row. Remove it to combine all rows.')
  const series = list?.time ?? []
  const ownFields = choices.time?.map(fieldAt) ?? (series.length > 0 ? series : proposeTimeFields(source, steps, row))
  const timeFields = withZoneField(source, ownFields, row)
  const isDated = (each: Row) => series.length === 0 || isTimeText(timeTextOf(source, series, each))
  const data = table ? table.rows.filter(({ role }) => role === 'include').map((each) => each.row) : matching.filter(isDated)
  const ownTime =
    timeFields.length > 0
      ? proposeTime(source, timeFields, list ? [...data, ...list.rows] : [undefined], { ...choices, nowMs }, findings)
      : undefined
  const current =
    list && ownTime && !table ? proposeCurrent(source, { list, steps, data, time: ownTime, isColumn, nowMs }, choices, findings) : undefined
  const time = current?.time ?? ownTime
  if (!time && !choices.when) findings.doubts.push('This source has no time, so a run cannot tell whether its value is current.')

  const { row: readRow = row, ...picked } =
    list && !table ? (current?.picked ?? proposeTake(source, { list, steps, data, time, nowMs }, choices.take, findings)) : {}
  const undated = table ? [] : matching.filter((each) => !isDated(each))
  const labelBy = series.map(formatPath)
  const rule = table?.rule ?? (undated.length > 0 ? { labelBy, leaveOut: undated.map(labelReader(source, labelBy)) } : {})
  const skipMissing = choices.skipMissing ?? (series.length > 0 && !isAll && data.some((each) => isMissing(valueIn(each), value)))

  // A label that all rows of a series share names the series.
  const constantLabels =
    list && series.length > 0 && data.length > 1 && time && spansDay(source, time, data)
      ? list.labels.flatMap((field) => (field.text === '' || mayChange(field) || mayGradeValue(field, data.length) ? [] : [field.steps]))
      : []
  const fields = choices.checks?.map(fieldAt) ?? [...proposeChecks(source, steps, table ? data[0] : readRow), ...constantLabels]
  const open = fields.filter((field) => !(formatPath(field) in { ...where, ...when.when }))
  // The other rows of a series are tested when its history is replayed.
  const others = 'take' in picked && picksByTime(picked.take) ? [] : data
  const checks = readChecks(source, open, { read: table ? data : [readRow], others: choices.checks ? undefined : others }, findings)
  const attributes = [...new Set((list ? data : [undefined]).flatMap((each) => attributesAt(source, steps, each)))].slice(0, 50)
  const lengths = { ...lengthsAround(source, timeFields), ...ofValue }
  const confirmed: Confirmed = {
    value: { ...value, ...(skipMissing && list && { skipMissing }), ...(attributes.length > 0 && { attributes }) },
    ...(time && { time: { ...time, ...(isAll && series.length > 0 && { ofNewestRow: true }) } }),
    ...(list && { rows: { take: 'all', ...picked, ...filter, ...period, ...notes, ...rule } }),
    ...(checks.length > 0 && { checks: Object.fromEntries(checks) }),
    ...(Object.keys(lengths).length > 0 && { lengths }),
    ...when,
  }
  findings.questions.push(...askAboutSeries(confirmed, choices, { source, row: readRow, rows: list?.rows ?? [], nowMs }))
  findings.doubts.push(...describeTimeDoubts(confirmed, choices, { source, row: readRow, rowCount: list?.rows.length ?? 0, nowMs }))
  const unchecked = listsUnchecked && describeUncheckedTexts(source, confirmed, readRow)
  if (unchecked) findings.doubts.push(unchecked)
  const opening = proposeOpening(response, text, confirmed, readRow)
  if (response.page && opening.html) {
    const read = (table ? data : [readRow]).map((each) => Number(find(source, steps, each).location[0]))
    opening.html = withDigitMarkup(response.page, opening.html, confirmed, read, findings)
  }
  return { confirmed: { ...opening, ...confirmed }, rows: table?.rows ?? [] }
}

/** Proposes the settings with which a run opens the response. */
function proposeOpening(
  response: OpenResponse,
  text: string,
  confirmed: Confirmed,
  row: Row | undefined,
): Pick<Confirmed, 'csv' | 'html' | 'jsonInText'> {
  if (response.format === 'csv')
    return response.page ? { html: proposeHtml(response.page, confirmed) } : { csv: proposeCsv(text, response, confirmed) }
  const entersText = (steps: Step[]) =>
    attempt(() => find(response.plain, steps, row).value) === undefined && find(response.source, steps, row).value !== undefined
  return pathsOf(confirmed).map(stepsOf).some(entersText) ? { jsonInText: true } : {}
}
