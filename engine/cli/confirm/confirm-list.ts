import { describeConfirmedList } from '../../../bricks/kit/pay-list/describe'
import { findOutdated, isInRounds } from '../../../bricks/kit/pay-list/reads'
import type { Graph } from '../../workflow/graph/graph'
import { findLists, findReader, type ListProposal, sourcesIn } from '../../workflow/source'
import { UsageError } from '../command'
import { printTable } from '../terminal/print-table'
import { quoteWord } from '../terminal/quote-word'
import { oneLine } from '../terminal/safe-console'
import { type Outcome, readSaved } from './confirm-sources'
import type { Network } from './fetch-response'
import { listArgumentsOf, readListChoices } from './list-flags'
import { printSection } from './print-review'
import type { SourceArgument } from './read-arguments'
import { fetchList, loadListBricks, reviewList } from './review-list'

const MAX_PRINTED_ROWS = 20

type ListReview = NonNullable<Outcome['list']>

/**
 * Reviews the pay list that the brick `id` pays or reads, or else the workflow’s only one. Returns undefined if another source is meant.
 * @throws {Fault | UsageError}
 */
export async function confirmListInWorkflow(
  graph: Graph,
  id: string | undefined,
  { name, entryName, responseFile, flags }: SourceArgument,
  { network, nowMs }: { network: Network; nowMs: number },
): Promise<Outcome | undefined> {
  const catalogue = await loadListBricks(graph)
  const lists = findLists(graph, catalogue, id)
  const [found] = lists
  if (!found || entryName !== undefined) return undefined
  const read = lists.flatMap(({ readers }) => readers.map(({ node }) => node))
  const others = graph.nodes.filter((node) => !read.includes(node) && (findReader(graph, node.id) ?? sourcesIn(node.config).length > 0))
  const candidates = [...lists.map(({ node }) => node), ...(id === undefined ? others : [])]
  if (candidates.length > 1) throw new UsageError(`Choose what to confirm: ${candidates.map((node) => `--reader ${node.id}`).join(', ')}.`)
  const choices = readListChoices(flags)
  const { text } = await (responseFile === undefined ? fetchList(graph, found, network) : readSaved(responseFile, nowMs))
  const { proposal, edited } = reviewList(graph, found, catalogue, text, choices)
  const { columns, confirmed } = found.list
  const hasOtherColumns =
    confirmed && proposal.result && (['id', 'recipient', 'amount'] as const).some((role) => columns[role] !== proposal.columns[role])
  const change = findOutdated(found.list) ?? (hasOtherColumns ? 'the columns have changed' : undefined)
  const departure =
    change === undefined ? undefined : { code: 'confirmation_outdated', message: `The confirmation is outdated, because ${change}.` }
  return { reviews: [], list: { name: `${name}, pay list of “${found.node.id}”`, proposal, departure }, ...edited }
}

/** Prints a list’s first rows, all that are refused, and what is still open. */
export function printList({ name, proposal, departure }: ListReview): void {
  const { format, rows, rounds, confirmed, questions, doubts, fault } = proposal
  const isOpen = questions.length > 0
  console.log(oneLine(format ? `${name} (${format.toUpperCase()})` : name))
  const lineOf = ({ id = '', recipient = '', written = '', amount = '', refusal }: ListProposal['rows'][number]) => [
    '',
    id,
    recipient,
    written,
    isOpen ? '' : refusal ? 'refused' : `pays ${amount}`,
  ]
  printTable(rows.slice(0, MAX_PRINTED_ROWS).map(lineOf))
  if (rows.length > MAX_PRINTED_ROWS) console.log(`  … and ${rows.length - MAX_PRINTED_ROWS} more`)
  printSection('Changed since it was confirmed', departure ? [departure.message] : [])
  printSection('Reading', confirmed && !isOpen ? describeConfirmedList(confirmed, isInRounds(rounds)) : [])
  printSection('Refused rows', isOpen ? [] : rows.flatMap(({ refusal }) => refusal ?? []))
  printSection('Doubts', doubts)
  printSection('Cannot be confirmed', fault ? [fault.message, fault.remedy] : [])
  printSection(
    'Questions',
    questions.flatMap(({ text, options }) => [
      text,
      ...options.map(({ label, choices }) => `  ${listArgumentsOf(choices).map(quoteWord).join(' ')}  ${label}`),
    ]),
  )
}

/** Returns a list’s review as `--json` prints it. `rows` of other sources has another shape, so these are `payments`. */
export const listJson = ({ name, proposal: { format, result, rows, doubts, questions, fault }, departure }: ListReview) => ({
  source: name,
  format,
  settings: result?.node.config,
  payments: rows,
  doubts,
  departure,
  fault,
  rows: [],
  guards: {},
  optionalQuestions: [],
  questions: questions.map(({ options, ...question }) => ({
    ...question,
    options: options.map((option) => ({ ...option, arguments: listArgumentsOf(option.choices) })),
  })),
})
