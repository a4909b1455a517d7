import { amountOf, isDecimal } from '../../../../bricks/kit'
import { groupBy } from '../../../protocol/agree/group-by'
import { compile } from '../../../workflow/compile/compile'
import { newestBrick } from '../../../workflow/compile/resolve'
import { locateFix } from '../../../workflow/graph/custom/locate'
import { proposeAwaitedRange, proposeRange } from '../../../workflow/source/propose-guards'
import { type Case, PLAUSIBLE, type Target } from '../cases'
import { isEqual } from '../compare'
import { createJudge, type Judge } from '../judge'
import { tryTrueEvents } from '../moves/true-events'
import type { Guard } from '../result'
import { createRunner, type Runner } from '../runner'
import { replay, type Scenario } from '../sources'
import { type Candidate, type GuardContext, insertion, rangeAround, wiresAfter } from './candidate'
import { comparisonCandidates } from './compare-sources'
import { confirmedTimeCandidates } from './confirmed-time'
import { holdCandidates } from './hold'
import { listedAgeCandidates, listedRangeCandidates } from './listed-source'
import { maxAgeCandidates } from './max-age'
import { rowTimeCandidates } from './row-time'
import { secondSourceCandidates } from './second-source'

/** Compiling a candidate costs about as much as this many runs. */
const COMPILE_COST = 5

const isAboutAge = ({ withOldNumbers }: Case): boolean => withOldNumbers !== undefined

/** A reader that waits for a condition has no time until then, so an age guard would make each of those runs fail. */
const allowsAgeGuard = (testCase: Case): boolean => isAboutAge(testCase) && !testCase.target.readers.some(({ confirmed }) => confirmed.when)

/** A range that refuses one plausible number still allows the next. */
const allowsRange = (testCase: Case): boolean => !isAboutAge(testCase) && testCase.corruption !== PLAUSIBLE

/** The kinds of guard in the order of preference, each with the cases that it is meant for. */
const TIERS: { appliesTo(testCase: Case): boolean; candidates(target: Target, context: GuardContext): Candidate[] }[] = [
  { appliesTo: (testCase) => !isAboutAge(testCase), candidates: comparisonCandidates },
  { appliesTo: isAboutAge, candidates: listedAgeCandidates },
  { appliesTo: allowsAgeGuard, candidates: confirmedTimeCandidates },
  { appliesTo: allowsAgeGuard, candidates: maxAgeCandidates },
  { appliesTo: allowsAgeGuard, candidates: rowTimeCandidates },
  { appliesTo: allowsRange, candidates: holdCandidates },
  { appliesTo: allowsRange, candidates: (target, context) => boundCandidates(target, context, '10') },
  { appliesTo: () => true, candidates: secondSourceCandidates },
  // Narrow limits also refuse real moves, so they are the last resort.
  { appliesTo: allowsRange, candidates: (target, context) => boundCandidates(target, context, '1.5') },
]

/**
 * Finds a guard for each case that reaches the chain. A guard is only offered after a test: with it, the clean run gives the same result
 * and the case no longer reaches the chain. Among guards of one kind, the one that stops the most cases is taken first.
 */
export async function findGuards(cases: readonly Case[], context: GuardContext): Promise<Map<Case, Guard>> {
  const guards = new Map<Case, Guard>()
  const judges = new Map<string, Judge | undefined>()
  let budget = 2 * context.limit
  let before: Promise<string[]> | undefined
  const writtenBefore = () => (before ??= writtenMoves(context.runner, context))

  async function casesStoppedBy(candidate: Candidate, unguardedCases: readonly Case[]): Promise<Case[]> {
    const key = JSON.stringify(candidate.fix)
    if (!judges.has(key)) {
      budget -= COMPILE_COST
      judges.set(key, await judgeWith(candidate, context, writtenBefore))
    }
    const judge = judges.get(key)
    const stopped: Case[] = []
    for (const testCase of unguardedCases)
      if (judge && budget-- > 0 && (await judge.outcomeOf(testCase)).kind !== 'reached') stopped.push(testCase)
    return stopped
  }

  for (const { appliesTo, candidates } of TIERS)
    for (const [target, targetCases] of groupBy(cases, (testCase) => testCase.target)) {
      const unguardedCases = targetCases.filter((testCase) => appliesTo(testCase) && !guards.has(testCase))
      const tested: { guard: Guard; stopped: Case[] }[] = []
      for (const candidate of unguardedCases.length > 0 ? candidates(target, context) : []) {
        if (budget <= 0 || tested.some(({ stopped }) => stopped.length === unguardedCases.length)) break
        const fix = locateFix(context.expansion, candidate.fix)
        if (fix) tested.push({ guard: { kind: candidate.kind, fix }, stopped: await casesStoppedBy(candidate, unguardedCases) })
      }
      for (const { guard, stopped } of tested.sort((a, b) => b.stopped.length - a.stopped.length))
        for (const testCase of stopped) if (!guards.has(testCase)) guards.set(testCase, guard)
    }
  return guards
}

/**
 * Returns the judge for the workflow with a candidate’s guard added, or undefined if the guard does not compile, changes the clean
 * result, or blocks a crash or a rally that several providers show.
 */
async function judgeWith(candidate: Candidate, context: GuardContext, writtenBefore: () => Promise<string[]>) {
  const { stressContext, replies, clean, targets } = context
  const { graph, kind, honestNodes = [], refusesCleanRun } = candidate
  const { compiled } = compile(graph, stressContext.catalogue)
  if (!compiled) return undefined
  const runner = createRunner(graph, compiled, stressContext)
  const run = (scenario: Scenario) => {
    const [honest, corrupted] = [replay(replies, { down: [] }), replay(replies, scenario)]
    return runner.run((request, node) => (honestNodes.includes(node) ? honest : corrupted)(request, node))
  }
  const guarded = await run({ down: [] })
  if (refusesCleanRun)
    return Object.values(guarded.traces).some(({ fault }) => fault?.code === 'stale_value') ? createJudge(run, clean, targets) : undefined
  if (guarded.failure !== undefined || !isEqual(guarded, clean)) return undefined
  const required = kind === 'max-age' ? [] : await writtenBefore()
  const written = required.length > 0 ? await writtenMoves(runner, context) : []
  return required.every((move) => written.includes(move)) ? createJudge(run, guarded, targets) : undefined
}

/** A guard must not depend on the size of a true move, so the largest ones are tried too. */
const SIZES = [
  [0.15, 10],
  [0.001, 1000],
] as const

/** Identifies the crashes and rallies that several providers show, and that a workflow writes. */
async function writtenMoves(runner: Runner, { replies, targets, events }: GuardContext): Promise<string[]> {
  const moves: string[] = []
  for (const [fall, rise] of events.some(({ providers }) => providers > 1) ? SIZES : []) {
    const tried = await tryTrueEvents(runner, replies, targets, { factors: { crash: [fall, fall], rally: [rise, rise] }, maxLost: 1 })
    for (const { event, node, sources, providers, outcome } of tried)
      if (providers > 1 && (outcome === 'followed' || outcome === 'late'))
        moves.push(JSON.stringify([event, fall, node, sources.toSorted()]))
  }
  return moves
}

/** Bounds for each number that comes from a source, with limits of `factor` below and above its clean value. */
function boundCandidates(target: Target, context: GuardContext, factor: string): Candidate[] {
  if (target.source.entries.length > 0) return listedRangeCandidates(target, context, factor)
  const { graph, clean, stressContext } = context
  const brick = newestBrick(stressContext.catalogue, 'bound')
  // Limits around one score would refuse a score of 0, so a value that waits for a condition gets the range that the editor proposes.
  const awaited = target.readers.find(({ confirmed }) => confirmed.when)?.confirmed
  return wiresAfter(target, context).flatMap(({ from, to }) => {
    const amount = amountOf((clean.agreed[from.node] ?? clean.traces[from.node]?.outputs)?.[from.port])
    if (!brick || !isDecimal(amount) || amount === '0') return []
    const proposed = awaited && (proposeAwaitedRange(awaited) ?? proposeRange(amount, awaited))
    const config = proposed ?? rangeAround(amount, factor)
    const title = `Add a Bound from ${config.min} to ${config.max} after ${from.node}.${from.port}`
    return [insertion('bound', { kind: 'insert', title, brick: brick.id, config, on: { to } }, brick.version, graph)]
  })
}
