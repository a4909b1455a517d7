import { ROW, type Step } from '../../../../bricks/kit/confirmed/path'
import { type Row, type Source, textAt } from '../../../../bricks/kit/confirmed/source'
import { dateInLine, datesIn, type LinesAround, TITLE_DATE } from '../../../../bricks/kit/confirmed/titles'
import { isFiller } from '../../../../bricks/kit/time/calendar-names'
import { isClock } from '../../../../bricks/kit/time/calendar-text'
import { attempt, fieldsOfRow } from '../fields'
import { withoutDate } from '../propose-csv'

const STATES_UPDATE = /updat|publi[sé]|a[ck]?tuali[sz]|aggiorn|à jour|обновл|\b(?:as (?:of|at|on)|stand|dated?|datum|fecha)\b/i
const OTHER_DATE = /inception|launch|matur|expir|copyright|©|\b(?:next|previous|since|until|base|page|site|terms|policy)\b/i
const MAX_LINE_LENGTH = 160
const MAX_CANDIDATES = 10

/** Replaces the dates of a title, with a weekday before them. */
export const maskDates = (title: string): string =>
  datesIn(title)
    .reduce((text, date) => text.replace(date, '…'), title)
    .replace(/([\p{L}-]+)\.?,? (?:den )?…/gu, (part, word: string) => (isFiller(word.toLowerCase()) ? '…' : part))

/** Proposes the line that dates a table: one that says so, or else the only line with a date that belongs to the table. */
export function proposeDateLine(around: LinesAround): string | undefined {
  const [near = [], far = []] = around.map((lines) => lines.filter((line) => line.length <= MAX_LINE_LENGTH && !OTHER_DATE.test(line)))
  const hasDate = (line: string) => datesIn(line).length === 1
  const stated = (lines: string[]) => lines.filter((line) => STATES_UPDATE.test(line) && hasDate(line))
  const first = near.find(hasDate)
  return [...stated(near), ...(first && first === near.findLast(hasDate) ? [first] : []), ...stated(far)]
    .slice(0, MAX_CANDIDATES)
    .map((line) => withoutDate(maskDates(line)))
    .find((pattern) => attempt(() => dateInLine(around, pattern)))
}

/** Returns the fields that date a row without a date of its own: the date in the title, and the row’s time of day if it starts with one. */
export function findTitleTime(source: Source, steps: readonly Step[], row: Row | undefined): Step[][] {
  const date = [...steps.slice(0, 1), TITLE_DATE]
  if (!textAt(source, date, row)) return []
  const [first] = row ? fieldsOfRow(source, [ROW], row) : []
  return first?.text.split(/ ?[-–] ?/).every((part) => isClock(part)) ? [date, first.steps] : [date]
}
