import { expect, test } from 'vitest'
import type { Run, RunSource } from '@/app/_schemas'
import { foldRun } from '@/engine/core'
import { sampleAddress, sampleRuns } from '@/engine/protocol/record/sample-run.fixture'
import type { EvidenceLine } from '../evidence/check-evidence'
import type { RunChecks } from '../evidence/member-checks'
import type { Verified } from '../evidence/use-verified'
import { verdictOf } from '../evidence/verdict'
import { readBundleParts } from '../read-run'
import { cleared, render } from '../run-page.fixture'
import { runTexts } from '../texts'
import { progressOf } from './progress'
import { sourcesOf, stateOfSources } from './source-rows'
import { summarisePorts } from './summarise-ports'
import { rangeOf } from './worker-rows'

const run: Run = { ...cleared, clearedMs: null, result: '3,482.24 written' }
const passed: RunChecks = { observations: {}, attestations: {}, valid: 12, invalid: 0 }
const forged: RunChecks = { ...passed, observations: { [sampleAddress(0)]: { state: 'invalid', why: 'Forged.' } }, invalid: 1 }
const replayed = (ok: boolean, warnings: string[] = [], lines: EvidenceLine[] = []): Verified => ({
  state: 'done',
  verdict: { ok, warnings, lines, tookMs: 1, bytes: 1 },
  again: () => {},
})
const source = (name: string, part: Partial<RunSource> = {}): RunSource => ({
  node: name,
  name,
  state: 'ok',
  amount: '3482.2',
  code: null,
  message: null,
  ...part,
})
const step = (id: string, ...from: string[]) => ({
  id,
  brick: id,
  version: 1,
  part: 'head',
  kind: 'observe',
  config: {},
  inputs: Object.fromEntries(from.map((node) => [node, { node }])),
})
const bundleOf = (...steps: object[]) => JSON.stringify({ plan: { steps }, types: {}, settlements: [] })
const unfoldedText = (html: string) => html.replace(/<details.*?<\/details>/g, '').replace(/<[^>]+>/g, '')

test('a run shows its result, and then its sources, workers, agreement, chain and proof, none of them folded', () => {
  const sources = [source('Coinbase'), source('Kraken', { state: 'failed', amount: '9000', message: 'It is too far off.' })]
  const text = unfoldedText(render({ ...run, sources }, sampleRuns.settled, replayed(true), passed))
  expect(text).toMatch(/3,482.24 written.*Sources.*Workers.*Agreement.*5 agree, 5 needed.*Chain.*34,118,207.*Verified in this browser/)
  for (const part of ['Kraken Left out9,000', 'Coinbase Read3,482.2', 'Kraken: It is too far off.', 'TokyoOutlier', 'no response within'])
    expect(text).toContain(part)
  expect(text).not.toContain('Attestation')
})

test('workers in the same city are numbered, and the others are not', () => {
  const events = JSON.parse(JSON.stringify(sampleRuns.settled).replaceAll('Singapore', 'Frankfurt'))
  const html = render(run, events)
  for (const name of ['Frankfurt 1', 'Frankfurt 2', 'Helsinki']) expect(html).toContain(`>${name}<`)
  expect(html).not.toContain('>Frankfurt<')
})

test('a run without sources starts at its trigger', () => {
  expect(unfoldedText(render(run, sampleRuns.settled))).toMatch(/Trigger.*Workers/)
})

test('a worker whose signature is invalid is marked without unfolding anything', () => {
  const text = unfoldedText(render(run, sampleRuns.settled, replayed(true), forged))
  expect(text).toContain('FrankfurtINVALID')
  expect(text).not.toContain('Verified')
})

test('a workflow that writes to no chain ends in its messages', () => {
  const html = render({ ...run, bundle: bundleOf() }, sampleRuns.skipped)
  expect(unfoldedText(html)).toMatch(/Messages and uploads.*This run sent nothing/)
  expect(html).not.toContain('aria-label="Chain"')
})

test.each<[Verified, RunChecks | undefined, string]>([
  [replayed(true), passed, 'ok'],
  [replayed(true, ['A doubt.']), passed, 'warn'],
  [replayed(true), undefined, 'run'],
  [replayed(true), forged, 'bad'],
  [replayed(false), passed, 'bad'],
  [{ state: 'offered', start: () => {} }, passed, 'idle'],
])('a run is verified only if its replay and all signatures have passed (%#)', (verified, checks, tone) => {
  expect(verdictOf(verified, checks).tone).toBe(tone)
})

test('a step is done only when all of its stages are', () => {
  const chainOf = (events: typeof sampleRuns.settled) => progressOf(foldRun(events), ['settle', 'final']).state
  const { settled, skipped } = sampleRuns
  expect([settled.slice(0, 2), settled.slice(0, -2), settled, skipped].map(chainOf)).toEqual(['waiting', 'running', 'done', 'spared'])
  expect(progressOf(foldRun(sampleRuns.refused), ['agree', 'attest']).state).toBe('failed')
})

test('the picture of one value has only the sources of that value, those with a problem first', () => {
  const bundle = readBundleParts(bundleOf(step('a'), step('b'), step('c'), step('sum', 'a', 'b'), step('eth', 'sum'), step('btc', 'c')))
  const sources = [source('a'), source('b', { state: 'failed' }), source('c')]
  const namesOf = (brick?: string) => sourcesOf(sources, bundle, brick).map(({ name }) => name)
  expect([namesOf('eth'), namesOf('btc'), namesOf()]).toEqual([['b', 'a'], ['c'], ['b', 'a', 'c']])
})

test('a list or a record is summed up by its size', () => {
  const values = ['1250.5', 'rain', [1, 2, 3], { city: 'Oslo' }]
  expect(values.map((value) => summarisePorts({ value }, {}))).toEqual(['1,250.5', 'rain', '3 items', '1 field'])
})

test('the plot’s axis holds the tolerance and the farthest worker', () => {
  expect(rangeOf([{ off: '0.001' }], '2')).toBeGreaterThan(2)
  expect(rangeOf([{ off: '-30' }, { off: undefined }], '2')).toBeGreaterThan(30)
  expect(rangeOf([{ off: '0' }], '0')).toBeGreaterThan(0)
})

test.each<[RunSource['state'][], string]>([
  [['ok', 'failed', 'closed'], 'done'],
  [['disputed', 'closed'], 'failed'],
  [['closed', 'waiting'], 'waiting'],
])('the step of sources that are %j is %s', (states, expected) => {
  expect(stateOfSources(states.map((state) => source(state, { state })))).toBe(expected)
})

test('a settled run whose transaction’s events are missing does not claim that it wrote nothing', () => {
  const events = sampleRuns.settled.filter(({ type }) => !type.startsWith('settlement.'))
  const text = unfoldedText(render(run, events))
  expect(text).toContain('ChainUnknownThe events that say what this run wrote are missing.')
  expect(text).not.toMatch(/Nothing to write|Nothing has been sent/)
})

test('the proof gives no check mark to what is unsigned, or to a check of no reports', () => {
  const lines: EvidenceLine[] = [
    { id: 'bundle', title: 'The bundle matches', ok: true, detail: 'bafkrei' },
    { id: 'attestations', title: 'A quorum signed', ok: true, detail: 'none' },
    { id: 'reports', title: 'The reports match', ok: true, detail: 'none, as nothing was agreed' },
    { id: 'unsigned', title: 'Not signed', ok: true, detail: `By transaction 0x${'ab'.repeat(32)}.` },
  ]
  expect(unfoldedText(render(run, sampleRuns.refused, replayed(true, [], lines), passed))).toContain(
    'The bundle matches: validbafkreiNo report is signedNo report to recomputeNot signedBy transaction 0xababab…ababab.',
  )
})

test('an agreed list has no deviations, and its request does not show the HTTP status as a value', () => {
  const replace = (key: string, value: unknown) => {
    if (key === 'values') return { median: { value: ['a', 'b'] } }
    return key === 'offPercent' ? '0' : value
  }
  const events = JSON.parse(JSON.stringify(sampleRuns.settled, replace))
  const text = unfoldedText(render({ ...run, sources: [source('example.com', { amount: '200' })] }, events))
  expect(text).toMatch(/example.com ReadWorkers’ claims.*WorkerObservedFrankfurt2 items/)
})

test('the proof counts its further checks', () => {
  expect([1, 2].map(runTexts.verified.more)).toEqual(['1 more check passed', '2 more checks passed'])
})
