import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { bundleOf } from '../../runtime/testing/installation.fixture'
import { catalogueOf } from './catalogue'
import { isListOfEveryRun } from './polled-payment'
import { graphOf, payListSettings, TOKEN, VAULT } from './safe-calls.fixture'

const catalogue = catalogueOf(bricks)
const event = { chain: 'eip155:31337', contract: VAULT, event: 'Closed(string path, uint256 amount)', decimals: 0 }
const sharedAmount = { calls: [{ action: 'transfer', contract: TOKEN, decimals: 6, amount: '{{amount}}', allowance: '1000' }] }

test.each([
  ['only starts the run', {}, [], true],
  ['chooses the list', {}, ['start.path > fetch.path'], false],
  ['gives the amount', sharedAmount, ['start.amount > pay.amount'], false],
])('a fetched list whose event %s', (_, settings, wires, expected) => {
  const graph = graphOf(
    {
      start: ['chain-event@4', event],
      fetch: ['http-fetch@7', { url: 'https://pay.test/due' }],
      agree: ['identical@1'],
      pay: ['safe-calls@3', { ...payListSettings(), ...settings }],
    },
    ['start.run > fetch.run', 'fetch.body > agree.value', 'agree.value > pay.items', ...wires],
  )
  expect(isListOfEveryRun(bundleOf(graph).content, catalogue, 'pay')).toBe(expected)
})

test.each([
  ['chooses one of them', ['which.true > a.run', 'which.false > b.run'], false],
  ['can leave one of them out', ['which.true > a.run', 'start.run > b.run'], false],
  ['starts both or neither', ['which.true > a.run', 'which.true > b.run'], true],
  ['only lets them be paid', ['start.run > a.run', 'start.run > b.run', 'which.true > pay.run'], true],
])('two merged lists, where a condition on the event %s', (_, wires, expected) => {
  const graph = graphOf(
    {
      start: ['chain-event@4', event],
      which: ['condition@3', { operator: 'gt', right: '1' }],
      a: ['http-fetch@7', { url: 'https://pay.test/a' }],
      b: ['http-fetch@7', { url: 'https://pay.test/b' }],
      merge: ['merge@1'],
      agree: ['identical@1'],
      pay: ['safe-calls@3', payListSettings()],
    },
    [
      'start.amount > which.left',
      'a.body > merge.value1',
      'b.body > merge.value2',
      'merge.value > agree.value',
      'agree.value > pay.items',
      ...wires,
    ],
  )
  expect(isListOfEveryRun(bundleOf(graph).content, catalogue, 'pay')).toBe(expected)
})
