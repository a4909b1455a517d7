import type { StrandState } from '@/app/_graph/marks/strands'
import type { WorkerMark, WorkerState } from '@/app/_graph/marks/workers'
import type { DryRunOutcome, DryRunResult, Graph } from '@/engine/core'
import { formatSignedPercent } from '../../_ui/format'
import { compilesIdentically } from '../state/compiles-identically'
import { editorTexts } from '../texts'
import { traceOf } from './trace-of'

type Observation = DryRunResult['observations'][number]

const STATES: Record<Observation['judged'], WorkerState> = {
  inlier: 'in',
  outlier: 'out',
  late: 'late',
  abstained: 'none',
  crashed: 'none',
  equivocated: 'out',
}

/** Whether the workers were judged as inliers or outliers. A run that stops before an agree brick judges nobody. */
export const wasJudged = ({ stoppedAt, judgements }: Pick<DryRunResult, 'stoppedAt' | 'judgements'>): boolean =>
  stoppedAt === undefined || Object.keys(judgements).length > 0

/** Whether a worker ran all its bricks, and has no value only because the workflow agrees on none. */
export const hadNothingToAgreeOn = ({ ok, agreed }: DryRunResult, { judged, traces }: Observation): boolean =>
  ok && judged === 'abstained' && Object.keys(agreed).length === 0 && Object.values(traces).every(({ state }) => state !== 'fault')

/** Returns the label for how a worker was judged, or “Not evaluated yet” if the run stopped before the agreement. */
export function judgementLabel(result: DryRunResult, one: Observation): string {
  const texts = editorTexts.dry
  if (hadNothingToAgreeOn(result, one)) return texts.nothingToAgreeOn
  return one.judged === 'inlier' && !wasJudged(result) ? texts.notJudged : texts.judged[one.judged]
}

/** A worker’s deviation from the agreed value at the first agree brick, as a signed percentage; undefined if it cannot be computed. */
export function deviationOf({ offPercent }: Observation): string | undefined {
  const first = Object.values(offPercent)[0]
  return first == null ? undefined : first
}

/** Returns one mark per worker, for the row of squares that shows the committee. */
export function marksOf(result: DryRunResult): WorkerMark[] {
  const judged = wasJudged(result)
  return result.observations.map((one) => {
    const deviation = deviationOf(one)
    const isOnlyHeard = (one.judged === 'inlier' && !judged) || hadNothingToAgreeOn(result, one)
    return {
      id: one.worker,
      name: one.city,
      state: isOnlyHeard ? 'heard' : STATES[one.judged],
      ...(one.judged === 'outlier' && deviation !== undefined ? { detail: formatSignedPercent(deviation) } : {}),
    }
  })
}

/** Returns one wire strand for each worker that sent a value, with the inliers first. */
export function strandsOf(result: DryRunResult): StrandState[] {
  const { observations } = result
  if (observations.every((one) => hadNothingToAgreeOn(result, one))) return observations.map(() => 'agreed')
  const count = (how: Observation['judged'], state: StrandState) => observations.filter(({ judged }) => judged === how).map(() => state)
  return [...count('inlier', 'agreed'), ...count('outlier', 'out'), ...count('equivocated', 'out'), ...count('late', 'late')]
}

export { traceOf }

/** Returns the output of the first agree brick, which is shown as the run’s main result. */
export function agreedValue({ agreed }: DryRunResult): { node: string; port: string; value: unknown } | undefined {
  for (const [node, ports] of Object.entries(agreed)) for (const [port, value] of Object.entries(ports)) return { node, port, value }
  return undefined
}

/** What one worker saw at the first agree brick. */
export function observedOf({ values }: Observation): unknown {
  const ports = Object.values(values)[0]
  return ports && Object.values(ports)[0]
}

/** What happened to the committee, in one sentence: who was left out, who was late. */
export function outcomeSentence({ observations, quorum, sample, unverified }: DryRunOutcome): string {
  const texts = editorTexts.dry.outcome
  const cities = (how: Observation['judged']) => observations.filter(({ judged }) => judged === how).map(({ city }) => city)
  const parts = [
    [cities('outlier'), texts.leftOut],
    [cities('late'), texts.late],
    [cities('equivocated'), texts.twoAnswers],
    [[...cities('crashed'), ...cities('abstained')], texts.silent],
  ] as const
  const others = parts.flatMap(([names, how]) => (names.length > 0 ? [`${list(names)} ${how}`] : []))
  const first = `${sample ? `${editorTexts.dry.sampleData} ` : ''}${(unverified ? texts.counted : texts.agree)(quorum.got, observations.length, quorum.needed)}`
  return others.length > 0 ? `${first} ${capitalise(others.join(', '))}.` : first
}

const list = (names: readonly string[]): string =>
  names.length < 3 ? names.join(' and ') : `${names.slice(0, 2).join(', ')} and ${names.length - 2} more`
const capitalise = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

/** Whether the workflow’s behaviour has changed since a dry run. */
export const isOutdated = (ran: Graph, now: Graph): boolean => !compilesIdentically(ran, now)

/** How far off the worst outlier was: `+14.2 %`; undefined without one. */
export function outlierNote({ observations }: DryRunResult): string | undefined {
  const deviations = observations
    .flatMap((one) => (one.judged === 'outlier' ? [deviationOf(one)] : []))
    .filter((deviation) => deviation !== undefined)
  const worst = deviations.toSorted((a, b) => Math.abs(Number(b)) - Math.abs(Number(a)))[0]
  return worst === undefined ? undefined : formatSignedPercent(worst.replace(/(\.\d\d)\d+$/, '$1'))
}

/** Formats a percentage with four decimals. Further digits are truncated, not rounded. */
export const shorten = (percent: string): string => {
  const [whole = '0', fraction = ''] = percent.split('.')
  return `${whole}.${fraction.slice(0, 4).padEnd(4, '0')}`
}
