import { expect, test } from 'vitest'
import { chooseDeliveryMultiplier } from '../glamsterdam/multiplier'
import { answerGasOn, answerWarningOf, multiplierForAnswer } from './answer-gas'

const polygon = { id: 'eip155:137', name: 'Polygon' }
const vrf = (contractGas: number) => ({ protocol: 'vrf', contractGas })

test('an answer gets the least multiplier that covers its contract', () => {
  expect([undefined, 100, 101, 201].map((gas) => multiplierForAnswer(vrf(100), { vrf: gas }))).toEqual([1, 1, 2, 3])
})

test('the warning asks for the multiplier of the answer that lacks most, until that is signed', () => {
  const needed = answerGasOn(polygon).vrf
  const warn = (deliveryMultiplier?: number) =>
    answerWarningOf([vrf(needed), vrf(needed - 1)], { chains: { [polygon.id]: { deliveryMultiplier } } }, polygon)
  expect(warn()?.remedy).toContain('deliveryMultiplier of 2')
  expect(warn(2)).toBeUndefined()
  expect(answerWarningOf([], {}, polygon)).toBeUndefined()
})

test('randomness needs more gas on Polygon, and its terms provide that even if the fork’s limit does not fit', () => {
  const callGas = { out: { gas: 9_000_000, answer: vrf(answerGasOn({ id: 'eip155:1' }).vrf) } }
  const choose = (offered) => chooseDeliveryMultiplier(offered, { targets: { out: [{ chain: offered.id, contract: '0x01' }] }, callGas })
  const forkGas = { callMultiplier: 5, groupMultiplier: 1, maxDeliveryGas: 10_000_000 }
  expect([{ id: 'eip155:1' }, polygon, { ...polygon, forkGas }].map(choose)).toEqual([1, 3, 3])
})
