import { expect, test } from 'vitest'
import type { Run } from '@/app/_schemas'
import { makeEvidence } from '@/engine/analysis/dry-run/evidence.fixture'
import { cardsIn, foldRun, type RunEvent } from '@/engine/core'
import { operatorCards } from '@/engine/protocol/committee/committee'
import { sampleAddress, sampleRuns } from '@/engine/protocol/record/sample-run.fixture'
import { checkEvidence } from './evidence/check-evidence'
import { operatorTexts } from './operator-texts'
import { cleared, hash, render } from './run-page.fixture'
import { runTexts } from './texts'

const ZERO = `0x${'00'.repeat(20)}` as const
const names = ['Ada', 'Ben', 'Cleo', 'Dev', 'Eli', 'Fay', 'Gus']
const operators = names.map((name, at) => ({ name, address: `0x${sampleAddress(at).slice(2)}` as const }))
const run: Run = { ...cleared, clearedMs: null, signed: { act: { terms: { committee: { operators } } } } }

const withMembers = (events: readonly RunEvent[], members = operatorCards(operators)): RunEvent[] =>
  events.map((event) => (event.type === 'committee.ready' ? { ...event, data: { ...event.data, members } } : event))
const settled = withMembers(sampleRuns.settled)
const due = settled.slice(0, 1)
const textOf = (html: string) => html.replace(/<[^>]+>/g, '')
const SIMULATED = /simulated|stake|drawn|epoch|Frankfurt|23,000/i

test('a run of operators names and links them in the committee, the picture and the events', () => {
  const html = render(run, settled)
  for (const text of [
    '5 of 7 must agree, 2 may fail; operators named by the owner',
    '6 of 7 responded',
    'Observation from Ada',
    'Operators asked',
  ])
    expect(textOf(html)).toContain(text)
  expect(html).toContain('Fay, outlier, excluded')
  expect(textOf(html)).toContain('Gusno response')
  const link = `<a [^>]*href="/operators/${sampleAddress(0)}"[^>]*>Ada</a>`
  for (const place of ['Observation from ', '<span title="Ada" class="truncate">', '<td[^>]*><span[^>]*><span[^>]*></span>'])
    expect(html).toMatch(new RegExp(place + link))
  expect(html).not.toMatch(SIMULATED)
  expect(html).not.toContain('/network/')
})

test('a run of simulated workers still shows cities, stake and the label', () => {
  const html = render({ ...run, signed: null }, sampleRuns.settled)
  for (const text of ['Observation from Frankfurt', 'Stake, PHA', 'drawn by stake from 23,000', 'are simulated'])
    expect(textOf(html)).toContain(text)
  expect(html).not.toContain('/operators/')
})

test('an operator’s refusal is shown in full, as plain text', () => {
  const data = { worker: sampleAddress(6), reason: 'The policy refuses <b>this owner</b>.' }
  const html = render(run, [...settled.slice(0, 2), { seq: 3, runId: hash, at: 0, type: 'observation.rejected', data }])
  expect(textOf(html)).toContain('Gus: The policy refuses &lt;b&gt;this owner&lt;/b&gt;.')
  expect(html).not.toContain(runTexts.committee.none)
})

test('the installation performs the effects, also of a run whose details are pruned', () => {
  const effect = { step: 'tell', tries: 0, worker: ZERO, detail: 'Sent.', remedy: '', nextAttemptMs: null, updatedMs: 0 }
  const sent: Run = { ...run, effects: [{ ...effect, status: 'done' }] }
  for (const html of [render(sent, settled), render({ ...sent, clearedMs: 1 })]) {
    expect(html).toContain('By this installation')
    expect(html).not.toContain(ZERO)
  }
})

test('a second-generation feed is protected against replay by its observation time, and any other receiver by run and slot', () => {
  const bundle = JSON.stringify({ plan: { steps: [] }, types: {}, settlements: [{ slot: 0, node: 'write' }] })
  const protection = (contract: string, terms: { chains?: Record<string, never> }) =>
    textOf(render({ ...run, bundle, signed: { act: { terms: { ...terms, targets: { write: [{ contract }] } } } } }, settled))
  expect(protection('feed', { chains: {} })).toContain('Replay protectionnewer values only')
  expect(protection(ZERO, { chains: {} })).toContain('Replay protection7 · slot 0')
  expect(protection('feed', {})).toContain('Replay protection7 · slot 0')
})

test('a run that waits while it is due says why', () => {
  const reason = 'The run waits until its operators are registered on chain.'
  const html = render({ ...run, status: 'due', endedMs: null, reason }, due)
  expect(textOf(html)).toContain(`Not started yet. ${reason}`)
  expect(html).not.toMatch(SIMULATED)
})

test('a run that is refused before it has a committee says why, and offers the editor but no evidence', () => {
  const data = { end: 'refused', reason: 'Cleo and Dev did not sign.', code: 'set_unvouched', remedy: 'Ask those operators.' } as const
  const html = render({ ...run, status: 'refused' }, [...due, { seq: 2, runId: hash, at: 0, type: 'run.ended', data }])
  for (const text of [data.reason, data.code, data.remedy, runTexts.toEditor]) expect(html).toContain(text)
  for (const text of ['evidence.json', runTexts.verified.label, operatorTexts.pending]) expect(html).not.toContain(text)
  expect(html).not.toMatch(SIMULATED)
})

test('the browser’s verification names the signers and its limits, and notices a name that the owner did not sign', async () => {
  const evidence = await makeEvidence({}, undefined, { operators: names, terms: { chains: { 'eip155:31337': { controller: ZERO } } } })
  const opening = settled.slice(0, 2).map((event) => ({ ...event, runId: evidence.run.id }))
  const events = withMembers(opening, cardsIn(evidence))
  const verdict = await checkEvidence(JSON.stringify(evidence), foldRun(events))
  const text = textOf(render(run, events, { state: 'done', verdict, again: () => {} }))
  expect(text).toContain(
    `Signed${cardsIn(evidence)
      .map(({ operator }) => operator)
      .join('')}What this does not prove`,
  )
  expect(text).toContain('current signer set')

  const renamed = cardsIn(evidence).map((card, at) => (at === 0 ? { ...card, operator: 'Mallory' } : card))
  const { lines } = await checkEvidence(JSON.stringify(evidence), foldRun(withMembers(opening, renamed)))
  expect(lines.at(-1)).toMatchObject({ id: 'shown', ok: false, detail: 'The committee shown is not the one that the owner signed.' })
})
