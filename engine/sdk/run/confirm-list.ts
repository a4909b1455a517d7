import * as z from 'zod'
import { Fault, type FaultData } from '../../../bricks/kit'
import { describeConfirmedList } from '../../../bricks/kit/pay-list/describe'
import { isInRounds } from '../../../bricks/kit/pay-list/reads'
import { fetchList, loadListBricks, reviewList } from '../../cli/confirm/review-list'
import { findLists, listChoicesSchema } from '../../workflow/source'
import type { WorkflowSource } from '../graph'
import { readWorkflow } from '../read-workflow'
import type { ConfirmListOptions, ConfirmListResult, ListChoices } from '../source-types'
import { withSources } from './sources'

const reasonOf = ({ code, message, remedy }: FaultData) => ({ reason: { code, message, remedy } })

/** Implements `confirmList`. */
export async function confirmPayList(
  workflow: WorkflowSource,
  choices: ListChoices,
  options: ConfirmListOptions,
): Promise<ConfirmListResult> {
  const { error } = listChoicesSchema.safeParse(choices)
  if (error) throw new RangeError(`The choices of confirmList are not valid:\n${z.prettifyError(error)}`)
  const parsed = readWorkflow(workflow)
  if (!parsed.ok) throw new RangeError(`The workflow is not valid: ${parsed.diagnostics[0]?.message}`)
  const { graph } = parsed
  const catalogue = await loadListBricks(graph)
  const [found, other] = findLists(graph, catalogue, options.node)
  if (!found)
    throw new RangeError('The workflow has no such pay list. It needs Safe calls for each item of a list, with valid settings and forEach.')
  if (other) throw new RangeError(`The workflow pays several lists. Name one with the option “node”, such as “${found.node.id}”.`)
  let text: string
  try {
    text = options.response ?? (await fetchList(graph, found, (built, work) => withSources(built, options, work))).text
  } catch (error) {
    if (error instanceof Fault) return { ok: false, questions: [], ...reasonOf(error) }
    throw error
  }
  const { proposal, edited } = reviewList(graph, found, catalogue, text, choices)
  const { confirmed, rows, questions, doubts, fault } = proposal
  if (!edited || !confirmed) return { ok: false, questions, ...(fault && reasonOf(fault)) }
  const summary = [...describeConfirmedList(confirmed, isInRounds(proposal.rounds)), ...edited.notes]
  return { ok: true, workflow: edited.graph, settings: { confirmedList: confirmed }, payments: rows, summary, doubts }
}
