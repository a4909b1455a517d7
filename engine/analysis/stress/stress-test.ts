import type { HttpReply, HttpRequest } from '../../../bricks/kit'
import { splitReason } from '../../../bricks/kit/warning'
import { holdersOf } from '../../protocol/attest/holders'
import { compile } from '../../workflow/compile/compile'
import { migrateGraph } from '../../workflow/compile/migrate-graph'
import type { Catalogue } from '../../workflow/compile/resolve'
import { expandGraph } from '../../workflow/graph/custom/expand'
import type { Graph } from '../../workflow/graph/graph'
import type { DryRunOverrides } from '../dry-run/dry-options'
import { type Case, isCorruptible, isFinal, type Target } from './cases'
import { resultsOf } from './compare'
import { confirmedReadersOf } from './confirmed-readers'
import { NOTHING_HAPPENS, summarizeStress } from './describe'
import { findGaps, type Gap } from './gaps'
import { comparisonFixesOf } from './guards/compare-sources'
import { findGuards } from './guards/find-guards'
import { type Change, createJudge } from './judge'
import { entriesOf } from './listed-sources'
import { findDecidingProviders } from './moves/deciding-sources'
import { tryTrueEvents } from './moves/true-events'
import { uncheckedProvidersOf } from './one-source'
import { caseLimit, findTargets, MIN_ROW_CASES, planCases } from './plan-cases'
import { listingsOf } from './prices/listings'
import { describeOnlyRates, describeTolerated } from './prices/notes'
import type { ReachingCase, StressResult, StressVerdict } from './result'
import { cutRows, type GraphTest, testRows } from './rows'
import { type Answer, createRunner, type Run, type StressContext } from './runner'
import { groupSources, isAnswered, recordReplies, replay, type Scenario, type StressSource } from './sources'

/** The input of {@link stressTest}. */
export interface StressInput {
  graph: Graph
  /** The workflow’s bricks. A guard is only offered if its bricks are here too: see `GUARD_BRICKS`. */
  catalogue: Catalogue
  /** Answers the requests of the clean run. No other run uses it. */
  http: { request(request: HttpRequest): Promise<HttpReply> }
  /** The time of every run, in Unix ms. */
  nowMs: number
  /** Pinned values. Only those of the trigger are used. */
  given?: DryRunOverrides
}

/**
 * Runs a workflow once, then corrupts the replies of that run and reports which corruptions reach the chain, and which true events
 * do not. Equal replies give an equal result.
 * @throws {Fault} `given_unfit` if the trigger’s pinned values do not fit it.
 *
 * @example
 * const { reached } = await stressTest({ graph: stored, catalogue, http: replayExchanges(exchanges), nowMs })
  const graph = migrateGraph(stored, catalogue)
 * reached[0] // => { source: 'api.example.com', corruption: 'zero', field: '$.price', value: '0', expected: '3000', guard, … }
 */
export async function stressTest({ graph: stored, catalogue, http, nowMs, given = {} }: StressInput): Promise<StressResult> {
  const graph = migrateGraph(stored, catalogue)
  const context = { catalogue, nowMs, given }
  const send: Answer = (request) => http.request(request)
  const whole = compile(graph, catalogue)
  const [first, ...others] = whole.compiled ? cutRows(graph) : []
  if (!whole.compiled || !first) return withSummary(await testGraph(graph, whole, context, send, 1))
  // All rows are recorded in one run, so that no request is sent twice and all replies date from `nowMs`.
  const { replies } = await recordReplies(createRunner(graph, whole.compiled, context), send)
  const testRow = (row: Graph, share: number) => testGraph(row, compile(row, catalogue), context, replay(replies, { down: [] }), share)
  return withSummary(await testRows([first, ...others], testRow))
}

const withoutCases = (verdict: StressVerdict, more: Partial<GraphTest['result']> = {}): GraphTest => ({
  result: {
    verdict,
    tried: 0,
    same: 0,
    refused: 0,
    reached: [],
    limited: false,
    incomplete: false,
    oneSource: false,
    decidingSources: [],
    events: [],
    notes: [],
    ...more,
  },
  gaps: [],
  usedShare: 0,
})

/** Tests one graph with a `share` of the limit on cases. `send` answers the requests of its clean run. */
async function testGraph(
  graph: Graph,
  { compiled, diagnostics }: ReturnType<typeof compile>,
  stressContext: StressContext,
  send: Answer,
  share: number,
): Promise<GraphTest> {
  if (!compiled) {
    const errors = diagnostics.filter(({ severity }) => severity === 'error')
    return withoutCases('inconclusive', { reason: 'The workflow does not compile.', diagnostics: errors })
  }
  const { catalogue, nowMs } = stressContext
  const unchecked = uncheckedProvidersOf(compiled, catalogue)
  const runner = createRunner(graph, compiled, stressContext)
  const { run: clean, replies } = await recordReplies(runner, send)
  if (clean.failure !== undefined)
    return withoutCases('inconclusive', { ...decidedBy(unchecked), reason: `The clean run fails. ${clean.failure}` })
  const { hosts, chainsRead } = compiled.permissions
  const hasSources = compiled.plan.steps.some(({ kind }) => kind === 'observe') && hosts.length + chainsRead.length > 0
  if (replies.size === 0 && !hasSources) return withoutCases('no-sources')

  const unrecorded = new Set<string>()
  const run = (scenario: Scenario) => runner.run(replay(replies, scenario, (node) => unrecorded.add(node)))
  const sources = groupSources(replies, runner, catalogue)
  const answering = sources.filter(({ requests }) => requests.some(isAnswered))
  const fullLimit = caseLimit(sources)
  const limit = Math.max(MIN_ROW_CASES, Math.floor(fullLimit * share))
  const readersOf = (source: StressSource) => confirmedReadersOf(source, compiled, clean, catalogue)
  const { targets, limited: probesLimited } = await findTargets(answering, run, { limit: fullLimit, nowMs, readersOf })
  const judge = createJudge(run, clean, targets)
  const uncompared = targets.filter((target) => comparisonFixesOf(target, diagnostics).length > 0)
  const cases = await planCases(targets, judge, uncompared)
  const counts = { tried: Math.min(cases.length, limit), same: 0, refused: 0 }
  const findings = new Map<Case, ReachingCase>()
  // A corruption that reaches the chain alone would only repeat its finding with each other source down.
  const reachedAlone = new Set<Case['bodies']>()
  const tolerated = new Map<Case, Change>()
  for (const testCase of cases.slice(0, limit)) {
    const outcome = reachedAlone.has(testCase.bodies) ? undefined : await judge.outcomeOf(testCase)
    if (!outcome) counts.tried--
    else if (outcome.kind !== 'reached') {
      counts[outcome.kind]++
      if (outcome.tolerated) tolerated.set(testCase, outcome.tolerated)
    } else {
      findings.set(testCase, findingOf(testCase, outcome))
      if (!testCase.down) reachedAlone.add(testCase.bodies)
    }
  }

  // Rows share their settings, so one lost source is enough after the first row.
  const events = await tryTrueEvents(runner, replies, targets, share < 1 ? { maxLost: 1 } : {})
  const deciding = decidedBy(await findDecidingProviders(runner, replies, targets, unchecked))
  const expansion = expandGraph(graph)
  const guards = await findGuards([...findings.keys()], {
    graph: expansion.graph,
    expansion,
    compiled,
    diagnostics,
    stressContext,
    replies,
    runner,
    clean,
    targets,
    events,
    limit,
  })
  const reached = [...findings].map(([testCase, finding]): ReachingCase => {
    const guard = guards.get(testCase)
    return guard ? { ...finding, guard } : finding
  })
  const limited = probesLimited || cases.length > limit
  const [entries, listings] = [entriesOf(compiled.plan.steps), listingsOf(compiled.plan.steps)]
  const gaps = findGaps({ sources, targets, entries, listings, limit: limited ? fullLimit : undefined, unrecorded, nowMs })
  const notes = [...warningsOf(clean), ...describeTolerated(tolerated), ...describeOnlyRates(targets)]
  for (const { step } of holdersOf(runner.bundle.content.plan.steps, catalogue))
    if (step.config.percent !== '')
      notes.push(`${step.id} compared each case with the clean run’s value. Its max jump does not check a deployment’s first value.`)
  if (probesLimited && events.some(({ cause }) => cause))
    notes.push('Not every field of the responses was examined, so a source may not have moved with a true event.')
  if (events.length === 0 && !targets.every(isFinal) && runner.bundle.content.settlements.some(({ feed }) => feed))
    notes.push('No crash, rally or depeg was tried, because the test found no written number that follows the sources.')
  if (expansion.instances.size > 0 && reached.some(({ guard }) => !guard))
    notes.push('Guards inside custom bricks were not tried. Unpack a custom brick to get them.')
  const result = { ...counts, reached, limited, incomplete: gaps.length > 0, ...deciding, events, notes }
  const reason = reached.length > 0 ? undefined : whyInconclusive(clean, targets, gaps)
  const verdict = reached.length > 0 ? 'reached' : reason === undefined ? 'safe' : 'inconclusive'
  return { result: { verdict, ...result, ...(reason !== undefined && { reason }) }, gaps, usedShare: counts.tried / fullLimit }
}

const decidedBy = (providers: readonly string[]) => ({ oneSource: providers.length > 0, decidingSources: providers.toSorted() })

const warningsOf = ({ traces }: Run): string[] =>
  Object.entries(traces).flatMap(([node, { reason = '' }]) => {
    const { warning } = splitReason(reason)
    return warning ? [`In the clean run, ${node} warns: ${warning}`] : []
  })

function whyInconclusive(clean: Run, targets: readonly Target[], gaps: readonly Gap[]): string | undefined {
  if (resultsOf(clean).length === 0) return NOTHING_HAPPENS
  if (!targets.some(isCorruptible)) return 'The clean run’s result depends on no field of a response, so there was no value to corrupt.'
  return gaps.find(({ isBlind }) => isBlind)?.note
}

function withSummary({ result, gaps }: GraphTest): StressResult {
  const { verdict, ...rest } = { ...result, notes: [...gaps.map(({ note }) => note), ...result.notes] }
  const untested = gaps.map(({ subject }) => subject)
  return { verdict, summary: summarizeStress(result, untested), ...rest, ...(untested.length > 0 && { untested: [...new Set(untested)] }) }
}

function findingOf({ target, corruption, field, down }: Case, { node, value, expected }: Change): ReachingCase {
  const where = { ...(field === undefined ? {} : { field }), ...(down ? { down: down.source.name } : {}) }
  return { source: target.source.name, corruption, value, expected, ...where, node }
}
