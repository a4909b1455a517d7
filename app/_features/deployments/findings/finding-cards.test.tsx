import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Finding } from '@/app/_schemas'
import { CAUSE_NAMES, CAUSES, type Cause } from '@/engine/core'
import { deploymentWith, foldedCardsOf, render, runWith } from '../deployment.fixture'
import { FindingCards } from './finding-cards'
import { groupFindings } from './group-findings'

const runId = runWith(3, 'refused').id
const chain = 'eip155:1'
const address = `0x${'7f'.repeat(20)}`
const FIXES = {
  fund: { kind: 'fund', address, amount: '0.05', symbol: 'ETH' },
  key: { kind: 'replace_key', secret: 'API_KEY' },
  command: { kind: 'replace_key', secret: 'API_KEY', command: 'phat deploy FILE --seal API_KEY' },
  compare: { kind: 'compare', runId, node: 'gold', reader: 'gold', entry: '<b>&' },
  edit: { kind: 'edit', title: 'Leave OKX out', node: 'oracle', settings: {} },
} as const

const findingOf = (cause: Cause, part: Partial<Finding> = {}): Finding => ({
  ...CAUSES[cause],
  cause,
  message: '',
  headline: `It has ${cause}.`,
  sinceMs: 0,
  card: `finding-${cause}`,
  isSymptom: false,
  ...part,
})
const owned = { workflow: { id: 'w1' }, health: { heldValues: [{ isAccepted: false }] }, feedGroups: [{ chain, firstController: address }] }
const show = (findings: Finding[], part: Parameters<typeof deploymentWith>[0] = {}) =>
  render(<FindingCards deployment={deploymentWith({ ...owned, findings, ...part })} chains={[]} />)

test('an empty relayer has one card, with one amount, its address and its symptom folded', () => {
  const cause = findingOf('relayer_unfunded', { fix: FIXES.fund })
  const html = show([cause, findingOf('write_late', { card: cause.card, isSymptom: true, detail: 'Send it 0.0000751.', runId })])
  expect(foldedCardsOf(html)).toEqual([expect.stringMatching(/Send 0.05 ETH.* 0x7f\S+ Fund Details$/)])
  expect(html).toMatch(new RegExp(`id="${cause.card}".*aria-label="Copy 0x7f.*<details.*write_late.*/runs/${runId}`))
  expect(html).not.toContain('0.0000751')
})

test('a card has the colour of its worst finding, and the headline of its cause', () => {
  const cause = findingOf('source_gone')
  const html = show([findingOf('runs_failing', { card: cause.card, isSymptom: true }), cause])
  expect(foldedCardsOf(html)).toEqual([expect.stringMatching(/^It has source_gone/)])
  expect(html).toContain('bg-bad-soft')
  expect(show([cause])).toContain('bg-warn-soft')
})

test('all causes of open items share one card', () => {
  const items = [findingOf('open_items', { card: 'a', fix: FIXES.key }), findingOf('open_items', { card: 'b' })]
  expect(groupFindings([findingOf('safe_short_of_funds'), ...items])).toMatchObject([{ others: items }])
})

test('30 held values share a card, but two chains do not', () => {
  const html = show(Array.from({ length: 30 }, (_, n) => findingOf('value_held', { card: `finding-${n}`, headline: `Feed ${n}.` })))
  expect(foldedCardsOf(html)).toEqual([expect.stringMatching(/29 more.*Release/)])
  expect(html).toContain('Feed 29.')
  expect(foldedCardsOf(show(['a', 'b'].map((id) => findingOf('chain_down', { card: id, chain: id }))))).toHaveLength(2)
})

test.each([
  ['/settings?secret=API_KEY&amp;owner=', findingOf('source_gone', { fix: FIXES.key })],
  ['Copy command', findingOf('source_gone', { fix: FIXES.command })],
  [`run=${runId}&amp;compare=gold&amp;source=%3Cb%3E%26`, findingOf('runs_failing', { fix: FIXES.compare })],
  ['Leave OKX out<', findingOf('source_gone', { fix: FIXES.edit })],
  ['Release<', findingOf('value_held')],
  ['Open in the editor', findingOf('run_failed', { runId })],
])('an editor gets %s, and a viewer gets the remedy', (action, finding) => {
  const viewed = show([finding], { role: 'viewer' })
  expect(show([finding])).toContain(action)
  expect(viewed).not.toContain(action)
  expect(foldedCardsOf(viewed)[0]).toContain(finding.remedy)
})

test('an unknown cause shows its remedy and its run', () => {
  const finding = findingOf('run_stuck', { cause: 'from_a_newer_server', remedy: 'Do this.', runId })
  expect(foldedCardsOf(show([finding]))[0]).toMatch(/Do this\..*Open run/)
})

test('no folded card has more than 40 words, and no text is lost', () => {
  const text = fc.array(fc.constantFrom('a ', 'end. ', 'b\n', '5\u00a0% '), { maxLength: 60, size: 'max' }).map((words) => words.join(''))
  // The card of open items loads on demand, and has the same frame.
  const causes = fc.constantFrom(...CAUSE_NAMES.filter((cause) => cause !== 'open_items' && cause !== 'safe_short_of_funds'))
  const fixes = fc.oneof(
    fc.constant(undefined),
    fc.constantFrom(...Object.values(FIXES)),
    text.map((title) => ({ ...FIXES.edit, title })),
  )
  fc.assert(
    fc.property(causes, fixes, fc.record({ headline: text, harm: text, remedy: text, detail: text }), (cause, fix, texts) => {
      const html = show([findingOf(cause, { ...texts, fix, chain, runId })])
      expect(foldedCardsOf(html)[0]?.split(' ').length).toBeLessThanOrEqual(40)
      for (const whole of Object.values(texts)) expect(html).toContain(whole)
    }),
    { numRuns: 50 },
  )
})
