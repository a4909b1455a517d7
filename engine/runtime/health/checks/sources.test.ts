import { expect, test, vi } from 'vitest'
import { bricks } from '../../../../bricks'
import { marketSource } from '../../../../bricks/kit/hours/markets.fixture'
import { APART_CODE, spreadKeyOf } from '../../../../bricks/kit/sources/note-key'
import { marketsGraph } from '../../../protocol/agree/markets.fixture'
import { makeBundle } from '../../../workflow/bundle/make-bundle'
import { compile } from '../../../workflow/compile/compile'
import { catalogueOf } from '../../../workflow/compile/resolve'
import { explainFailedRuns } from './explain-failed-runs'
import { sourcesCheck } from './sources'

const catalogue = catalogueOf(bricks)
const HOUR_MS = 3_600_000
const OWNER = `0x${'1'.repeat(40)}`
const NODE = 'gold-sources'
const ON_NODES = { committee: { operators: [{ name: 'Ada', address: `0x${'a'.repeat(40)}` }] } }
const undated = (name, request = {}) => ({
  name,
  request: { url: `https://api.example.com/${name}`, ...request },
  confirmed: { value: { path: '$.price', as: 'decimal' } },
})
const keyed = (name) => undated(name, { headers: { 'x-key': `{secret:KEY_${name}}` } })

/** A deployment of a Sources brick, whose runs have the traces that the test gives. */
function deploy(sources, terms: object = { committee: { n: 4 } }, settings = {}) {
  const { compiled, diagnostics } = compile(marketsGraph(['gold'], { [NODE]: ['sources', { sources, ...settings }] }), catalogue)
  if (!compiled) throw new Error(JSON.stringify(diagnostics))
  const bundle = makeBundle(compiled)
  const activity = { id: '0x01', owner: OWNER, version: 1, bundleId: bundle.id }
  const state = { nowMs: 0, steps: {}, checks: [] }
  const store = {
    bundleText: async () => bundle.text,
    version: async () => ({ version: { signedAct: { act: { terms } } } }),
    drawingText: async () => undefined,
    run: async () => ({ version: 1 }),
    runDigest: vi.fn(async () => ({ f: 0, observations: [{ observedAtMs: 0, steps: state.steps, replies: [] }] })),
    observedRuns: async () => [{ id: '0x02', number: state.nowMs, atMs: state.nowMs }],
    sourceChecks: async () => state.checks,
    saveSourceCheck: async (check) => (state.checks = [check]),
  }
  const deps = { store, catalogue, clock: { nowMs: () => state.nowMs } }
  return {
    store,
    async scan(afterMs, notes) {
      state.nowMs += afterMs
      state.steps = Object.fromEntries(bundle.content.plan.steps.map(({ id }) => [id, { state: 'ok', notes }]))
      return (await sourcesCheck.plan(deps, [activity], 'full'))[0].read([])
    },
    fail(code, text, reason = `${NODE}: ${text} (4 of 4 workers).`, version = 1) {
      state.steps = { [NODE]: { state: 'fault', code, text, notes: { A: code } } }
      return explainFailedRuns(deps, { ...activity, version }, { runs: 2, code, reason, remedy: 'Its own remedy.', lastRunId: '0x02' })
    },
  }
}

test.each([
  [undefined, /Settings/, undefined],
  [ON_NODES, /^Operators hold this key/, `npx --no-install phat node secret set KEY_B --owner ${OWNER} --host api.example.com`],
  [
    { ...ON_NODES, sealed: [{ name: 'KEY_B' }] },
    /sealed/,
    expect.stringMatching(/--deployment 0x01 .*--seal KEY_B --operator NAME=ADDRESS… --approver none --enclave off$/),
  ],
])('a lost source names its own key, and the remedy fits who holds it (%#)', async (terms, remedy, command) => {
  const { scan } = deploy(['A', 'B', 'C'].map(keyed), terms)
  const notes = { A: '7', B: 'http_unauthorised', C: '7' }
  expect(await scan(HOUR_MS, notes)).toEqual([])
  const [lost] = await scan(HOUR_MS, notes)
  expect(lost).toMatchObject({
    subject: `${NODE} B`,
    message: 'A source keeps failing.',
    headline: 'B rejects the key KEY_B.',
    isEnding: false,
  })
  expect(lost.remedy).toMatch(remedy)
  expect(lost.fix).toEqual({ kind: 'replace_key', secret: 'KEY_B', command })
  expect(await scan(HOUR_MS, { ...notes, B: '7' })).toMatchObject([{ cause: 'source_gone', isEnding: true }])
  expect(await scan(HOUR_MS, { ...notes, B: '7' })).toEqual([])
})

test('a rate above its limit alerts at once, although it is the only source and still gives a value', async () => {
  const confirmed = { rate: '1.05', atMs: 0 }
  const vault = { kind: 'rate', name: 'A', chain: 'eip155:1', contract: OWNER, call: 'getRate()', decimals: 18, quote: 'USD', confirmed }
  const { scan } = deploy([vault], undefined, { pair: 'XAU/USD' })
  expect(await scan(HOUR_MS, { A: '1.05' })).toEqual([])
  expect(await scan(1000, { A: 'rate_above_limit' })).toMatchObject([{ cause: 'rate_above_limit', headline: 'A is above its limit.' }])
  await scan(HOUR_MS, { A: '1.06' })
  expect(await scan(HOUR_MS, { A: '1.06' })).toEqual([])
})

test.each([
  ['http_status', 'It answered 400: “Invalid API key.”', 'A rejects the key KEY_A.', 'replace_key'],
  ['http_error_body', 'This API key is over its limit', 'Sources failed: This API key is over its limit.', 'compare'],
  ['oauth_refused', 'It answered 401: “invalid_client”', 'A rejects the key KEY_A.', 'replace_key'],
  ['oauth_refused', 'It answered 400: “invalid_scope”', 'A refuses access.', undefined],
  ['secret_missing', 'There is no secret KEY_A', 'The key KEY_A is not set for A.', 'replace_key'],
  ['source_changed', 'There is no field', 'The response of A has changed.', 'compare'],
  ['http_timeout', 'It timed out', 'A does not respond.', undefined],
])('the only source fails with %s: %s', async (code, text, headline, kind) => {
  const { fail, store } = deploy([keyed('A')])
  const explained = await fail(code, text)
  expect([explained.headline, explained.fix?.kind]).toEqual([headline, kind])
  expect(await fail(code, text)).toEqual(explained)
  expect(store.runDigest).toHaveBeenCalledOnce()
})

test('no source is blamed for a revert, or for a run of an earlier version', async () => {
  const { fail } = deploy([keyed('A')])
  const reason = `The call to ${OWNER} on Base reverted: “No. ${NODE}: locked”. Nothing was sent.`
  expect(await fail('http_unauthorised', '', reason)).toEqual({
    headline: `The call to 0x1111…1111 on Base reverted: “No. ${NODE}: locked”.`,
    detail: `2 runs in a row did not succeed. ${reason}`,
    remedy: 'Its own remedy.',
  })
  const { remedy, fix } = await fail('http_unauthorised', 'It answered 401', undefined, 2)
  expect([remedy, fix]).toEqual([expect.stringContaining('Version 2'), undefined])
})

test('a source without a timestamp gets advice after a day of open hours with one value', async () => {
  const { scan, store } = deploy([undated('A')])
  const counts = []
  for (const A of ['7', '7', 'closed', 'closed', '7', '7', 'closed', '7', '8']) counts.push((await scan(12 * HOUR_MS, { A })).length)
  expect(counts).toEqual([0, 0, 0, 0, 0, 1, 0, 1, 0])
  await scan(60_000, { A: '8' })
  expect(store.runDigest).toHaveBeenCalledTimes(counts.length)

  const mixed = deploy([undated('A'), undated('B'), marketSource('c', {})])
  for (const B of ['1', '2']) expect(await mixed.scan(24 * HOUR_MS, { A: '7', B, c: '7' })).toEqual([])
  expect(await mixed.scan(HOUR_MS, { A: '7', B: '3', c: '7' })).toMatchObject([
    { cause: 'source_unchanged', subject: `${NODE} A (unchanged)` },
  ])
})

test('sources that are far apart alert at once, and recover once they have stayed close', async () => {
  const { scan } = deploy([undated('A'), undated('B'), undated('C')])
  const close = { A: '7', B: '7.01', C: '7' }
  expect(await scan(HOUR_MS, close)).toEqual([])
  expect(await scan(1_000, { A: '7', B: '9', C: '8', [spreadKeyOf()]: APART_CODE })).toMatchObject([
    { cause: 'sources_apart', headline: 'The sources are far apart.', detail: 'A 7, B 9, C 8.', isEnding: false },
  ])
  expect(await scan(HOUR_MS, close)).toMatchObject([{ cause: 'sources_apart', isEnding: true }])
  expect(await scan(HOUR_MS, close)).toEqual([])
})
