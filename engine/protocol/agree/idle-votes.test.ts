import fc from 'fast-check'
import { expect, test } from 'vitest'
import { dryCommittee } from '../../analysis/dry-run/dry-committee'
import { dryRun } from '../../analysis/dry-run/dry-run'
import { catalogue, graphOf } from '../../analysis/stress/stress.fixture'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { zonesIn } from '../../workflow/bundle/time-zones'
import { compile } from '../../workflow/compile/compile'
import { canComplete, hasDisputedAbsence } from './absences'
import { agreeOn } from './agree-on'
import { marketsGraph, sourcesOf } from './markets.fixture'
import { input, observationsOf } from './observations.fixture'

const SATURDAY = Date.UTC(2026, 10, 21, 15)
const OPENING = Date.UTC(2026, 10, 23, 14, 30)
const CLOSED = 'Closed until Mon 09:30 on 23 Nov (America/New_York).'
const SKIPPED = { ok: true, reason: { code: 'skipped', message: CLOSED }, report: null }

const bundle = makeBundle(compile(marketsGraph(['stock']), catalogue).compiled)
const VOTES = { i: { stock: {} }, v: { stock: { value: '7' } }, f: {} }
/** Each letter is a member that is idle, has a value, or has failed. */
function agree(letters, atMs, idleAtMs = atMs) {
  const changes = [...letters].map((letter) => ({ values: VOTES[letter], observedAtMs: letter === 'i' ? idleAtMs : atMs }))
  return agreeOn({ ...input, catalogue, bundle, observations: observationsOf(changes) })
}

test('away from an opening, only a quorum skips or writes', () => {
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...'iivvf'), { minLength: 5, maxLength: 7 }), (letters) => {
      const hasQuorum = (wanted) => letters.filter((letter) => letter === wanted).length >= 5
      const { agreement } = agree(letters, OPENING + 3_600_000)
      expect(agreement?.idle !== undefined).toBe(hasQuorum('i'))
      expect(agreement?.values.stock.value !== undefined).toBe(hasQuorum('v'))
    }),
    { numRuns: 300 },
  )
})

test.each([1, 2, 3, 4, 5, 6])('%i clocks before the opening neither fail the run nor make outliers', (count) => {
  const { agreement } = agree('i'.repeat(count).padEnd(7, 'v'), OPENING + 500, OPENING - 500)
  expect(agreement.idle?.[0].message).toBe(count > 2 ? CLOSED : undefined)
  expect(agreement.judgements.stock.every(({ inlier }) => inlier)).toBe(true)
  expect(hasDisputedAbsence(agreement)).toBe(true)
})

test('at an opening, liars neither hide failures nor get ahead of members that have a value', () => {
  expect(agree('iifffff', OPENING, OPENING - 1).ok).toBe(false)
  expect(canComplete(agree('iivvv', OPENING, OPENING - 1).agreement, 2, 5)).toBe(true)
  expect(agree('iivvv', OPENING + 60_000).ok).toBe(false)
  expect(agree('iiivvvv', OPENING + 60_000).agreement.idle).toHaveLength(1)
})

test('an empty vote is invalid for a value that cannot be idle', () => {
  expect(agreeOn({ ...input, observations: observationsOf(Array(7).fill({ values: { agree: {} } })) }).ok).toBe(false)
})

function run(graph, status = 200) {
  const body = JSON.stringify({ price: '7', time: SATURDAY, market: 'closed' })
  const request = async () => ({ status, headers: {}, body, receivedAtMs: SATURDAY })
  const committee = { members: dryCommittee('test', 4), rosterSize: 1000, seed: 'test' }
  return dryRun({ graph, catalogue, ...committee, httpOf: () => ({ request }), clock: { nowMs: () => SATURDAY }, tick: () => 0 })
}

test.each(['median', 'mean-trimmed', 'mode', 'identical'])('a closed source skips a run with %s', async (brick) => {
  expect(await run(marketsGraph(['stock'], { stock: [brick] }))).toMatchObject(SKIPPED)
})

test('an unmet condition skips a run, and a failed request does not', async () => {
  expect(await run(marketsGraph(['flagged']))).toMatchObject({ ...SKIPPED, reason: { message: expect.stringMatching(/^Waiting/) } })
  expect(await run(marketsGraph(['flagged']), 500)).toMatchObject({ ok: false })
})

test('bricks in between pass on that a value is idle, unless a branch has a value or has failed', async () => {
  const graph = (second) =>
    graphOf(
      {
        a: sourcesOf('stock'),
        b: sourcesOf(second),
        any: ['fallback'],
        round: ['round'],
        agree: ['median'],
        out: ['feed-write', { description: 'A' }],
      },
      'trigger.run>a.run trigger.run>b.run a.value>any.value1 b.value>any.value2 any.value>round.value round.value>agree.value agree.value>out.value',
    )
  expect(await run(graph('stock'))).toMatchObject(SKIPPED)
  expect(await run(graph('coin'))).toMatchObject({ ok: true, report: { slots: [{ node: 'out' }] } })
  expect(await run(graph('coin'), 500)).toMatchObject({ ok: false })
})

test('a closed feed neither holds up another nor hides its failure', async () => {
  const graph = marketsGraph(['stock', 'coin'], { coin: ['median', { optional: true }] })
  expect(await run(graph)).toMatchObject({
    ok: true,
    report: { slots: [{ node: 'coin-feed' }] },
    steps: { 'stock-feed': { reason: CLOSED } },
  })
  expect(await run(graph, 500)).toMatchObject({ ok: false, reason: { message: expect.stringContaining('coin got no value') } })
})

test('a closed value that could have stopped the run skips all of it', async () => {
  expect(await run(marketsGraph(['stock', 'coin'], { stop: ['stop'] }, 'stock-gate.pass>stop.run'))).toMatchObject(SKIPPED)
})

test('the verifier finds the zone of opening hours', () => {
  expect(zonesIn(sourcesOf('stock'))).toEqual(['America/New_York'])
})

test('a message that arrives while closed is skipped for a feed, and fails if it asks for more', async () => {
  const trigger = ['webhook', { auth: 'ed25519', publicKey: 'f5c09e7e6e2ef82a88ddadb4e0fd613069cf9a4b2e984fa508618f8de392837b' }]
  const tell = ['notify', { url: 'https://hooks.example.com/', message: '{{value}}' }]
  expect(await run(marketsGraph(['stock'], { trigger }))).toMatchObject(SKIPPED)
  expect(await run(marketsGraph(['stock'], { tell }, 'stock.value>tell.value'))).toMatchObject(SKIPPED)
  expect(await run(marketsGraph(['stock'], { trigger, tell }, 'stock.value>tell.value'))).toMatchObject({
    ok: false,
    reason: { message: expect.stringContaining(CLOSED.slice(0, -1)) },
  })
})

test('a request that arrives while closed gets an error answer', async () => {
  const graph = (market) =>
    graphOf(
      { trigger: ['request', { source: 'return price' }], stock: sourcesOf(market), agree: ['median'], out: ['answer'] },
      'trigger.run>stock.run stock.value>agree.value agree.value>out.response trigger.request>out.request',
    )
  expect(await run(graph('coin'))).toMatchObject({ ok: true })
  expect(await run(graph('stock'))).toMatchObject({ ok: false, reason: { code: 'no_response' }, report: { slots: [{ node: 'out' }] } })
})
