import { planRunTimes } from '../../protocol/evaluate/next-run'
import type { Catalogue } from '../../workflow/compile/resolve'
import type { Graph } from '../../workflow/graph/graph'
import { ancestorsOf } from '../dry-run/dry-stage'
import { chartOf, overviewOf } from './chart'
import { coverageOf, type Span } from './coverage'
import { BACKTEST_ASSUMES } from './describe'
import { configOf, type Grid, isSameSetting, settingOf, settingsOf } from './grid'
import type { LoadedHistory } from './history/history'
import type { Ledger } from './ledger'
import { accuracyOf, heldValues, marketOf } from './measure'
import { guardNotesOf, notesOf, warningNotesOf } from './notes'
import { replayEveryRun } from './replay'
import { type BacktestEvent, type BacktestPoint, type BacktestResult, MAX_LISTED_EVENTS, MAX_LISTED_GAPS } from './result'
import { runGuards } from './run-guards'
import { createRunTail } from './run-tail'
import { pastRuns } from './runs'
import { backtestSubjectOf, writesHistoryValue } from './subject'
import { sweep } from './sweep'
import { timelineOf } from './timeline'
import { writeRateOf } from './write-rate'

export interface BacktestInput {
  graph: Graph
  catalogue: Catalogue
  history: LoadedHistory
  /**
   * The thresholds and heartbeats to try. It applies only if a Deviation brick guards the workflow’s write; any other workflow is replayed
   * unchanged.
   */
  grid?: Grid | undefined
  /** Called with the share of the work that is done, from 0 to 1. */
  onProgress?: ((share: number) => void) | undefined
}

/**
 * Replays a history through the guards and the bricks after agreement, once for each combination of deviation threshold and heartbeat.
 * @throws {Fault} `does_not_compile`, `backtest_unsupported`, `backtest_no_data`, `backtest_too_large`, `bad_config`.
 *
 * @example
 * const { points } = await backtest({ graph, catalogue, history, grid: { percents: ['0.5', '1'], heartbeatsMs: [3_600_000] } })
 * points.map(({ setting, count }) => `${setting?.percent} %: ${count} writes`)
 */
export async function backtest({ graph, catalogue, history, grid = {}, onProgress = () => {} }: BacktestInput): Promise<BacktestResult> {
  const subject = backtestSubjectOf(graph, catalogue)
  const { gate, output, bundle } = subject
  const isWrite = output.kind === 'settle'
  const coverage = coverageOf(history)
  const periodMs = coverage.toMs - coverage.fromMs
  const past = pastRuns(subject, history, coverage)
  const timeline = timelineOf(subject, coverage, past)
  const currentSetting = gate ? settingOf(gate) : null
  const settings = gate && isWrite ? settingsOf(gate, grid, { runMs: periodMs / timeline.ticks, periodMs }) : [currentSetting]

  const configs = settings.map((setting) => (gate && setting ? configOf(gate, setting) : {}))
  const guarded = await runGuards(subject, history, past.runs)
  const replay = { subject, runs: past.runs, runTail: createRunTail(subject, history, guarded), configs, onProgress }
  const ledgers = (await sweep(replay)) ?? (await replayEveryRun(replay))
  const market = marketOf(history, coverage, past.unknown)
  const overview = overviewOf(market, coverage)
  const feedTracksMarket = writesHistoryValue(subject) && bundle.content.settlements.some(({ node, feed }) => node === output.id && feed)
  function measure({ runsOf, values }: Ledger): Pick<BacktestPoint, 'count' | 'accuracy' | 'chart'> {
    const writes = runsOf.get(output.id) ?? []
    const written = feedTracksMarket
      ? values
      : writes.map((run) => Number(guarded.changed.get(run)?.amount ?? market.numbers[run.row] ?? 0))
    const held = isWrite ? heldValues(market, writes, written) : undefined
    const found = held && accuracyOf(market, held)
    const chart = held && found ? chartOf(market, coverage, overview, held, found.worstRow) : null
    return { count: writes.length, accuracy: found?.accuracy ?? null, chart }
  }
  // Settings with identical outcomes share a ledger, so each ledger is measured once.
  const measures = new Map<Ledger, ReturnType<typeof measure>>()
  const current = settings.findIndex((setting) => isSameSetting(setting, currentSetting))
  const isScheduled = typeof planRunTimes(bundle.content.plan.steps, subject.catalogue)?.next(0) === 'number'
  const points = ledgers.map((ledger, at): BacktestPoint => {
    const setting = settings[at]
    const heartbeat = gate && setting && gate.brick.flow?.heartbeat?.({ ...gate.step.config, ...configOf(gate, setting) })
    const writeRateAt = (node: string) => {
      const isGated = gate && ancestorsOf(bundle.content.plan.steps, node).has(gate.step.id)
      const writes = ledger.runsOf.get(node) ?? []
      if (!isGated) return writeRateOf(writes, timeline, undefined)
      return writeRateOf(writes, timeline, heartbeat?.everyMs, isScheduled ? heartbeat?.landingMs : undefined)
    }
    const writeRate = writeRateAt(output.id)
    const measured = measures.get(ledger) ?? measure(ledger)
    measures.set(ledger, measured)
    return {
      setting: settings[at] ?? null,
      isCurrent: at === current,
      ...measured,
      counts: Object.fromEntries([...ledger.runsOf].map(([node, runs]) => [node, runs.length])),
      perMonth: Object.fromEntries(
        [...ledger.runsOf.keys()].map((node) => [node, (node === output.id ? writeRate : writeRateAt(node)).perMonth]),
      ),
      longestSilenceMs: writeRate.longestSilenceMs,
      failures: failuresOf(ledger),
    }
  })

  // A price move during a gap in the history is worth a note only if it exceeds some setting’s worst distance between feed and market.
  const mayHideWorstGap = isWrite && points.some(({ accuracy }) => (accuracy?.worstGapPercent ?? 0) < (market.unmeasured?.percent ?? 0))
  const { fromMs, toMs, stepMs, gaps } = coverage
  const [percentPath = '', heartbeatPath = ''] = gate && currentSetting ? Object.keys(configOf(gate, currentSetting)) : []
  return {
    kind: isWrite ? 'feed' : 'alert',
    output: output.id,
    gate: gate ? { node: gate.step.id, percentPath, heartbeatPath } : null,
    history: { label: history.label, rows: history.timesMs.length, fromMs, toMs, stepMs, ...summarize(gaps) },
    runs: past.runs.length,
    points,
    events: eventsOf(ledgers[current], history),
    market: overview.series,
    diagnostics: [...subject.diagnostics],
    assumes: BACKTEST_ASSUMES,
    notes: [
      ...warningNotesOf(subject.diagnostics),
      ...guardNotesOf(subject, history, past.runs, guarded),
      ...history.notes,
      ...notesOf(subject, coverage, past, timeline, mayHideWorstGap ? market.unmeasured : undefined),
    ],
  }
}

const lengthOf = ({ fromMs, toMs }: Span): number => toMs - fromMs

function summarize(gaps: readonly Span[]) {
  const longest = gaps.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, MAX_LISTED_GAPS)
  const gapsMs = gaps.reduce((sum, gap) => sum + lengthOf(gap), 0)
  return { gaps: longest.sort((a, b) => a.fromMs - b.fromMs), gapCount: gaps.length, gapsMs }
}

function eventsOf(ledger: Ledger | undefined, { values }: LoadedHistory): BacktestEvent[] {
  return [...(ledger?.runsOf ?? [])]
    .flatMap(([node, runs]) => runs.slice(0, MAX_LISTED_EVENTS).map(({ timeMs, row }) => ({ timeMs, node, value: values[row] ?? '' })))
    .sort((a, b) => a.timeMs - b.timeMs)
    .slice(0, MAX_LISTED_EVENTS)
}

function failuresOf({ failed }: Ledger): BacktestPoint['failures'] {
  if (!failed) return null
  const { count, timeMs, node, fault } = failed
  return { count, timeMs, node, code: fault.code, message: fault.message }
}
