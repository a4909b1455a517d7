import { decimalLiteral, Fault, type FaultData, type Json } from '../../../../bricks/kit'
import { cellOf, fieldsIn, type OpenEnd, writtenCell } from '../../../../bricks/kit/pay-list/cells'
import { payRowChecker } from '../../../../bricks/kit/pay-list/check-rows'
import type { FilterField } from '../../../../bricks/kit/pay-list/filters'
import { fieldsRead } from '../../../../bricks/kit/pay-list/reads'
import type { ConfirmedList, ListColumns, ListRounds } from '../../../../bricks/kit/pay-list/schema'
import { type Catalogue, newestBrick } from '../../compile/catalogue'
import { filterFieldsOf } from '../../compile/pay-list/filter-fields'
import type { Graph, GraphNode } from '../../graph/graph'
import { syncParameters } from '../../graph/parameters/sync-parameters'
import { withSetting } from '../../graph/parameters/write-parameters'
import { type ConfirmedGraph, detachParameters, replaceReader } from '../confirm-reader'
import { attempt } from '../fields'
import { checkListSize } from './check-size'
import type { ListChoices, ListQuestion } from './choices'
import { type ListInGraph, type Payer, payerOf } from './find-list'
import { hasFilter, type OpenList, openList } from './open-list'
import { proposeColumns } from './propose-columns'
import { proposeCurrency } from './propose-currency'
import { proposeFormat, proposeIdCase } from './propose-notation'
import { chooseRounds, doubtsAboutRounds, proposeRoundField } from './propose-rounds'
import { wireRound } from './wire-round'

const MAX_FIRST_ROWS = 20

/** One row as a run would read it: with the `amount` to pay, or with a `refusal`. */
export interface ListRow extends ListColumns {
  written?: string | undefined
  refusal?: string | undefined
}

/** What a run would read from a pay list, and what is still open. */
export interface ListProposal {
  format?: OpenList['format']
  fields: string[]
  /** The cells of the first rows as they were written, in the order of `fields`. */
  firstRows: string[][]
  columns: ListColumns
  /** Absent if the paying brick has no rounds. */
  rounds?: ListRounds | undefined
  confirmed?: ConfirmedList
  rows: ListRow[]
  questions: ListQuestion[]
  doubts: string[]
  fault?: FaultData
  /** The paying brick and the reader’s settings. It is present only if nothing is open. */
  result?: { node: GraphNode; reader: Pick<OpenList, 'format' | 'settings'> }
}

/** Proposes the confirmation of a pay list from a real response. The catalogue must have CSV and JSON select. */
export function proposeList(response: string, found: ListInGraph, catalogue: Catalogue, choices: ListChoices = {}): ListProposal {
  const proposal: ListProposal = { fields: [], firstRows: [], columns: {}, rows: [], questions: [], doubts: [] }
  try {
    complete(proposal, response, found, catalogue, choices)
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    proposal.fault = error.toJSON()
  }
  return proposal
}

const cannotConfirm = (message: string, remedy: string): Fault => new Fault('bad_confirmation', message, { remedy })

function complete(proposal: ListProposal, response: string, found: ListInGraph, catalogue: Catalogue, choices: ListChoices): void {
  const { questions, doubts } = proposal
  if (found.list.reads.amounts.some(({ token }) => !/^0x[\da-f]{40}$/.test(token)))
    throw cannotConfirm('The token is not set, and a list is confirmed for one token.', 'Enter the token and its decimals first.')
  const opened = openList(response, found, catalogue, choices)
  if ('choice' in opened) {
    questions.push(opened)
    return
  }
  proposal.format = opened.format
  const unfiltered = opened.read([], (note) => doubts.push(note))
  const plain = opened.select(unfiltered)
  const before = found.reader?.node.config ?? {}
  if (hasFilter(before) && !hasFilter(opened.settings))
    doubts.push(`Confirming removes the filter of the brick “${found.reader?.node.id}”, so the rows that it left out are paid too.`)
  if (plain.length < unfiltered.length) doubts.push(`JSON select passes on ${plain.length} of the file’s ${unfiltered.length} rows.`)
  const isFiltered = unfiltered.length > 0 || hasFilter(opened.settings)
  if (plain.length === 0)
    throw cannotConfirm(
      isFiltered ? 'No row of the list passes its filter.' : 'The list has no rows.',
      'Confirm it while it has a payment, or on a saved response.',
    )
  const names = [...new Set(plain.flatMap((row) => fieldsIn(row)))].slice(0, 200)
  proposal.fields = names.length > 0 ? names : ['']
  proposal.firstRows = plain.slice(0, MAX_FIRST_ROWS).map((row) => proposal.fields.map((field) => writtenCell(row, field) ?? ''))
  const namedBy = chooseRounds(found.list, choices)
  proposal.rounds = { namedBy }
  const picked = proposeColumns(plain, proposal.fields, found.list.columns, choices, namedBy)
  proposal.columns = picked.columns
  if (questions.push(...picked.questions) > 0) return
  if (namedBy === 'column') {
    const field = proposeRoundField(plain, proposal.fields, picked.columns, {
      chosen: choices.roundField,
      current: found.list.rounds.field,
    })
    if (typeof field !== 'string') {
      questions.push(field)
      return
    }
    proposal.rounds = { namedBy, field }
  }

  const edit = (payer: Payer, settings: { path: (string | number)[]; value: GraphNode['config'][string] }[]): Payer => {
    const edited = payerOf(
      settings.reduce((node, { path, value }) => withSetting(node, path, value), payer.node),
      catalogue,
    )
    if (edited) return edited
    throw cannotConfirm('The name of a column is too long.', 'Rename the column in the list.')
  }
  const payer = edit(found, found.brick.data?.columnSettings?.(found.config, picked.columns, proposal.rounds) ?? [])
  const { reads, confirmed: earlier } = payer.list
  const all = opened.read(fieldsRead(reads), () => {})
  const rows = opened.select(all)
  const sample = { rows, list: payer.list, choices, questions }
  const confirmed = {
    ...reads,
    ...proposeCurrency(sample),
    ...proposeFormat(sample),
    idCase: proposeIdCase(sample),
    ...proposeEnd(opened.findOpenEnd?.(fieldsRead(reads)), earlier, choices, questions),
  }
  const withConfirmation = (value: ConfirmedList) => edit(payer, [{ path: ['confirmedList'], value }])
  const filterFields = filterFieldsOf(opened.steps, catalogue, found.node.id)
  proposal.rows = previewRows(rows, withConfirmation(confirmed), filterFields)
  const payments = proposal.rows.filter(({ refusal, amount }) => !refusal && amount !== '0').length
  const final = withConfirmation({ ...confirmed, ...(payments > 0 && { payments }) })
  proposal.confirmed = final.list.confirmed ?? confirmed
  const steps = opened.steps.map((step) => (step.id === found.node.id ? { ...step, config: final.config } : step))
  doubts.push(...checkListSize({ response: opened.response, read: all, selected: rows }, found, steps, catalogue))
  if (found.list.reads.id !== '' && found.list.reads.id !== reads.id)
    doubts.push(`The id was “${found.list.reads.id}”. If this job has paid a row under another id, it pays that row again.`)
  doubts.push(...doubtsAboutRounds(found.list, final.list))
  if (questions.length > 0) return
  if (proposal.rows.every(({ refusal }) => refusal)) {
    const first = final.brick.data?.previewRows?.(final.config, rows, filterFields)[0]?.refusal
    const remedy = first?.code === 'filter_field_missing' ? first.remedy : 'Check the columns, the currency and the decimal mark.'
    throw cannotConfirm(`No row could be paid. ${proposal.rows[0]?.refusal}`, remedy)
  }
  proposal.result = { node: final.node, reader: { format: opened.format, settings: opened.settings } }
}

/** The response that is being confirmed may itself be cut off, which only a person can tell. */
function proposeEnd(end: OpenEnd | undefined, earlier: ConfirmedList | undefined, choices: ListChoices, questions: ListQuestion[]) {
  const lineBreak = choices.lineBreak ?? (earlier?.endsWithoutLineBreak ? false : undefined)
  if (end && lineBreak === undefined)
    questions.push({
      choice: 'lineBreak',
      text: `The file ends with “${end.cell}” in “${end.column}”, without a line break. Is it always saved like that?`,
      options: [
        { label: 'Yes, pay its last row', choices: { lineBreak: false } },
        { label: 'No, it may be cut off', choices: { lineBreak: true } },
      ],
    })
  return lineBreak === false ? { endsWithoutLineBreak: true as const } : {}
}

function previewRows(rows: Json[], { brick, config, list }: Payer, filterFields: readonly FilterField[]): ListRow[] {
  const read = new Map(brick.data?.previewRows?.(config, rows, filterFields).map((row) => [row.index, row]))
  const check = payRowChecker(rows, list)
  const cell = (row: Json | undefined, field: string | undefined) =>
    row === undefined || field === undefined ? undefined : writtenCell(row, field)
  const { id, recipient, amount } = list.columns
  return rows.map((row, index) => {
    const shown = { id: cell(row, id), recipient: cell(row, recipient), written: cell(row, amount) }
    // A row that is not read repeats another, or pays nothing.
    if (!read.has(index)) return { ...shown, amount: '0' }
    const refusal = read.get(index)?.refusal
    // The brick’s other inputs have values only in a run.
    if (refusal && refusal.code !== 'input_missing') return { ...shown, refusal: refusal.message }
    return {
      ...shown,
      amount: amount === undefined ? undefined : decimalLiteral(cellOf(attempt(() => check(row)) ?? null, amount) ?? null),
    }
  })
}

/** Stores a confirmation in the paying brick, and fits its reader to the response. The HTTP fetch takes `request`, unless that is empty. */
export function confirmList(
  graph: Graph,
  { reader, list }: ListInGraph,
  catalogue: Catalogue,
  result: NonNullable<ListProposal['result']>,
  request: GraphNode['config'] = {},
): ConfirmedGraph {
  const notes: string[] = []
  const { format, settings } = result.reader
  const isReplaced = reader !== undefined && reader.format !== format
  if (isReplaced) notes.push(`The brick “${reader.node.id}” now reads ${format.toUpperCase()}. Any filter that it had is gone.`)
  const before = isReplaced ? detachParameters(graph, reader.node.id, notes) : graph
  const paid = { ...before, nodes: before.nodes.map((node) => (node.id === result.node.id ? result.node : node)) }
  const edited = reader
    ? replaceReader(paid, reader, { format, request }, settings, (id) => newestBrick(catalogue, id)?.version ?? 1)
    : paid
  return { graph: wireRound(syncParameters(before, edited), list, result.node, catalogue, notes), notes }
}
