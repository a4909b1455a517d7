import { describeSelection } from '../../../../bricks/kit/confirmed/describe'
import type { Confirmed } from '../../../../bricks/kit/confirmed/schema'
import { minSourcesOf } from '../../../../bricks/kit/sources/entry-traits'
import { defaultMinSources } from '../../../../bricks/kit/sources/limits'
import { sourcesConfig } from '../../../../bricks/kit/sources/schema'
import type { GraphNode, PortRef } from '../../../workflow/graph/graph'
import { type ConfirmedSource, drawSource } from '../../../workflow/source/draw-sources'
import { describePriceGuess } from '../../../workflow/source/recipe/market-price'
import { drawSources } from '../../../workflow/source/sources-settings'
import { drawAgreeingValues } from '../../agreeing-values'
import type { DraftedSource } from '../../draft'
import { questionOf } from '../ask/interview'
import type { Condition, Drafting } from '../shapes/drafting'
import { compareSources } from './compare'
import { settleGuards } from './guards'
import { aggregateTopic, combinationOf, doubtfulAggregate, pathTopic, refuseSource } from './path'
import { claimFieldWords, type PlannedSource, type SourcePlan } from './plan'
import { proposeFromResponse, startingChoices } from './propose'
import { drawUnconfirmed, needsJsonSelect, settleUnconfirmed, sourceAtPath, type UnconfirmedSource } from './unconfirmed'

/** A source about which everything is decided, except its guards, which depend on the workflow’s condition. */
export interface SettledSource {
  planned: PlannedSource
  entry: DraftedSource
  /** Exactly one of `source` and `unconfirmed` is present. */
  source?: ConfirmedSource
  unconfirmed?: UnconfirmedSource
  /** The value in its response, if that is known. */
  value?: unknown
  /** The name of the value’s field. */
  field: string | undefined
  /** How its items are combined, or `one`. */
  operation: string
  when: Confirmed['when']
  /** Decides the guards, and returns the source with them. */
  guard(condition: Condition, isFinal: boolean): ConfirmedSource
}

const HOW_TO_CONFIRM = 'To add them, confirm the source in the editor, or with `phat confirm FILE --write`.'

/** Lists the sources in the draft, so that a client can confirm them while questions are open, and then decides how each is read. */
export function settleSources(drafting: Drafting, [first, ...others]: SourcePlan) {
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
  const maxSpreadAbs = compareSources(
    interview,
    settled.flatMap(({ planned, source, value }) => (source ? [{ planned, source, value }] : [])),
    settled.every(({ source }) => source),
  )
  return { sources: settled, maxSpreadAbs }
}

/**
 * Adds the bricks that read the sources, and returns their value. `settings` are those of the Sources brick, if they get one. `minSources` is
 * how many of them that brick needs.
 */
export function drawSettled(
  { sketch }: Drafting,
  sources: readonly [SettledSource, ...SettledSource[]],
  { run, condition, settings, isFinal }: { run: PortRef; condition: Condition; settings: GraphNode['config']; isFinal: boolean },
): { value: PortRef; minSources?: number | undefined } {
  const [first, second] = sources
  function record(drawn: readonly SettledSource[], { value, reader }: { value: PortRef; reader: string }): PortRef {
    for (const { entry, planned } of drawn) {
      entry.reader = reader
      for (const note of entry.notes) sketch.note(`${planned.name}: ${note}`, reader)
    }
    return value
  }
  function drawAlone(source: SettledSource): PortRef {
    const { unconfirmed, guard } = source
    return record(
      [source],
      unconfirmed ? drawUnconfirmed(sketch.add, run, unconfirmed) : drawSource(sketch.add, run, guard(condition, isFinal)),
    )
  }
  // JSON select judges a response that nobody has seen, and a single value has nothing to be compared with.
  if (isFinal || (first.unconfirmed && !second && !first.when)) return { value: drawAlone(first) }
  if (!sources.some(({ unconfirmed }) => unconfirmed && needsJsonSelect(unconfirmed))) {
    const live = sources.map(({ guard }) => asLive(guard(condition, false)))
    const drawn = drawSources(sketch.add, run, live, settings)
    first.entry.notes.push(...describePriceGuess(settings, drawn.config))
    const config = sourcesConfig.safeParse(drawn.config).data
    return { value: record(sources, drawn), minSources: config && minSourcesOf(config) }
  }
  const inputs = Object.fromEntries(sources.map((source, at) => [`value${at + 1}`, drawAlone(source)]))
  const value = drawAgreeingValues(sketch, sketch.add('merge', { give: 'list', count: sources.length }, inputs).port('value'))
  const minItems = settings.minSources ?? defaultMinSources(sources.length)
  const median = sketch.add('list', { operation: 'median', convention: 'mean-of-two', minItems, fillValues: 'keep' }, { value })
  return { value: median.port('value') }
}

/** A number that was confirmed as a final result may get a fraction if it keeps changing. */
function asLive(source: ConfirmedSource): ConfirmedSource {
  const { whole: _, ...value } = source.confirmed.value
  return source.confirmed.when ? { ...source, confirmed: { ...source.confirmed, value } } : source
}

const namesIn = (path: string): string[] => path.match(/[a-z]\w{0,30}/gi) ?? []
const fieldOf = (path: string) => namesIn(path.replace(/\[\?[^\]]*\]/g, '')).at(-1)

function settleSource(drafting: Drafting, planned: PlannedSource, entry: DraftedSource): SettledSource {
  const { known } = drafting
  const response = known?.responses?.get(planned.url)
  const guarded = (source: ConfirmedSource, by: 'answer' | 'assumed'): SettledSource => {
    const { value, rows, when } = source.confirmed
    claimFieldWords(drafting, planned, [value.path, ...Object.values(rows?.where ?? {})].flatMap(namesIn))
    return {
      planned,
      entry,
      source,
      field: fieldOf(value.path),
      operation: rows?.take === 'all' ? (source.combine ?? 'sum') : 'one',
      when,
      guard: (condition, isFinal) => ({ ...source, guards: settleGuards(drafting, planned, { source, by, isFinal }, condition) }),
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
    return { ...guarded(source, 'assumed'), value: proposed.value }
  }
  entry.notes.push(
    `${proposed ? `${proposed.problem} ` : ''}The draft left this source unconfirmed, with no age or range guard. ${HOW_TO_CONFIRM}`,
  )
  const source = settleUnconfirmed(drafting, planned, proposed)
  claimFieldWords(drafting, planned, [fieldOf(source.path) ?? ''])
  return { ...source, planned, entry, unconfirmed: source, field: fieldOf(source.path), guard: () => sourceAtPath(source) }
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
