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
      start: ['chain-event@3', event],
      fetch: ['http-fetch@6', { url: 'https://pay.test/due' }],
      agree: ['identical@1'],
      pay: ['safe-calls@2', { ...payListSettings(), ...settings }],
    },
    ['start.run > fetch.run', 'fetch.body > agree.value', 'agree.value > pay.items', ...wires],
  )
  expect(isListOfEveryRun(bundleOf(graph).content, catalogue, 'pay')).toBe(expected)
})
