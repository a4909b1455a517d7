import { expect, test } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { describeEstimates, writingRelayersOf } from './funds'

const spending = { perDay: 5n, daysLeft: 2.9, token: { symbol: 'ETH', decimals: 18 }, isKnown: true, howToFund: 'Send more.' }
const FUNDS = {
  Low: { ...spending, chain: 'Low', toSend: '0.1' },
  Down: new Fault('chain_unreachable', 'It is down.', { remedy: '' }),
  Idle: null,
  Full: { ...spending, chain: 'Full', toSend: null },
}
const estimate = () => describeEstimates(Object.keys(FUNDS), Object.values(FUNDS))

test('only relayers that write get an estimate', () => {
  const [relayer, ...others] = ['relayer', 'deployer', 'spare'].map((role) => ({ role }))
  const [writable, readOnly] = [true, false].map((isWritable) => ({ chain: { settings: { isWritable } } }))
  expect(writingRelayersOf([relayer, ...others], [writable, readOnly])).toEqual([relayer, writable])
})

test('an estimate is in whole days, which are rounded down', () => {
  expect(estimate().estimates).toEqual([
    { chain: 'Low', perDay: '5', daysLeft: 2, toSend: '0.1' },
    { chain: 'Full', perDay: '5', daysLeft: 2, toSend: null },
  ])
})

test('the list asks for funds only where they are short, and says where there is no estimate', () => {
  expect(estimate().advice).toEqual([
    expect.stringMatching(/^\nLow: At about .* Send more\.$/),
    '\nDown: There is no estimate. It is down.',
    expect.stringMatching(/^\nFull: At about (?!.*Send more)/),
  ])
})
