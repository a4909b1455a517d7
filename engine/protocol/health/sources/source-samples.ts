import { Fault, parseLossless, truncate } from '../../../../bricks/kit'
import { USED_FALLBACK } from '../../../../bricks/kit/http/io-settings'
import { DEFAULT_MAX_SPREAD } from '../../../../bricks/kit/sources/limits'
import type { BundleContent } from '../../../workflow/bundle/bundle'
import { own } from '../../evaluate/inputs'
import type { ListedSource, SourceStep } from './source-plan'

/** What samples need of one step’s trace. `input` and `output` are its first numeric input and output. */
export interface StepDigest {
  state: 'ok' | 'skipped' | 'fault'
  ms: number | null
  code: string | null
  /** The message of its fault, or else its explanation. */
  text?: string | null
  /** For a skipped step, the code of the failure before it. */
  because?: string | null
  /** The listed sources that its fault names. */
  missed?: { title: string; message: string }[] | null
  /** For each listed source, its amount, its error code, `closed` or `waiting`. */
  notes: Record<string, string> | null
  input: number | null
  output: number | null
}

/** What samples need of one worker’s observation. `replies` covers the listed sources, in request order. */
export interface ObservationDigest {
  observedAtMs: number
  steps: Record<string, StepDigest>
  replies: { url: string; status: number | null; code: string | null; body: string | null; receivedAtMs: number | null }[]
}

/** One worker’s attempt to read one source in one run. */
export interface SourceSample {
  node: string
  /** The source’s position in `listed`, or 0 if the step itself is the source. */
  index: number
  /** A `disputed` source gave a value, but the sources have no majority. */
  state: 'ok' | 'failed' | 'disputed' | 'closed' | 'waiting'
  /** The error code. Null unless the attempt failed. */
  error: string | null
  message: string | null
  amount: string | null
  latencyMs: number | null
  distancePercent: number | null
}

const MAX_MESSAGE_LENGTH = 400
/** If the other sources agree closely, “Outlier threshold” can exclude a sound one for days. Within this distance, that is no failure. */
const MIN_OUTLIER_PERCENT = 1
/** A median may be meant to combine different things, such as cities. While none is missing, only a factor of two between them is suspect. */
const MAX_INTENDED_PERCENT = 33

/** Derives one sample per requested source from a worker’s observation. `agreed` holds the numeric result of each agree brick. */
export function samplesOf(
  { plan }: Pick<BundleContent, 'plan'>,
  sources: readonly SourceStep[],
  observation: ObservationDigest,
  agreed: Readonly<Record<string, number | null>>,
): SourceSample[] {
  const { steps } = observation
  // A step starts as soon as the last of its inputs has ended.
  const startsMs = new Map<string, number>()
  const endMs = (node: string) => (startsMs.get(node) ?? observation.observedAtMs) + (steps[node]?.ms ?? 0)
  for (const { id, inputs } of plan.steps)
    startsMs.set(id, Math.max(observation.observedAtMs, ...Object.values(inputs).map(({ node }) => endMs(node))))
  const failedStepOf = ({ branch }: SourceStep) => branch.map((id) => steps[id]).find((step) => step?.code)
  const rejectionOf = ({ join }: SourceStep) => (join && noteOf(steps[join.node], join.port)) ?? null
  const errorOf = (source: SourceStep) =>
    steps[source.node]?.text?.includes(USED_FALLBACK) ? 'source_error' : (failedStepOf(source)?.code ?? rejectionOf(source))
  const amountOf = (source: SourceStep) =>
    errorOf(source) ? null : (source.branch.map((id) => steps[id]?.output).findLast((value) => typeof value === 'number') ?? null)

  /** Earlier releases drew a median of confirmed sources that compares nothing. With an even number, it can be far from all of them. */
  function isAveragedApart({ join }: SourceStep): boolean {
    const median = steps[join?.median ?? '']?.output ?? null
    if (median === null) return false
    const joined = sources.filter((other) => other.join?.node === join?.node)
    const amounts = joined.flatMap((other) => amountOf(other) ?? [])
    if (joined.some(({ readers }) => readers.length === 0) || !isCombinationOf(median, amounts)) return false
    // A percentage of a value near zero means nothing, so a range that includes zero gives the scale.
    const scales = plan.steps
      .filter(({ id, config }) => Number.parseFloat(String(config.min)) <= 0 && joined.some(({ branch }) => branch.includes(id)))
      .map(({ config }) => Number(config.max) - Number(config.min) || 0)
    const percent = amounts.length < joined.length ? Number(DEFAULT_MAX_SPREAD) : MAX_INTENDED_PERCENT
    return amounts.every((amount) => 100 * Math.abs(amount - median) > percent * Math.max(Math.abs(median), ...scales))
  }

  return sources.flatMap((source): SourceSample[] => {
    const { node, listed, agreeNode = '' } = source
    const step = steps[node]
    // A source is also lost if a request that it depends on fails, such as the one for its token.
    const blockedBy = source.join && listed.length === 0 ? step?.because : undefined
    if (!step || (step.state === 'skipped' && !blockedBy)) return []
    const peers = sources.filter((other) => other.agreeNode === agreeNode).flatMap((other) => amountOf(other) ?? [])
    const reference = isCombinationOf(steps[agreeNode]?.input ?? null, peers) ? (agreed[agreeNode] ?? null) : null
    if (listed.length === 0) {
      const error = blockedBy ?? errorOf(source)
      const message = error && shorten((failedStepOf(source) ?? step).text)
      const amount = amountOf(source)
      const figures = {
        amount: amount?.toString() ?? null,
        latencyMs: error ? null : step.ms,
        distancePercent: distance(amount, reference),
      }
      return [{ node, index: 0, state: error ? 'failed' : isAveragedApart(source) ? 'disputed' : 'ok', error, message, ...figures }]
    }
    // A brick notes each id once, for the first source that has the id.
    const notes = listed.map(({ id }, index) => (listed.findIndex((one) => one.id === id) === index ? noteOf(step, id) : undefined))
    const quotesOf = (group?: string) =>
      notes
        .filter((_, index) => listed[index]?.group === group)
        .filter(isQuote)
        .map(Number)
    const quotes = quotesOf()
    const isUnconverted = step.output === amountOf(source) && isCombinationOf(step.output, quotes)
    const middle = (isUnconverted ? reference : null) ?? quantile(quotes, 0.5)
    return listed.flatMap((one, index): SourceSample[] => {
      const note = notes[index]
      const reply = observation.replies.findLast(({ url }) => url === one.url)
      if (note === undefined && !reply) return []
      if (note === 'closed' || note === 'waiting')
        return [{ node, index, state: note, error: null, message: null, amount: null, latencyMs: null, distancePercent: null }]
      const exclusion = exclusionOf(step, one, listed)
      // Nodes before 0.4.0 note nothing for a second pair, and note the price of a source that is excluded for that price.
      const quoteError = exclusion?.startsWith(`${note} is `) ? 'source_deviates' : rejectionOf(source)
      const code = note === undefined ? replyError(one, reply) : isQuote(note) ? quoteError : note
      const amount = [note, code === 'source_deviates' ? exclusion?.split(' ')[0] : undefined].find(isQuote) ?? null
      const offPercent = amount === null ? null : distance(Number(amount), quantile(quotesOf(one.group), 0.5))
      const isNearOutlier = exclusion?.includes(' median deviations ') && offPercent !== null && offPercent < MIN_OUTLIER_PERCENT
      const error = isNearOutlier && step.state === 'ok' ? null : code
      const receivedMs = error === null ? reply?.receivedAtMs : null
      const latencyMs = receivedMs ? Math.max(0, receivedMs - (startsMs.get(node) ?? receivedMs)) : null
      const distancePercent = amount === null || one.group ? null : distance(Number(amount), middle)
      const state = error ? 'failed' : step.code === 'sources_disagree' ? 'disputed' : 'ok'
      return [{ node, index, state, error, message: error && exclusion, amount, latencyMs, distancePercent }]
    })
  })
}

const noteOf = (step: StepDigest | undefined, key: string) => own(step?.notes ?? undefined, key)

const shorten = (text: string | null | undefined) => (text ? truncate(text, MAX_MESSAGE_LENGTH).toWellFormed() : null)

/** Returns why a step left out a listed source. A step that succeeds explains that as `NAME excluded: why`, with semicolons between remarks. */
function exclusionOf({ code, text, missed }: StepDigest, { name, group }: ListedSource, listed: readonly ListedSource[]): string | null {
  if (code) return shorten(missed?.find(({ title }) => title === name)?.message ?? (listed.length === 1 ? text : null))
  const reasonOf = (title: string) => `; ${text}`.split(`; ${title} excluded: `)[1]?.split('; ')[0]
  return shorten((group && reasonOf(`${name} ${group}`)) ?? reasonOf(name))
}

/** A note holds an error code, or the price as the source wrote it, such as `3459.50` or `1.2e-5`. */
const isQuote = (note: string | undefined): note is string => Number.isFinite(Number(note))

function replyError({ read }: ListedSource, reply: ObservationDigest['replies'][number] | undefined): string | null {
  if (!reply?.status) return reply?.code ?? 'http_unreachable'
  if (reply.status >= 300) return 'http_status'
  try {
    if (reply.body !== null) read?.(parseLossless(reply.body))
    return null
  } catch (error) {
    return Fault.from(error).code
  }
}

/**
 * Whether `result` is one of `values`, the midpoint of two, or their mean, as after a median or a fallback. Only then are the values in
 * the unit of the result. The check of magnitude rules out a product whose other factor happens to be 1.
 */
function isCombinationOf(result: number | null, values: readonly number[]): boolean {
  if (result === null || values.length === 0) return false
  const isResult = (value: number) => Math.abs(value - result) <= Math.abs(result) * 1e-6
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length
  const isSameMagnitude = Math.abs((quantile(values, 0.5) ?? 0) - result) <= Math.abs(result) / 3
  return isSameMagnitude && (isResult(mean) || values.some((a) => values.some((b) => isResult((a + b) / 2))))
}

function distance(value: number | null, reference: number | null): number | null {
  if (value === null || reference === null) return null
  const percent = value === reference ? 0 : 100 * Math.abs((value - reference) / reference)
  return Number.isFinite(percent) ? percent : null
}

/** The quantile `q` of some values, with linear interpolation. Null if there are none. */
export function quantile(values: readonly number[], q: number): number | null {
  const sorted = values.toSorted((a, b) => a - b)
  const position = (sorted.length - 1) * q
  const [below, above] = [sorted[Math.floor(position)], sorted[Math.ceil(position)]]
  return below === undefined || above === undefined ? null : below + (above - below) * (position % 1)
}
