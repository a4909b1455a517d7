import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { RATE_LIMITED_CODE, spreadKeyOf } from '../../../../bricks/kit/sources/note-key'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import type { BundleStep } from '../../../workflow/bundle/bundle'
import { makeBundle } from '../../../workflow/bundle/make-bundle'
import { compile } from '../../../workflow/compile/compile'
import { catalogueOf } from '../../../workflow/compile/resolve'
import { goldGraph, SHAPES } from './gold.fixture'
import { advanceStreaks, findLostSources, type SourceStreak } from './lost-sources'
import { listSources, readsChain, sourceStepsOf } from './source-plan'
import { sourceResultsOf, sourcesToBlame } from './source-results'
import { type ObservationDigest, type StepDigest, samplesOf } from './source-samples'
import { sourceStatisticsOf } from './source-statistics'

const catalogue = catalogueOf(bricks)
const GOOD = '2650'
const OK: StepDigest = { state: 'ok', ms: 0, code: null, notes: null, input: null, output: null }

function planOf(shape: (typeof SHAPES)[number]) {
  const { compiled, diagnostics } = compile(
    goldGraph(shape, ['https://a.example/p', 'https://a.example/p', 'https://c.example/p']),
    catalogue,
  )
  if (!compiled) throw new Error(JSON.stringify(diagnostics))
  const { content } = makeBundle(compiled)
  const steps = sourceStepsOf(content, catalogue)
  const sources = listSources(steps)

  /** The observation of a worker for which each source gave an amount or a code. */
  function observe(notes: readonly string[], changes: Record<string, Partial<StepDigest>> = {}): ObservationDigest {
    const traces = Object.fromEntries(content.plan.steps.map(({ id }) => [id, { ...OK, ...changes[id] }]))
    for (const [n, { entry, step }] of sources.entries()) {
      const [note = GOOD, trace = OK] = [notes[n], traces[step.node]]
      if (entry) traces[step.node] = { ...trace, notes: { ...trace.notes, [entry.id]: note } }
      else if (note !== GOOD) traces[`select${n}`] = { ...OK, state: 'fault', code: note }
    }
    return { observedAtMs: 0, steps: traces, replies: [] }
  }

  /** Returns a function that adds a run with two honest workers and a liar, and returns the lost sources. */
  function follow(intervalMs: number, lie = observe([])) {
    let streaks: SourceStreak[] = []
    let atMs = 0
    return (honest: ObservationDigest, bundleId = 'first') => {
      atMs += intervalMs
      const results = sourceResultsOf(content, steps, { f: 1, observations: [lie, honest, honest] })
      streaks = advanceStreaks(streaks, { id: 'run', atMs, bundleId, results })
      return findLostSources(sources, streaks).map(({ lost }) => lost)
    }
  }
  return { content, steps, sources, observe, follow }
}

test.each(SHAPES)('%s: only a lasting change loses or recovers a source, whatever one worker claims', (shape) => {
  const { sources, observe, follow } = planOf(shape)
  const codes = ['source_changed', 'stale_value', 'out_of_bounds', 'source_deviates', 'http_unauthorised', 'http_timeout', 'secret_missing']
  const lies = fc.array(fc.constantFrom(GOOD, 'closed', ...codes), { minLength: 3, maxLength: 3 })
  const runsNeeded = fc.constantFrom([10_000, 19], [60_000, 4], [300_000, 3], [DAY_MS, 2])
  const property = fc.property(fc.nat(2), fc.constantFrom(...codes), lies, runsNeeded, (index, code, lie, [intervalMs, needed]) => {
    const add = follow(intervalMs, observe(lie))
    const good = { seen: observe([]), lost: [] }
    const counts = { left: 2, total: 3, needed: shape === 'fallback' ? 1 : 2 }
    const bad = { seen: observe([GOOD, GOOD, GOOD].with(index, code)), lost: [{ name: sources[index]?.name, code, counts }] }
    for (const { from, to } of [
      { from: good, to: bad },
      { from: bad, to: good },
    ]) {
      const almost = Array.from({ length: needed - 1 }, () => to.seen)
      for (const seen of [...almost, from.seen, ...almost]) expect(add(seen)).toMatchObject(from.lost)
      expect(add(to.seen)).toMatchObject(to.lost)
    }
  })
  fc.assert(property, { numRuns: 15 })
})

test.each(['closed', 'waiting'])('a source that is %s neither fails nor recovers', (note) => {
  const { content, steps, observe, follow } = planOf('sources')
  const add = follow(DAY_MS)
  const notes = [note, note, 'http_server', 'http_server', note, note, GOOD, GOOD]
  expect(notes.map((one) => add(observe([one])).length)).toEqual([0, 0, 0, 1, 1, 1, 1, 0])
  expect(sourceStatisticsOf(steps, samplesOf(content, steps, observe([note]), {}))[0]?.topError).toBeNull()
})

test('a distant source does not recover while it cannot be compared, and recovers at once after an upgrade that repairs it', () => {
  const { observe, follow } = planOf('sources')
  const add = follow(DAY_MS)
  const far = observe(['source_deviates'])
  const alone = observe(['9000', 'closed', 'closed'], { agree: { state: 'skipped' } })
  expect([far, far, alone, alone].map((seen) => add(seen).length)).toEqual([0, 1, 1, 1])
  expect([add(far, 'second').length, add(observe([]), 'third').length]).toEqual([1, 0])
})

test.each<[(typeof SHAPES)[number], string, Record<string, Partial<StepDigest>>]>([
  ['fallback', 'stale_price', { gold: { notes: { value1: 'stale_price' } } }],
  ['fallback', 'http_unauthorised', { fetch0: { state: 'skipped', because: 'http_unauthorised' } }],
  ['list', 'source_error', { fetch0: { text: 'Used the fallback value: a.example answered 404.' } }],
  ['oracle', 'source_deviates', { gold: { text: 'api0 excluded: 2650 is not within 5 % of the majority’s prices.' } }],
])('%s: a source is lost with %s although no brick of its own fails', (shape, code, changes) => {
  const { observe, follow } = planOf(shape)
  const add = follow(DAY_MS)
  add(observe([], changes))
  expect(add(observe([], changes))).toMatchObject([{ code }])
})

test.each([
  ['2651', 0],
  ['2750', 1],
])('an outlier at %s is lost only if it is also far from the others', (amount, lost) => {
  const { observe, follow } = planOf('oracle')
  const add = follow(DAY_MS)
  const seen = observe(['source_deviates'], {
    gold: { text: `api0 excluded: ${amount} is more than 3 median deviations from the others.` },
  })
  add(seen)
  expect(add(seen)).toHaveLength(lost)
})

test('a source that waits for a week is lost, unless the others wait too', () => {
  const { observe, follow } = planOf('sources')
  const alone = observe(['waiting'])
  const all = observe(['waiting', 'waiting', 'waiting'], { agree: { state: 'skipped' } })
  const add = follow(3 * DAY_MS)
  const runs = [all, all, all, all, alone, observe([]), alone, all, observe(['http_server']), alone]
  expect(runs.map((seen) => add(seen).length)).toEqual([0, 0, 0, 0, 0, 0, 0, 0, 0, 1])
})

test.each([
  [9000, ['fetch1', 'fetch2']],
  [2700, []],
])('a median of 2650 and %i is reported at once if it is far from both', (other, nodes) => {
  const { observe, follow } = planOf('list')
  const seen = observe(['source_changed'], { bound1: { output: 2650 }, bound2: { output: other }, gold: { output: (2650 + other) / 2 } })
  expect(follow(60_000)(seen).map(({ node }) => node)).toEqual(nodes)
})

test.each([
  [20, 30, '4', 2, 'ok'],
  [20, 45, '4', 2, 'disputed'],
  [20, 30, '4', 3, 'disputed'],
  [0.1, 0.4, '-50', 3, 'ok'],
  [14, 22, '-50', 3, 'ok'],
  [5, 41, '-50', 3, 'disputed'],
])('%d and %d, in a range from %s to 50 and out of %i sources, are %s', (a, b, min, count, state) => {
  const { content, steps, observe } = planOf('list')
  const plan = { steps: content.plan.steps.map((step) => (step.brick === 'bound' ? { ...step, config: { min, max: '50' } } : step)) }
  const seen = observe([GOOD, GOOD, 'http_timeout'], { bound0: { output: a }, bound1: { output: b }, gold: { output: (a + b) / 2 } })
  expect(samplesOf({ plan }, steps.slice(0, count), seen, {})[0]?.state).toBe(state)
})

test('a lost source does not hide two that disagree', () => {
  const { content, steps, observe } = planOf('sources')
  const seen = observe(['source_changed', '9000'], { gold: { state: 'fault', code: 'sources_disagree' }, agree: { state: 'skipped' } })
  const blamed = sourcesToBlame(sourceResultsOf(content, steps, { f: 0, observations: [seen] }))
  expect(blamed.map(({ state }) => state)).toEqual(['failed', 'disputed', 'disputed'])
})

test('a sole source is watched if On failure handles its errors', () => {
  const fetch = planOf('list').content.plan.steps.filter(({ id }) => id === 'fetch0')
  const inputs = { value: { node: 'fetch0', port: 'body' } }
  const caught: BundleStep = { id: 'caught', brick: 'on-failure', version: 1, kind: 'flow', part: 'head', config: {}, inputs }
  const found = [fetch, [...fetch, caught]].flatMap((steps) => sourceStepsOf({ plan: { steps } }, catalogue))
  expect(found.map(({ isRedundant }) => isRedundant)).toEqual([false, true])
})

test('sources that are apart degrade a deployment at once and as one, until they have agreed for three runs', () => {
  const { observe, follow } = planOf('sources')
  const apart = observe(['80', '85', '90'], { gold: { notes: { [spreadKeyOf()]: 'sources_apart' } } })
  const run = follow(120_000, apart)
  expect(run(observe([]))).toEqual([])
  expect(run(apart)).toMatchObject([{ node: 'gold', code: 'sources_apart' }])
  expect([1, 2, 3].map(() => run(observe([])).length)).toEqual([1, 1, 0])
})

test('a run without a value does not show that sources are close again', () => {
  const { observe, follow } = planOf('sources')
  const run = follow(DAY_MS)
  run(observe([], { gold: { notes: { [spreadKeyOf()]: 'sources_apart' } } }))
  const blocked = observe([], { agree: { state: 'skipped' } })
  expect([1, 2, 3].map(() => run(blocked).length)).toEqual([1, 1, 1])
})

describe('a rate above its limit', () => {
  const step = { node: 'rate', readsChain: true, listed: [{ id: 'vault', name: 'Vault', chain: 'eip155:1' }] }
  const advanced = (source, streaks, change) =>
    advanceStreaks(streaks, {
      id: 'run',
      atMs: 1,
      bundleId: 'first',
      results: [{ source, state: 'failed', code: RATE_LIMITED_CODE, ...change }],
    })

  test('is reported at once, also as the only source, unless the run failed', () => {
    const [vault] = listSources([step])
    const streaks = advanced(vault, [], {})
    expect(findLostSources([vault], streaks)).toMatchObject([{ lost: { code: RATE_LIMITED_CODE }, isEnding: false }])
    expect(findLostSources([vault], advanced(vault, streaks, { state: 'ok', code: null }))).toMatchObject([{ isEnding: true }])
    expect(advanced(vault, [], { isBlocked: true })).toEqual([])
  })

  test('still counts as a source, of which its group needs its own number', () => {
    const listed = [
      { ...step.listed[0], minSources: 1 },
      { id: 'api', name: 'API' },
    ]
    const sources = listSources([{ ...step, listed, minSources: 2 }])
    expect(findLostSources(sources, advanced(sources[0], [], {}))[0].lost.counts).toEqual({ left: 2, total: 2, needed: 1 })
    expect(sources.map(readsChain)).toEqual([true, false])
  })
})

test('a fetched source is undated until a later brick checks its age', () => {
  const fetch = planOf('list').content.plan.steps.filter(({ id }) => id === 'fetch0')
  const age = { id: 'age', brick: 'max-age', version: 1, part: 'head', config: {}, inputs: { value: { node: 'fetch0', port: 'body' } } }
  const found = [fetch, [...fetch, age]].flatMap((steps) => listSources(sourceStepsOf({ plan: { steps } }, catalogue)))
  expect(found.map(({ isUndated }) => isUndated)).toEqual([true, false])
})
