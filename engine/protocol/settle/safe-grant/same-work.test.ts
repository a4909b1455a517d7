import { expect, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { catalogueOf } from '../../../workflow/compile/resolve'
import { describeId } from './describe-id'
import { derivesSameIds, hasSimilarName, makesSimilarCalls } from './same-work'

const catalogue = catalogueOf(bricks)

test('job names are similar if they differ only in case, spaces and punctuation', () => {
  const names = ['pay-roll. 1', 'Payroll 2']
  expect(names.map((jobName) => hasSimilarName({ account: { jobName } }, { account: { jobName: 'Payroll 1' } }))).toEqual([true, false])
})

test.each([
  ['the same recipient', {}, true],
  ['a recipient from the data', { recipient: undefined }, true],
  ['another recipient', { recipient: 'bob' }, false],
  ['another asset', { asset: 'dai' }, false],
  ['another action', { name: 'approve' }, false],
  ['a spender', { spender: 'bob' }, false],
])('whether a job with one call that has %s may repeat a payment', (_, change, isSimilar) => {
  const call = { name: 'transfer', asset: 'usdc', recipient: 'ann' }
  const job = (calls) => ({ account: { calls: [...calls], rules: [] } })
  const [a, b] = [job([call, { name: 'a' }]), job([{ ...call, ...change }, { name: 'b' }])]
  expect([makesSimilarCalls(a, b), makesSimilarCalls(b, a)]).toEqual([isSimilar, isSimilar])
})

test('calls of a function are similar only on the same contract', () => {
  const job = (to: string) => ({ account: { calls: [{ name: 'harvest', signature: 'harvest()' }], rules: [{ to }] } })
  expect(['a', 'b'].map((to) => makesSimilarCalls(job('a'), job(to)))).toEqual([true, false])
})

function listJob({ url = 'https://a.example', field = 'id', origin = 'source' } = {}) {
  const steps = [
    { id: 'list', brick: 'http-fetch', version: 5, config: { url }, inputs: {} },
    { id: 'pay', brick: 'safe-calls', version: 3, config: {}, inputs: { items: { node: 'list', port: 'body' } } },
  ]
  const account = { node: 'pay', ids: { input: 'items', field }, paymentId: { main: { node: 'list', origin } } }
  return { content: { plan: { steps }, types: {} }, account }
}

test('two jobs derive the same ids only from the same field of the same request', () => {
  const others = [listJob(), listJob({ url: 'https://b.example' }), listJob({ field: 'row' })]
  expect(others.map((other) => derivesSameIds(listJob(), other, catalogue))).toEqual([true, false, false])
  expect(derivesSameIds(listJob({ origin: 'action' }), listJob({ origin: 'action' }), catalogue)).toBe(false)
})

test.each([
  [{}, /^None/],
  [{ ids: {} }, /^The scheduled time/],
  [{ ids: { field: '' }, paymentId: {} }, /^Each item/],
  [{ ids: { field: 'id' }, paymentId: {} }, /^The field “id”/],
])('the deploy sheet says what the id of %j is', (account, text) => {
  expect(describeId(account)).toMatch(text)
})
