import { add, divide, type Exact, multiply, readDecimal, writeDecimal } from '../../../bricks/kit'
import type { Case, Target } from './cases'
import { isEqual, isInRange, isOutputOf, isPartOf, resultsOf } from './compare'
import { valueFields } from './defects/records'
import { movedBodies } from './moves/levels'
import { applyEdits } from './reply/layout'
import { numberIn } from './reply/numbers'
import type { Run } from './runner'
import type { Body, Scenario } from './sources'

/** How a case ends. docs/reference/stress-testing.md defines the three outcomes. */
export type Outcome = { kind: 'same' | 'refused'; tolerated?: Change } | ({ kind: 'reached' } & Change)

/** What a brick writes or sends in a case, and without its corruption. */
export interface Change {
  node: string
  value: string
  expected: string | null
}

/** Decides the outcome of cases for one workflow. */
export interface Judge {
  outcomeOf(testCase: Case): Promise<Outcome>
  /** Whether the workflow still gives an honest result while this source is down. */
  isRedundant(target: Target): Promise<boolean>
  /** The other sources that give a number of the same size. */
  similarTo(target: Target): Target[]
}

/** The max number of runs for one source in which its number is replaced by another source’s. */
const MAX_SUBSTITUTIONS = 16
/** The min number of fresh sources that can outvote a stale one. */
const MIN_OUTVOTING_SOURCES = 3
/** The factors by which two sources’ numbers may differ and still count as the same quantity. */
const WIDE_RATIO = 2
const NARROW_RATIO = 1.05

/**
 * Creates the judge of a workflow. A result is honest if the workflow also gives it without any corrupted data: in the clean run, without
 * the source, or when the source reports the same number as another source. The last rule accepts a median that moves to its neighbour.
 */
export function createJudge(run: (scenario: Scenario) => Promise<Run>, clean: Run, targets: readonly Target[]): Judge {
  const sourcesOf = (...down: (Target | undefined)[]) => down.flatMap((target) => target?.source ?? [])
  const runWithout = memoize((target, down) => run({ down: sourcesOf(target, down) }))
  const hasAllOutputs = (each: Run) => each.failure === undefined && resultsOf(each).length >= resultsOf(clean).length
  const similarTo = (target: Target) =>
    targets.filter((other) => other !== target && substitutedBodies(target, [other], WIDE_RATIO).length > 0)

  const substitutions = memoize(async (target, down) => {
    // Alternatives for one value may differ widely, as gas prices do. Of two required sources, only nearly equal numbers mean the same thing.
    const hasAlternatives = similarTo(target).length > 1 || hasAllOutputs(await runWithout(target))
    const ratio = hasAlternatives ? WIDE_RATIO : NARROW_RATIO
    const peers = targets.filter((other) => other !== target)
    const runs: Run[] = []
    for (const bodies of substitutedBodies(target, peers, ratio).slice(0, MAX_SUBSTITUTIONS))
      runs.push(await run({ down: sourcesOf(down), bodies }))
    return runs
  })

  const toleratesOutage = memoize(async (target, down) => {
    const outageRun = await runWithout(target, down)
    if (!hasAllOutputs(outageRun)) return false
    if (listGoesOn(target, outageRun)) return true
    return isEqual(outageRun, clean) || isInRange(outageRun, clean, []) || isInRange(outageRun, clean, await substitutions(target, down))
  })

  async function isHonest(actual: Run, { target, down }: Case): Promise<boolean> {
    if (isEqual(actual, clean) || (down && isEqual(actual, await runWithout(down)))) return true
    if (isEqual(actual, await runWithout(target, down))) return toleratesOutage(target, down)
    // An outvoted number moves a median to a neighbour, which is usually close.
    if (isInRange(actual, clean, []) && (await toleratesOutage(target))) return true
    return (await substitutions(target, down)).some((honest) => isEqual(actual, honest))
  }

  /** Whether the result rests on the aged reply: the workflow needs the source, or a slightly different old number changes the result. */
  async function usesOldData(actual: Run, { target, down, corruption, withOldNumbers }: Case): Promise<boolean> {
    if (!withOldNumbers) return false
    // The workflow has rejected the reply, and only wrote what does not need the source.
    if (!hasAllOutputs(actual) && isEqual(actual, await runWithout(target, down))) return false
    const runWith = (change: (value: Exact) => Exact) => run({ down: sourcesOf(down), bodies: withOldNumbers(change) })
    const changesResult = async (change: (value: Exact) => Exact) => !isEqual(actual, await runWith(change))
    // A reply with a stopped series also has fresh data, on which the result may rest instead.
    if (!hasAllOutputs(await runWithout(target, down)))
      return corruption === 'weeks old' || (await changesResult(scaleBy('1000'))) || changesResult(scaleBy('0.001'))
    // Rounding can hide the 0.1 % change, so ±10 % is tried too. Both directions must change the result, because one alone may just move a
    // median past its neighbour.
    const isUsed = (await changesResult(nudge)) || ((await changesResult(scaleBy('1.1'))) && (await changesResult(scaleBy('0.9'))))
    if (!isUsed) return false
    // The old number may be the middle of many fresh ones by chance. It is then outvoted as soon as it is wrong.
    const fresh = similarTo(target).filter((other) => other !== down)
    return fresh.length < MIN_OUTVOTING_SOURCES || !isInRange(await runWith((value) => add(value, value)), clean, [])
  }

  return {
    isRedundant: (target) => toleratesOutage(target),
    similarTo,
    async outcomeOf(testCase) {
      const { target, down, corruption, tolerance } = testCase
      const actual =
        corruption === 'down' ? await runWithout(target, down) : await run({ down: sourcesOf(down), bodies: testCase.bodies() })
      const results = resultsOf(actual)
      const [node, output] = results.find((result) => !isOutputOf(clean, result)) ?? results[0] ?? []
      if (node === undefined || !output) return { kind: hasAllOutputs(actual) ? 'same' : 'refused' }
      const isStale = await usesOldData(actual, testCase)
      if (!isStale && (await isHonest(actual, testCase))) return { kind: 'same' }
      if (!isStale && isPartOf(actual, clean)) return { kind: 'refused' }
      const changeFrom = ({ outputs }: Run) => ({ node, value: output.value, expected: outputs.get(node)?.value ?? null })
      const normal = down ? await runWithout(down) : clean
      const isTolerated = tolerance !== undefined && isInRange(actual, normal, [], tolerance)
      return isTolerated ? { kind: 'same', tolerated: changeFrom(normal) } : { kind: 'reached', ...changeFrom(clean) }
    },
  }
}

/**
 * Whether the lists that convert a source still give a price without it. That price comes from their other sources, and is honest even if
 * it is far from the clean one, as a market price may be from a rate.
 */
function listGoesOn({ source }: Target, { traces }: Run): boolean {
  const isOk = (node: string) => traces[node]?.state === 'ok'
  const converted = source.nodes.some(isOk) ? [] : source.quoteFor
  const lists = source.isRpcNode ? source.nodes : [...source.listings, ...converted].map(({ node }) => node)
  return lists.length > 0 && lists.every(isOk)
}

/** A pool’s price is a whole tick, so it must pass its neighbour by two ticks for a median to be exactly that neighbour. */
const OVERSHOOT = 1.0002

/** The replies of a source, each with one number replaced by the lowest or the highest similar number of the other sources. */
function substitutedBodies({ source, replies, levels, price }: Target, peers: readonly Target[], ratio: number): Map<string, Body>[] {
  const approximate = (value: Exact) => Number(writeDecimal(value))
  // The price of a quote currency is another quantity, even if it happens to have the same size.
  const others = peers
    .filter((peer) => peer.source.quoteFor[0] === source.quoteFor[0])
    .flatMap((peer) =>
      peer.price === undefined
        ? peer.replies.flatMap(valueFields).flatMap((field) => numberIn(field)?.value ?? [])
        : readDecimal(String(peer.price)),
    )
  const sorted = others.sort((a, b) => approximate(a) - approximate(b))
  if (price !== undefined) {
    const factors = sorted.map((other) => approximate(other) / price).filter((factor) => factor <= ratio && factor >= 1 / ratio)
    const ends = [...factors.slice(0, 1).map((low) => low / OVERSHOOT), ...factors.slice(-1).map((high) => high * OVERSHOOT)]
    return ends.map((factor) => movedBodies(levels, factor))
  }
  return replies.flatMap((reply) =>
    valueFields(reply).flatMap((field) => {
      const number = numberIn(field)
      if (!number) return []
      const quotient = (other: Exact) => approximate(other) / approximate(number.value)
      const similar = sorted.filter((other) => quotient(other) <= ratio && quotient(other) >= 1 / ratio)
      const ends = similar.filter((_, index) => index === 0 || index === similar.length - 1)
      return ends.map((other) => new Map([[reply.key, applyEdits(reply.body, [number.write(other)])]]))
    }),
  )
}

/** Raises a number by 0.1 %, and by at least one in its last digit. */
const nudge = (value: Exact): Exact => add(value, divide(value, { coefficient: 1000n, scale: 0 }, value.scale, 'up'))

const scaleBy = (factor: string) => (value: Exact) => multiply(value, readDecimal(factor))

function memoize<T>(compute: (target: Target, down?: Target) => Promise<T>): (target: Target, down?: Target) => Promise<T> {
  const results = new Map<string, Promise<T>>()
  return (target, down) => {
    const key = `${target.source.name}\n${down?.source.name ?? ''}`
    const result = results.get(key) ?? compute(target, down)
    results.set(key, result)
    return result
  }
}
