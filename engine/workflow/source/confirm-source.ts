import { Fault, type FaultData } from '../../../bricks/kit'
import { columnsOf, findContradiction } from '../../../bricks/kit/confirmed/describe'
import { openConfirmed } from '../../../bricks/kit/confirmed/open-text'
import { formatPath, ROW, type Step, stepsOf } from '../../../bricks/kit/confirmed/path'
import { readConfirmed } from '../../../bricks/kit/confirmed/read-confirmed'
import { type Confirmed, confirmedSchema } from '../../../bricks/kit/confirmed/schema'
import { contentOf, find, requireText, rowsAt, sourceChanged } from '../../../bricks/kit/confirmed/source'
import { TITLE_DATE } from '../../../bricks/kit/confirmed/titles'
import { isJsonObject } from '../../../bricks/kit/json/json-fields'
import { type Combination, combineRows } from '../../../bricks/kit/sources/combine-rows'
import { TOTAL } from '../../../bricks/kit/tables/total-labels'
import type { Findings, OptionalQuestion, SourceChoices } from './choices'
import { attempt, fieldsOfRow, readPath } from './fields'
import type { AgeContext } from './history/propose-age'
import { proposeFinal } from './history/propose-final'
import { replayHistory } from './history/replay-history'
import { proposeTestedGuards } from './history/tested-guards'
import { type OpenResponse, openResponse } from './open-response'
import { askForTable } from './page/propose-html'
import { proposeConfirmed } from './propose-confirmed'
import { type Guards, proposeAwaitedRange, proposeRange } from './propose-guards'
import { describeLeftOut } from './propose-rows'
import type { ProposedRow } from './propose-table'
import { suggestValues, type ValueSuggestion } from './propose-value'
import { askAboutAnnounced } from './time/ask-about-announced'
import { reviewTableDate } from './time/date-line'
import { askForExtraHour } from './time/periods'

/** A proposal for reading a response. It may be confirmed if it has a `result` and no `questions`. */
export interface SourceProposal extends Findings {
  /** Absent if the response cannot be parsed. */
  response?: OpenResponse
  /** The numbers that the user may mean, the most likely first. The first is read until they choose one. */
  suggestions: ValueSuggestion[]
  confirmed?: Confirmed
  /** The role of each row, if all rows are read. */
  rows: ProposedRow[]
  /** What a run would read. `value` combines a list, and the paths are those of the cells that were read. `notes` say what is left out and what was tested. */
  result?: { value: string | boolean | null; time: string | null; valuePaths: string[]; timePaths: string[]; notes: string[] }
  guards: Guards
  /** Whether the value is a final result. It is false without a condition, and for a live number, which keeps its age and range. */
  isFinal: boolean
  optionalQuestions: OptionalQuestion[]
  /** Why there is no result. */
  fault?: FaultData
}

/** What a proposal depends on besides the response and the choices. */
export interface ProposalOptions extends Pick<Guards, 'openingHours'>, Pick<AgeContext, 'nowMs' | 'siblingMaxAgeMs'> {
  combine?: Combination | undefined
  /** Set for a reader that uses a value that is dated ahead at once, as all bricks but Sources do. */
  ignoresAnnounced?: boolean | undefined
  /** Proposes no range, and a max age only if the response’s rows show how often the source publishes. Lists no unchecked texts. */
  omitsGuesses?: boolean
}

/**
 * Proposes how to read a response, and reads it in that way with the code that runs use. Call it again with more `choices` after each
 * answer or correction.
 *
 * @example
 * proposeSource('Wallet,Balance\nHot,10\nCold,5\nTotal,15\n', {}, { nowMs }).result?.value // => '15', checked against the row Total
 */
export function proposeSource(
  text: string,
  choices: SourceChoices,
  { nowMs, combine, ignoresAnnounced, ...context }: ProposalOptions,
): SourceProposal {
  const proposal: SourceProposal = {
    suggestions: [],
    questions: [],
    doubts: [],
    rows: [],
    guards: {},
    isFinal: false,
    optionalQuestions: [],
  }
  try {
    const response = openResponse(text, choices, { nowMs })
    proposal.response = response
    if (response.page) proposal.questions.push(...askForTable(response.page, choices))
    proposal.suggestions = suggestValues(response.source, choices.words)
    const clicked =
      choices.value === undefined ? proposeValue(response, proposal.suggestions, choices) : readValueChoice(choices.value, response)
    const given = { response, text, nowMs, listsUnchecked: !context.omitsGuesses }
    const { confirmed: proposed, rows } = proposeConfirmed(given, clicked, choices, proposal)
    proposal.rows = rows
    proposal.optionalQuestions.push(...askForExtraHour(proposed.time, choices))
    if (response.date && columnsOf(proposed).includes(TITLE_DATE)) reviewTableDate(response.date, choices, proposal)
    proposal.confirmed = validate(proposed, response)
    const source = response.format === 'csv' ? openConfirmed(text, 'csv', proposed) : response.source
    const { confirmed, ...history } = replayHistory(source, proposed, { choices, nowMs }, proposal)
    proposal.confirmed = confirmed
    const reading = readConfirmed(source, confirmed, nowMs)
    const cellsOf = (path: string) =>
      (reading.rows.length > 0 ? reading.rows : [undefined]).map((row) => formatPath(find(source, stepsOf(path), row).location))
    const combined = ({ value }: typeof reading) =>
      Array.isArray(value) ? combineRows(value, confirmed.value.as === 'decimal' ? combine : 'count') : value
    const value = combined(reading)
    const timePaths = [...new Set(confirmed.time?.paths.flatMap(cellsOf))]
    const notes = [...reading.notes, ...describeLeftOut(source, confirmed, proposal)]
    proposal.result = { value, time: reading.time, valuePaths: cellsOf(confirmed.value.path), timePaths, notes }
    const { when, ...unconditional } = confirmed
    const { whole: _, ...liveValue } = confirmed.value
    const live = { ...unconditional, value: liveValue }
    const current = value === null ? attempt(() => readConfirmed(source, live, nowMs)) : reading
    const amount = confirmed.value.as === 'decimal' && current ? String(combined(current)) : undefined
    const time = current?.time ?? null
    if (when && amount === undefined) proposal.isFinal = confirmed.value.as !== 'decimal' || (choices.final ?? true)
    else if (when && amount) proposal.isFinal = proposeFinal({ when, isMet: value !== null, value: amount, time }, choices, nowMs, proposal)
    if (!proposal.isFinal) {
      proposal.confirmed = { ...confirmed, value: liveValue }
      const known = { ...context, nowMs, publishes: choices.publishes, isWaiting: value === null }
      const { guards, tested } = proposeTestedGuards({ confirmed: live, amount, time }, history, known, proposal)
      proposal.guards = guards
      if (amount !== undefined)
        proposal.confirmed = askAboutAnnounced(
          { confirmed: proposal.confirmed, guards },
          { ...choices, time, nowMs, ignoresAnnounced },
          proposal,
        )
      if (tested) notes.push(tested)
    } else if (confirmed.value.as === 'decimal')
      proposal.guards.range = typeof value === 'string' ? proposeRange(value, confirmed) : proposeAwaitedRange(confirmed)
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    const remedy = error.code === 'source_changed' ? 'Choose another value, time or rows.' : error.remedy
    proposal.fault = { ...error.toJSON(), remedy }
  }
  return proposal
}

const NO_ROWS = 'The response has no rows with data.'

/** Whether a response is an empty list, or a CSV file with only a header. */
const hasNoRows = ({ tree }: OpenResponse['source']): boolean => Array.isArray(tree) && tree.length === 0

/** Proposes the most likely number, or its whole column if a row is labelled as the total. */
function proposeValue({ source }: OpenResponse, [first]: readonly ValueSuggestion[], { take, where, words }: SourceChoices): Step[] {
  if (!first)
    throw new Fault('path_missing', hasNoRows(source) ? NO_ROWS : 'The response has no number.', {
      remedy: hasNoRows(source) ? 'Check the URL, or try again when the source has data.' : 'Choose the text to read, or check the URL.',
    })
  const steps = stepsOf(first.path)
  const at = steps.findLastIndex((step) => typeof step === 'number')
  if (at < 0 || take || (words && !where)) return steps
  const column = steps.with(at, ROW)
  const rows = rowsAt(source, column).slice(-20)
  const hasTotal = rows.some((row) => fieldsOfRow(source, column.slice(0, at + 1), row).some(({ text }) => TOTAL.test(text)))
  return hasTotal || where ? column : steps
}

function readValueChoice(text: string, { source }: OpenResponse): Step[] {
  if (hasNoRows(source)) throw sourceChanged(NO_ROWS)
  const [first] = Array.isArray(source.tree) ? source.tree : []
  const steps = !text.startsWith('$') && isJsonObject(first) ? ([ROW, text] as const) : readPath(text)
  const rows = steps.includes(ROW) ? rowsAt(source, steps) : [undefined]
  const row = rows.find((each) => contentOf(source, find(source, steps, each).value) !== undefined) ?? rows[0]
  if (rows.length === 0) throw sourceChanged(NO_ROWS)
  requireText(source, steps, row)
  return steps.filter((step) => !(source.isXml && step === '#text'))
}

function validate(confirmed: Confirmed, { format }: OpenResponse): Confirmed {
  const [issue] = confirmedSchema.safeParse(confirmed).error?.issues ?? []
  const problem = issue ? `“${issue.path.join('.')}” is not valid: ${issue.message}` : findContradiction(confirmed, format === 'csv')
  if (problem) throw new Fault('bad_confirmation', problem, { remedy: 'Change that choice.' })
  return confirmed
}
