import { describe, expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { catalogueOf } from '../../workflow/compile/resolve'
import { graphSchema } from '../../workflow/graph/graph'
import { quorumOf } from '../committee/committee'
import type { Observation, ObservationBody } from '../observe/observation'
import { hashOf, inputHash, stateHash } from '../observe/witness'
import { judgeAgreement } from '../offences/judge-agreement'
import { agreeOn } from './agree-on'
import { chooseSet } from './choose-set'
import { MAX_SKEW_MS } from './observation-times'

const catalogue = catalogueOf(bricks)
const NOW = 1_795_357_920_000
const run = hashOf('test', 'run')
const basis = { inputHash: inputHash({ pressedAtMs: NOW }), stateHash: stateHash(0, {}) }

const bundleWith = (median: Record<string, string>, brick = 'median') => {
  const position = { x: 0, y: 0 }
  const graph = graphSchema.parse({
    format: 'phat.graph/1',
    name: 'Feed',
    nodes: [
      { id: 'press', brick: 'manual', version: 1, config: {}, position },
      { id: 'fetch', brick: 'http-fetch', version: 1, config: { url: 'https://api.example.com/price' }, position },
      { id: 'pick', brick: 'json-select', version: 1, config: { path: '$.price', as: 'decimal' }, position },
      { id: 'agree', brick, version: 1, config: median, position },
    ],
    wires: [
      { from: { node: 'press', port: 'run' }, to: { node: 'fetch', port: 'run' } },
      { from: { node: 'fetch', port: 'body' }, to: { node: 'pick', port: 'json' } },
      { from: { node: 'pick', port: 'value' }, to: { node: 'agree', port: 'value' } },
    ],
    meta: {},
  })
  const { compiled } = compile(graph, catalogue)
  if (!compiled) throw new Error('does not compile')
  return makeBundle(compiled)
}
const bundle = bundleWith({})

const observation = (index: number, change: Partial<ObservationBody> = {}): Observation => ({
  body: {
    run,
    worker: `0x${String(index).padStart(40, '0')}`,
    ...basis,
    observedAtMs: NOW,
    values: { agree: { value: `3482.${index}` } },
    settled: {},
    exchangesHash: hashOf('test', 'exchanges'),
    ...change,
  },
  signature: `0x${'00'.repeat(65)}`,
})
const honest = [1, 2, 3, 4, 5, 6].map((index) => observation(index))
const judge = (observations: Observation[], more: { bundle?: typeof bundle; basis?: typeof basis } = {}) =>
  agreeOn({ bundle, catalogue, run, observations, policy: quorumOf(7), ...more })
const agreed = (observations: Observation[], more?: Parameters<typeof judge>[1]) => {
  const result = judge(observations, more)
  if (!result.ok) throw new Error(result.shortfall.message)
  return result.agreement
}
/** An observation as a liar writes it, of whatever shape. */
const malformed = (change: Record<string, unknown>) => observation(7, change as Partial<ObservationBody>)

describe('one liar of seven', () => {
  it.each<[string, unknown]>([
    ['an object', { amount: '1' }],
    ['a list', ['3482.1']],
    ['a number', 3482.1],
    ['null', null],
    ['text', 'NaN'],
    ['a price', { amount: '3482.1', base: 'ETH', quote: 'USD', timeMs: NOW, sources: [] }],
    ['more digits than are read', '9'.repeat(401)],
    ['as many digits as are read', '9'.repeat(400)],
    ['the smallest fraction', `0.${'0'.repeat(398)}1`],
    ['an honest value with a tail of digits', `3482.35${'0'.repeat(390)}1`],
  ])('cannot move or block the median by voting %s', (_, value) => {
    for (const convention of ['lower', 'upper', 'mean-of-two']) {
      const { values, judgements } = agreed([...honest, observation(7, { values: { agree: { value: value as string } } })], {
        bundle: bundleWith({ convention }),
      })
      expect(Number(values.agree?.value)).toBeGreaterThanOrEqual(3482.1)
      expect(Number(values.agree?.value)).toBeLessThanOrEqual(3482.6)
      expect(judgements.agree?.find(({ worker }) => worker.endsWith('7'))).toMatchObject({ inlier: false })
    }
  })

  it.each<[string, Record<string, unknown>]>([
    ['no settled values', { settled: undefined }],
    ['no values', { values: undefined }],
    ['values that are a list', { values: [] }],
    ['ports that are text', { values: { agree: 'value' } }],
    ['no input hash', { inputHash: undefined }],
    ['a time that is text', { observedAtMs: 'soon' }],
    ['a time that is NaN', { observedAtMs: Number.NaN }],
    ['an unknown field', { more: 1 }],
  ])('is left out if its observation has %s', (_, change) => {
    const { set, left } = agreed([...honest, malformed(change)])
    expect(set).toHaveLength(6)
    expect(left).toEqual([{ worker: malformed({}).body.worker, reason: 'Its observation is malformed.' }])
  })

  it('is an outlier if its vote is too large', () => {
    const padded = { value: '3482.1', more: 'x'.repeat(70_000) }
    for (const values of [{ agree: padded }, { agree: { value: { amount: '1', padding: 'x'.repeat(70_000) } } }]) {
      const { judgements } = agreed([...honest, malformed({ values })])
      expect(judgements.agree?.find(({ worker }) => worker.endsWith('7'))).toMatchObject({ inlier: false })
    }
  })

  it('cannot block the agreement with the largest or smallest time', () => {
    for (const observedAtMs of [Number.MAX_SAFE_INTEGER, Number.MIN_SAFE_INTEGER])
      expect(agreed([...honest, observation(7, { observedAtMs })])).toMatchObject({
        nowMs: NOW,
        left: [{ worker: expect.stringMatching(/7$/) }],
      })
  })
})

describe('the set', () => {
  it('is the same when it is judged again, so that every member finds the set it is shown', () => {
    const times = [0, 100, 200, 300, 400, 300 + MAX_SKEW_MS, 10 * MAX_SKEW_MS]
    const all = times.map((offset, index) => observation(index + 1, { observedAtMs: NOW + offset }))
    const first = agreed(all)
    expect(agreed(first.set)).toMatchObject({ setHash: first.setHash, nowMs: first.nowMs, left: [] })
    expect(first.set.map(({ body }) => body.worker)).toEqual(expect.arrayContaining(all.slice(0, 5).map(({ body }) => body.worker)))
  })

  it('does not count for a run that began from another input or state', () => {
    expect(agreed(honest, { basis }).nowMs).toBe(NOW)
    for (const other of [
      { ...basis, inputHash: inputHash({ pressedAtMs: NOW + 1 }) },
      { ...basis, stateHash: stateHash(1, {}) },
    ])
      expect(judge(honest, { basis: other })).toMatchObject({ ok: false, shortfall: { got: 0, need: 5 } })
  })
})

describe('observations from before and after an outage', () => {
  const MINUTE = 60_000
  const window = { dueMs: NOW, validityMs: 10 * MINUTE }
  const input = { bundle, catalogue, run, policy: quorumOf(7), basis, window }
  /** One observation for each entry: its time after the due time, and its value. */
  const observed = (...entries: [number, string][]) =>
    entries.map(([afterMs, value], index) => observation(index + 1, { observedAtMs: NOW + afterMs, values: { agree: { value } } }))
  const times = (count: number, afterMs: number, value = '100') => Array.from({ length: count }, (): [number, string] => [afterMs, value])
  const choose = (observations: Observation[], afterMs: number, wrongClocks: Observation[] = []) =>
    chooseSet({
      ...input,
      observations,
      createdMs: NOW,
      askedMs: NOW + afterMs,
      nowMs: NOW + afterMs,
      wrongClocks: new Set(wrongClocks.map(({ body }) => body.worker)),
    })
  function chosen(...given: Parameters<typeof choose>) {
    const { result } = choose(...given)
    if (!result.ok) throw new Error(result.shortfall.message)
    const workers = given[0].map(({ body }) => body.worker)
    return { ...result.agreement, strikes: judgeAgreement(result.agreement, workers, { ...basis, bundle: bundle.digest }) }
  }

  it.each([40_000, 5 * MINUTE])('form one set after %i ms wherever the outage splits them, and members find the same set', (outageMs) => {
    for (let before = 1; before < 7; before++) {
      const { set, setHash, nowMs, strikes } = chosen(observed(...times(before, 0), ...times(7 - before, outageMs)), outageMs)
      expect([set.length, nowMs, strikes]).toEqual([7, before >= 4 ? NOW : NOW + outageMs, []])
      expect(agreeOn({ ...input, observations: set })).toMatchObject({ agreement: { setHash, nowMs } })
    }
  })

  it('strike nobody whose value has aged, and carry the new value with the new time', () => {
    const all = observed(...times(2, 0, '90'), ...times(5, MINUTE))
    expect(chosen(all, MINUTE)).toMatchObject({ nowMs: NOW + MINUTE, values: { agree: { value: '100' } }, strikes: [] })
  })

  it('never give an old value a new time, even with f liars and new outliers', () => {
    const all = observed(...times(3, 0), ...times(2, 5 * MINUTE), ...times(2, 5 * MINUTE, '200'))
    expect(chosen(all, 5 * MINUTE)).toMatchObject({ nowMs: NOW, values: { agree: { value: '100' } } })
  })

  it('do not agree if the value moved beyond the tolerance and neither side has a quorum', () => {
    const all = observed(...times(3, 0, '90'), ...times(4, MINUTE))
    expect(choose(all, MINUTE)).toMatchObject({ gapMs: MINUTE, result: { ok: false, shortfall: { node: 'agree', got: 4 } } })
  })

  it('expire after the validity, without a strike, and the rest may still agree', () => {
    const afterMs = 11 * MINUTE
    expect(chosen(observed(...times(2, 0), ...times(5, afterMs)), afterMs)).toMatchObject({ set: { length: 5 }, strikes: [] })
    expect(choose(observed(...times(5, 0), ...times(2, afterMs)), afterMs)).toMatchObject({ expired: { length: 5 }, result: { ok: false } })
  })

  it('are not blamed for a disagreement if only f liars claim them', () => {
    for (const afterMs of [MINUTE, 11 * MINUTE]) {
      const all = observed(...times(2, 0, '1'), ...times(2, afterMs, '50'), ...times(2, afterMs), ...times(1, afterMs, '200'))
      expect(choose(all, afterMs)).toMatchObject({ gapMs: 0, expired: [], result: { ok: false } })
    }
  })

  it('cannot be faked by a liar who shifts its time in a punctual run', () => {
    for (const claimedMs of [-MAX_SKEW_MS, MAX_SKEW_MS + 2_000]) {
      const all = observed(...times(1, claimedMs, '500'), ...times(1, 1_000, '500'), ...times(5, 1_000))
      expect(chosen(all, 2_000).strikes).toMatchObject([{ kind: 'late' }, { kind: 'outside' }])
    }
  })

  it('do not excuse a wrong clock', () => {
    const behind = observed(...times(3, MINUTE), ...times(4, 3 * MINUTE))
    expect(choose(behind, 3 * MINUTE, behind.slice(0, 3))).toMatchObject({
      gapMs: 0,
      result: { shortfall: { message: expect.stringContaining('3 more did not count, because their clocks') } },
    })
    for (const wrongMs of [-MINUTE, 3 * MINUTE]) {
      const { set, strikes } = chosen(observed(...times(1, wrongMs), ...times(3, 0), ...times(3, MINUTE)), MINUTE)
      expect([set.length, strikes]).toMatchObject([6, [{ kind: 'late', reason: 'Its clock is wrong.' }]])
    }
  })

  it.each([
    ['begins before the run was due', -MINUTE],
    ['spans more than the validity', 11 * MINUTE],
  ])('are not accepted by a member as a set that %s', (_, otherMs) => {
    expect(agreeOn({ ...input, observations: observed(...times(4, 0), ...times(3, otherMs)) }).ok).toBe(false)
  })
})

describe('an Agree brick without values', () => {
  const answering = (protocol) => {
    const answer = { chain: 'eip155:31337', protocol, contract: 'requests' }
    const settlements = [
      { slot: 0, node: 'feed', interface: '' },
      { slot: 1, node: 'answer', interface: '', answer },
    ]
    return { ...bundle, content: { ...bundle.content, settlements } }
  }
  const withoutValues = (count) => [1, 2, 3, 4, 5, 6, 7].map((index) => observation(index, index <= count ? { values: {} } : {}))

  it('is agreed to be empty in a Functions workflow if a quorum has none, and judges nobody', () => {
    expect(agreed(withoutValues(5), { bundle: answering('functions') })).toMatchObject({ values: { agree: {} }, judgements: { agree: [] } })
  })

  it('cannot be forced by fewer workers than a quorum', () => {
    expect(agreed(withoutValues(2), { bundle: answering('functions') }).values.agree?.value).toBe('3482.5')
    expect(judge(withoutValues(4), { bundle: answering('functions') }).ok).toBe(false)
    expect(judge(withoutValues(3).slice(0, 5), { bundle: answering('functions') }).ok).toBe(false)
  })

  it('refuses the run of any other workflow', () => {
    expect(judge(withoutValues(7), { bundle: answering('any-api') }).ok).toBe(false)
    expect(judge(withoutValues(7)).ok).toBe(false)
  })
})

it('names the bricks whose value is a single worker’s', () => {
  expect(agreed(honest, { bundle: bundleWith({}, 'pick-one') }).unverified).toEqual(['agree'])
  expect(agreed(honest)).not.toHaveProperty('unverified')
})
