import { describeSelection } from '../../../../bricks/kit/confirmed/describe'
import type { Confirmed } from '../../../../bricks/kit/confirmed/schema'
import type { PortRef } from '../../../workflow/graph/graph'
import { drawCondition, sharingFetch, withoutCondition } from '../../../workflow/source/condition'
import { type ConfirmedSource, drawSource } from '../../../workflow/source/draw-sources'
import type { DraftedSource } from '../../draft'
import { questionOf } from '../ask/interview'
import type { Condition, Drafting } from '../shapes/drafting'
import { compareSources } from './compare'
import { settleGuards } from './guards'
import { aggregateTopic, combinationOf, doubtfulAggregate, pathTopic, refuseSource } from './path'
import { claimFieldWords, type PlannedSource, type SourcePlan } from './plan'
import { proposeFromResponse, startingChoices } from './propose'
import { drawUnconfirmed, settleUnconfirmed } from './unconfirmed'
import type { DrawnSource } from './wait'

/** A source about which everything is decided, except its guards, which depend on the workflow’s condition. */
export interface SettledSource {
  planned: PlannedSource
  /** Absent if the source is unconfirmed. */
  source?: ConfirmedSource
  /** The name of the value’s field. */
  field: string | undefined
  /** How its items are combined, or `one`. */
  operation: string
  when: Confirmed['when']
  /** A value that is used more than once keeps changing, so its state is read apart from it. */
  draw(run: PortRef, condition: Condition, isOnce: boolean): DrawnSource
}

const HOW_TO_CONFIRM = 'To add them, confirm the source in the editor, or with `phat confirm FILE --write`.'

/** Lists the sources in the draft, so that a client can confirm them while questions are open, and then decides how each is read. */
export function settleSources(drafting: Drafting, [first, ...others]: SourcePlan): [SettledSource, ...SettledSource[]] {
  const { interview, reading, known, sources } = drafting
  const list = (planned: PlannedSource) => {
    const combine = combinationOf(interview.peek('aggregate'))
    const entry: DraftedSource = {
      url: planned.url,
      state: known?.confirmed?.has(planned.url) ? 'confirmed' : 'unconfirmed',
      choices: startingChoices(drafting, planned),
      ...(combine && { combine }),
      waits: planned.isOnly && reading.has('state'),
      topics: ['source', 'path', 'maxAge', 'range'].map(planned.id),
      notes: [],
    }
    sources.push(entry)
    return () => {
      try {
        return settleSource(drafting, planned, entry)
      } finally {
        // The response or the path may show that “total” only names a field. A confirmation must then start from one value, as the draft
        // does, even if a question is still open.
        if (doubtfulAggregate(drafting) && interview.peek('aggregate') === 'one') {
          delete entry.combine
          delete entry.choices.take
        }
      }
    }
  }
  const [settleFirst, settleOthers] = [list(first), others.map(list)]
  const settled: [SettledSource, ...SettledSource[]] = [settleFirst(), ...settleOthers.map((settle) => settle())]
  compareSources(
    interview,
    settled.flatMap(({ planned, source }) => (source ? [{ planned, source }] : [])),
  )
  return settled
}

const namesIn = (path: string): string[] => path.match(/[a-z]\w{0,30}/gi) ?? []
const fieldOf = (path: string) => namesIn(path.replace(/\[\?[^\]]*\]/g, '')).at(-1)

function settleSource(drafting: Drafting, planned: PlannedSource, entry: DraftedSource): SettledSource {
  const { known, sketch } = drafting
  const response = known?.responses?.get(planned.url)
  const add = sharingFetch(sketch.add)
  const placed = ({ reader, ...drawn }: DrawnSource & { reader: string }) => {
    entry.reader = reader
    for (const note of entry.notes) sketch.note(`${planned.name}: ${note}`, reader)
    return drawn
  }
  const live = (source: ConfirmedSource): ConfirmedSource => {
    const { when: _, ...confirmed } = source.confirmed
    const proposed =
      known && response && 'body' in response && withoutCondition({ source, sample: response.body, nowMs: known.nowMs }, true)
    return proposed || { ...source, confirmed }
  }
  const guarded = (source: ConfirmedSource, by: 'answer' | 'assumed'): SettledSource => {
    const { value, rows, when } = source.confirmed
    claimFieldWords(drafting, planned, [value.path, ...Object.values(rows?.where ?? {})].flatMap(namesIn))
    return {
      planned,
      source,
      field: fieldOf(value.path),
      operation: rows?.take === 'all' ? (source.combine ?? 'sum') : 'one',
      when,
      draw(run, condition, isOnce) {
        const apart = isOnce ? undefined : when
        const own = apart ? live(source) : source
        const drawn = drawSource(add, run, { ...own, guards: settleGuards(drafting, planned, { source: own, by }, condition) })
        return placed({ ...drawn, state: apart && drawCondition(add, run, source, apart).value })
      },
    }
  }
  const confirmed = known?.confirmed?.get(planned.url)
  if (confirmed) return guarded(acceptConfirmed(drafting, planned, confirmed), 'answer')

  const proposed =
    known && response && 'body' in response
      ? proposeFromResponse(drafting, planned, response.body, known.nowMs)
      : response && 'problem' in response
        ? { ...response, offers: [] }
        : undefined
  if (proposed && 'source' in proposed) {
    const { source, doubts } = proposed
    requireNumber(planned, source.confirmed)
    entry.state = 'proposed'
    entry.notes.push(`The draft reads ${describeSelection(source.confirmed)}. This was proposed from one response, so check it.`, ...doubts)
    return guarded(source, 'assumed')
  }
  entry.notes.push(
    `${proposed ? `${proposed.problem} ` : ''}The draft left this source unconfirmed, with no age or range guard. ${HOW_TO_CONFIRM}`,
  )
  const source = settleUnconfirmed(drafting, planned, proposed)
  claimFieldWords(drafting, planned, [fieldOf(source.path) ?? ''])
  return { ...source, planned, field: fieldOf(source.path), draw: (run, _, isOnce) => placed(drawUnconfirmed(add, run, source, isOnce)) }
}

/** Records a confirmation as the answer to the source’s topics. It replaces what the sentence and other answers say about them. */
function acceptConfirmed(drafting: Drafting, planned: PlannedSource, source: ConfirmedSource): ConfirmedSource {
  const { interview, reading } = drafting
  const { confirmed, combine = 'sum' } = source
  requireNumber(planned, confirmed)
  if (confirmed.when ? !planned.isOnly : planned.isOnly && reading.has('state'))
    refuseSource(
      planned,
      confirmed.when
        ? 'A median cannot wait for a field of one source. Confirm the source without a condition.'
        : `The sentence says “${reading.all('state')[0]?.text}”. Confirm the source with the field and the text that say so.`,
    )
  const isList = confirmed.rows?.take === 'all'
  const label = `${isList ? `${aggregateTopic.format(combine)} of ` : ''}${describeSelection(confirmed)}`
  interview.chips.push({ ...questionOf(pathTopic(planned, [])), label, by: 'answer' })
  reading.reassign('aggregate', 'path')
  if (confirmed.when) reading.reassign('when', 'path')
  return source
}

function requireNumber(planned: PlannedSource, { value }: Confirmed): void {
  if (value.as !== 'decimal') refuseSource(planned, `A draft reads a number, but ${value.path} is not one. Choose a number.`)
}
