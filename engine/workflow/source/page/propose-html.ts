import { Fault } from '../../../../bricks/kit'
import { columnsOf } from '../../../../bricks/kit/confirmed/describe'
import { describeMarkup, findNewMarkup, RAISED_DIGITS } from '../../../../bricks/kit/confirmed/html/number-cell'
import { fitsTable, headerOf, openTable } from '../../../../bricks/kit/confirmed/html/open-html'
import { stepsOf } from '../../../../bricks/kit/confirmed/path'
import type { Confirmed, ConfirmedHtml } from '../../../../bricks/kit/confirmed/schema'
import { datesIn, TITLE_DATE } from '../../../../bricks/kit/confirmed/titles'
import type { Findings, SourceChoices, SourceQuestion } from '../choices'
import { STATES_UNIT, withoutDate } from '../propose-csv'
import { maskDates } from '../time/title-date'
import type { Page } from './choose-table'

const MAX_OPTIONS = 12

/** Asks which table is meant, if several fit the choices. */
export function askForTable({ candidates }: Page, { value }: SourceChoices): SourceQuestion[] {
  const options = candidates
    .slice(0, MAX_OPTIONS)
    .map(({ label, number }) => ({ label, choices: { table: number, ...(value && { value }) } }))
  return options.length > 1 ? [{ choice: 'table', text: 'Which table of the page should be read?', options }] : []
}

/** Proposes what recognises a table wherever it moves: the columns that are read, and whatever else tells it from the others. @throws {Fault} */
export function proposeHtml({ table, headerRows, all, dateLine }: Page, confirmed: Confirmed): ConfirmedHtml {
  const required = columnsOf(confirmed)
  const header = headerOf(table, headerRows)
  const patternsOf = (titles: readonly string[], mask = withoutDate) =>
    titles
      .map(maskDates)
      .map(mask)
      .filter((title) => /\p{L}/u.test(title))
  const columns = header.filter((name) => name !== '' && datesIn(name).length === 0 && header.indexOf(name) === header.lastIndexOf(name))
  const isPositional = required.some((name) => name !== TITLE_DATE && !header.includes(name))
  const lead = table.lead.length <= 60 && /\b(?:in|per|units?)\b|000/i.test(table.lead) ? [table.lead] : []
  const units = patternsOf([...new Set([...table.titles, ...lead])]).filter((title) => STATES_UNIT.test(title))
  const labels = Object.values(confirmed.rows?.where ?? {})
    .filter(Boolean)
    .slice(0, 10)
  let html: ConfirmedHtml = {
    headerRows,
    ...(isPositional && { width: header.length }),
    ...(isPositional && columns.length > 0 && { columns }),
    ...(headerRows === 0 && labels.length > 0 && { labels }),
    ...(units.length > 0 && { titles: units }),
    ...(dateLine !== undefined && required.includes(TITLE_DATE) && { dateLine }),
    ...(table.isHidden && { hidden: true }),
  }
  const countFitting = (each: ConfirmedHtml) => all.filter((other) => fitsTable(other, each, required)).length
  const withTitles = (titles: string[]) => ({ titles: [...new Set([...(html.titles ?? []), ...titles])].slice(0, 10) })
  const features = [
    () => withTitles(patternsOf(table.titles)),
    () => ({ columns, width: header.length }),
    // A number in a title may be a term, as in “10-year bonds”.
    () => withTitles(patternsOf(table.titles, String)),
    () => ({ labels }),
    // An id with digits is usually generated from a position.
    () => (/^\D{1,200}$/.test(table.id) ? { id: table.id } : {}),
    () => withTitles(patternsOf([table.lead])),
    ...patternsOf(table.outline).map((heading) => () => ({ sections: [...(html.sections ?? []), heading] })),
  ]
  let count = countFitting(html)
  for (const feature of features) {
    const narrower = { ...html, ...feature() }
    const remaining = count > 1 && fitsTable(table, narrower, required) ? countFitting(narrower) : count
    if (remaining < count) [html, count] = [narrower, remaining]
  }
  if (count <= 1) return html
  throw new Fault('bad_confirmation', `The web page has ${count} tables with these columns, and no title, row or id tells them apart.`, {
    remedy: 'Use a page that shows only this table, or the source’s download.',
  })
}

/** Records the elements that split the digits in the rows that are `read`, so that runs accept those and no others. */
export function withDigitMarkup(
  { table }: Page,
  html: ConfirmedHtml,
  { value }: Confirmed,
  read: readonly number[],
  { doubts }: Findings,
): ConfirmedHtml {
  if (value.as !== 'decimal') return html
  const { markupAt } = openTable(table, html, { numbers: stepsOf(value.path).at(-1) })
  const digitsIn: string[] = []
  for (const markup of read.map(markupAt))
    for (let name = findNewMarkup(markup, digitsIn); name; name = findNewMarkup(markup, digitsIn)) digitsIn.push(name)
  if (digitsIn.length === 0) return html
  const split = digitsIn.find((name) => name !== RAISED_DIGITS)
  if (split) doubts.push(`The number has ${describeMarkup(split)}. Check that all its digits belong to it.`)
  if (digitsIn.includes(RAISED_DIGITS))
    doubts.push(`The number has ${describeMarkup(RAISED_DIGITS)}. They are left out, so use another source if they belong to it.`)
  return { ...html, digitsIn }
}
