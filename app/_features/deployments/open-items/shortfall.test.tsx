import { expect, test } from 'vitest'
import type { OpenItem } from '@/app/_schemas'
import { deploymentWith, foldedCardsOf, render, runWith } from '../deployment.fixture'
import { Notice } from '../notices/notice'
import { Remedy, shortfallCardOf } from './shortfall'

const safe = `0x${'5a'.repeat(20)}` as const
const shortfall = { state: 'short', amount: '0.2 ETH', safe, chain: 'eip155:1', isPolled: true, mayRepeatWork: false }
const item: OpenItem = {
  runId: runWith(3, 'skipped').id,
  runNumber: 3,
  slot: 600_000,
  kind: 'call',
  target: null,
  validUntilMs: null,
  canRetry: false,
  reason: 'Item “5”: It needs 0.3.',
  remedy: 'To leave the item out, have the Safe call markDone(0x…).',
  openedMs: 0,
  shortfall,
}
const cardOf = (items: OpenItem[], part = {}) => shortfallCardOf(items, deploymentWith(part), [])
function show(...args: Parameters<typeof cardOf>) {
  const card = cardOf(...args)
  return card ? render(<Notice {...card} />) : ''
}

test('a Safe that runs short has one amount, one address and a retry', () => {
  const html = show([item, item])
  expect(foldedCardsOf(html)).toEqual([expect.stringMatching(/^The Safe needs 0.2 ETH more.* 0x5a\S+ Retry/)])
  expect(html.match(/aria-label="Copy 0x5a/g)).toHaveLength(1)
  expect(html).not.toMatch(/markDone|other causes/)
})

test('no retry is offered that would not pay, and other causes are not hidden', () => {
  const { shortfall: _, ...other } = item
  expect(show([{ ...item, shortfall: { ...shortfall, isPolled: false } }])).not.toContain('Retry')
  expect(show([item], { role: 'viewer' })).not.toContain('Retry')
  expect(show([item, other])).toContain('other causes')
  expect([cardOf([other]), cardOf([item, { ...other, holdsCalls: true }])]).toEqual([undefined, undefined])
})

test('a workflow that an extra run could make pay twice waits for its next run', () => {
  const html = show([{ ...item, shortfall: { ...shortfall, mayRepeatWork: true } }])
  expect(html).toContain('The next run then pays.')
  expect(html).not.toContain('Retry')
})

test.each(['To leave the item out', 'To skip this item'])('a remedy shows its plain advice, and folds the call after “%s”', (words) => {
  const html = render(<Remedy remedy={`Wait until the allowance refills. ${words}, have the Safe call markDone(0x01, [0x02]).`} />)
  expect(html).toContain('Wait until the allowance refills.')
  expect(html).toContain('<button')
  expect(html).not.toMatch(new RegExp(`markDone|${words}`))
})

test.each([{ status: 'closed' }, { wokenBy: 'webhook' }, { scheduledOnly: true }, { form: [] }])(
  'a deployment with %j is offered no extra run',
  (part) => expect(show([item], part)).not.toContain('Retry'),
)

test.each([{ amount: '0.3 ETH' }, { safe: '0x01' }])('a shortfall with %j counts as another cause', (part) => {
  expect(show([item, { ...item, shortfall: { ...shortfall, ...part } }])).toContain('other causes')
})

test('a Safe that has been funded is not asked for funds again', () => {
  const [funded, paying] = (['funded', 'paying'] as const).map((state) => show([{ ...item, shortfall: { ...shortfall, state } }]))
  expect(funded).toMatch(/The Safe has been funded.*Retry/)
  expect(paying).toContain('Send no more funds')
  expect(paying).not.toContain('Retry')
  expect(`${funded}${paying}`).not.toMatch(/0\.2 ETH|Copy 0x5a/)
})

test('an amount that has not been compared with the balance is not stated as a need', () => {
  expect(show([{ ...item, shortfall: { ...shortfall, state: undefined } }])).toMatch(/may lack 0.2 ETH.*unless you already have/)
})

test('a balance that may not be enough is stated beside what may be missing', () => {
  const html = show([{ ...item, shortfall: { ...shortfall, state: undefined, amount: 'up to 0.2 ETH', balance: '1 ETH' } }])
  expect(html).toMatch(/may lack up to 0.2 ETH.*The Safe now holds 1 ETH.*Copy 0x5a.*Retry/)
  expect(html).not.toContain('funded')
})

test('a Safe’s funds lead the card, also if a newer item has another cause or is being paid', () => {
  const { shortfall: _, ...other } = item
  const [short, paying] = (['short', 'paying'] as const).map((state) => ({ ...item, shortfall: { ...shortfall, state } }))
  expect(show([other, paying, short])).toMatch(/The Safe needs 0.2 ETH more.*other causes/)
  expect(show([other, { ...item, shortfall: { ...shortfall, state: 'funded' } }])).toMatch(/has been funded.*other causes.*Retry/)
  expect(cardOf([paying], { findings: [{ cause: 'safe_short_of_funds' }] })).toBeUndefined()
})
