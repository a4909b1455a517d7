import { expect, test } from 'vitest'
import { sampleRuns } from '@/engine/protocol/record/sample-run.fixture'
import type { Verified } from '../evidence/use-verified'
import { cleared, render } from '../run-page.fixture'

const run = { ...cleared, clearedMs: null, result: '3,482.24 written' }
const undisputed = sampleRuns.settled.slice(0, 2)
const verdictOf = (ok: boolean): Verified => ({ state: 'done', verdict: { ok, lines: [], tookMs: 1, bytes: 1 }, again: () => {} })
const isOpen = (html: string) => html.includes('<details id="proof" open')

test('a run leads with its result, and a check that does not apply is left out', () => {
  const html = render(run, undisputed, verdictOf(true))
  expect(html).toMatch(/3,482.24 written.*<details id="proof"/)
  expect(html).not.toContain('>unsigned<')
})

test('the proof is folded unless workers disagreed or a check failed', () => {
  expect(isOpen(render(run, undisputed, verdictOf(true)))).toBe(false)
  expect(isOpen(render(run, undisputed, verdictOf(false)))).toBe(true)
  expect(isOpen(render(run, sampleRuns.settled))).toBe(true)
  expect(isOpen(render(run, sampleRuns.refused))).toBe(true)
})

test('the proof stays folded if no worker had a value, because nobody disagreed', () => {
  const [due, drawn, observed] = sampleRuns.refused
  const failed = drawn.data.members.map(({ address }) => ({
    ...observed,
    data: { ...observed.data, worker: address, values: {}, faults: { median: 'The source is down.' } },
  }))
  const [refusal, end] = sampleRuns.refused.slice(-2)
  const events = [due, drawn, ...failed, { ...refusal, data: { ...refusal.data, judgements: {} } }, end]
  const numbered = events.map((event, at) => ({ ...event, seq: at + 1 }))
  expect(isOpen(render(run, numbered, verdictOf(true)))).toBe(false)
})
