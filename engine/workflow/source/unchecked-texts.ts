import { fieldName, pathsOf } from '../../../bricks/kit/confirmed/describe'
import { formatPath, ROW, stepsOf } from '../../../bricks/kit/confirmed/path'
import { looksNumeric } from '../../../bricks/kit/confirmed/read-value'
import type { Confirmed } from '../../../bricks/kit/confirmed/schema'
import type { Row, Source } from '../../../bricks/kit/confirmed/source'
import { mayChange } from './analyze-list'
import { fieldsAround, fieldsBelow } from './fields'
import { POWER_OF_TEN } from './propose-checks'
import { isTimeText } from './propose-time'

const MAX_NAMED = 4
const MAX_DISTANCE = 2

/**
 * Names the texts beside a value that no run compares. No list of field names can tell which of them say what the value is, so the user is
 * shown those that the proposal did not recognise.
 */
export function describeUncheckedTexts(source: Source, confirmed: Confirmed, row: Row | undefined): string | undefined {
  const steps = stepsOf(confirmed.value.path)
  const filtered = steps.flatMap((step) => (typeof step === 'object' ? step.where.map(([field]) => field) : []))
  const read = new Set(pathsOf(confirmed))
  const near = fieldsAround(source, steps, row).filter(({ distance }) => distance <= MAX_DISTANCE)
  const fields = new Map([...fieldsBelow(source, steps, row, () => []), ...near].map((field) => [formatPath(field.steps), field]))
  const texts = [...fields.values()].filter((field) => {
    const { text, value, steps: own } = field
    const isWord = typeof value === 'string' && text !== '' && text.length <= 80 && !looksNumeric(text) && !isTimeText(text)
    const isRead = read.has(formatPath(own)) || filtered.includes(String(own.at(-1)))
    const isFactor = POWER_OF_TEN.test(text) && /quant|qty|lot|size|factor|mult|ratio|scale/.test(field.name)
    return (isWord || isFactor) && !isRead && !mayChange(field) && !(confirmed.rows?.take === 'all' && own.includes(ROW))
  })
  if (texts.length === 0) return undefined
  const names = texts.slice(0, MAX_NAMED).map((field) => `${fieldName(formatPath(field.steps))} “${field.text}”`)
  const more = texts.length > MAX_NAMED ? ' and others' : ''
  return `A run does not check ${names.join(', ')}${more}. If such a field says what the value is, add it to the fields that must stay the same.`
}
