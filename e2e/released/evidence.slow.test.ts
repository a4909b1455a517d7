import { readdirSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { bricks } from '@/bricks'
import { INVARIANT_STEPS } from '@/engine/analysis/dry-run/verify/invariants'
import { replayEvidence } from '@/engine/analysis/dry-run/verify-evidence'
import { catalogueOf, type Evidence, verifyEvidence, verifyOffence } from '@/engine/core'
import { sealEvidence } from '@/engine/protocol/record/evidence'
import { readReleased } from './releases.fixture'

const catalogue = catalogueOf(bricks)
const files = readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' })

test.each(files.filter((file) => /evidence[^/]*\.json$/.test(file)))('%s does not fail, unless its payload is changed', async (file) => {
  const evidence = readReleased<Evidence>(import.meta.dirname, file)
  const { checks, notReplayed, replay } = await replayEvidence(evidence, catalogue)
  expect(checks.filter(({ ok }) => !ok).map(({ detail }) => detail)).toEqual(notReplayed ? [notReplayed.message] : [])
  // These checks decide once a later correction keeps the file from being replayed.
  if (replay) for (const [, check] of INVARIANT_STEPS) await check(replay)
  for (const signed of evidence.reports.slice(0, 1)) {
    signed.payload = `${signed.payload}00`
    const forged = await verifyEvidence(sealEvidence(evidence), catalogue)
    expect([forged.ok, forged.notReplayed, forged.checks.at(-1)?.id]).toEqual([false, undefined, 'attestations'])
  }
})

test.each(files.filter((file) => file.endsWith('offence.json')))('%s still proves that a worker signed twice', async (file) => {
  expect(await verifyOffence(readReleased(import.meta.dirname, file), catalogue)).toMatchObject({ ok: true, upheld: true })
})

const isOutcome = ({ slot }: { slot: number }) => slot < 0

function removeReports(evidence: Evidence) {
  Object.assign(evidence, { reports: [], settlements: [], attestations: evidence.attestations.filter(isOutcome) })
  evidence.run.end = 'skipped'
}

function copyToOutcome(evidence: Evidence) {
  const others = evidence.attestations.filter((one) => !isOutcome(one))
  evidence.attestations = [...others, ...others.filter(({ slot }) => slot === others[0]?.slot).map((one) => ({ ...one, slot: -1 }))]
}

function invent(evidence: Evidence) {
  Object.assign(evidence, { observations: [], agreement: null, reports: [], attestations: [], settlements: [] })
  Object.assign(evidence.run, { end: 'failed', input: { invented: true } })
}

async function resultOf(file: string, change: (evidence: Evidence) => unknown) {
  const evidence = readReleased<Evidence>(import.meta.dirname, file)
  change(evidence)
  const { ok, notReplayed } = await verifyEvidence(sealEvidence(evidence), catalogue)
  return notReplayed?.message ?? (ok ? 'verified' : 'failed')
}

describe.each([
  '648c95f1/evidence.json',
  '648c95f1/evidence-webhook.json',
  '648c95f1/separate/evidence-feed.json',
  '648c95f1/separate/evidence-weights.json',
  '648c95f1/separate/evidence-orders.json',
  'bcccaf7/evidence.json',
])('%s, sealed again,', (file) => {
  test.each<[string, (evidence: Evidence) => unknown]>([
    ['ends as refused', ({ run }) => Object.assign(run, { end: 'refused' })],
    ['ends as skipped', ({ run }) => Object.assign(run, { end: 'skipped' })],
    ['has a report’s signatures for its outcome', copyToOutcome],
    ['has another agreed time', ({ agreement }) => agreement && agreement.nowMs++],
    ['has other agreed values', ({ agreement }) => agreement && Object.assign(agreement.values, { invented: { value: '1' } })],
    ['has other settled values', ({ agreement }) => agreement && Object.assign(agreement.settled, { invented: null })],
    ['was due a day earlier', ({ run }) => Object.assign(run, { dueMs: run.dueMs - 86_400_000 })],
    ['has only an invented input', invent],
  ])('fails if it %s', async (_, change) => {
    expect(await resultOf(file, change)).toBe('failed')
  })

  test('fails without its reports, unless its outcome has a state that today’s bricks do not compute', async () => {
    const hasUnknownState = file.endsWith('evidence-orders.json')
    expect(await resultOf(file, removeReports)).toMatch(hasUnknownState ? 'may not list every report' : /^failed$/)
  })
})

test.each(['648c95f1/separate/evidence-feed.json', 'bcccaf7/evidence.json'])('%s fails with another median', async (file) => {
  const change = ({ agreement }: Evidence) => Object.assign(Object.values(agreement?.values ?? {})[0] ?? {}, { value: '1' })
  expect(await resultOf(file, change)).toBe('failed')
})

test('a group’s report fails if it names another of the group’s bricks', async () => {
  const change = ({ reports: [report], targets }: Evidence) =>
    Object.assign(report ?? {}, { node: Object.keys(targets).find((node) => node !== report?.node) })
  expect(await resultOf('648c95f1/evidence-group.json', change)).toBe('failed')
})

test('a skipped run of a Safe, whose report is left out, does not fail although none of its bricks is corrected', async () => {
  expect(await resultOf('648c95f1/separate/evidence-pay-list.json', removeReports)).toMatch('may not list every report')
})
