import { expect, test, vi } from 'vitest'
import { firstResultOf } from '../hook.fixture'
import { addressOfByte, formOf, localChain, someOperators } from '../sheet.fixture'
import { goLiveTexts as texts } from './texts'
import * as facts from './use-facts'
import { useSteps } from './use-steps'

const chain = { ...localChain, id: 'eip155:8453', name: 'Base' }
const to = (contract) => ({ targets: { write: [{ chain: chain.id, contract }] } })

function openIn(step, fields, gas) {
  vi.spyOn(facts, 'useAlertFacts').mockReturnValue({})
  vi.spyOn(facts, 'useGasFacts').mockReturnValue([{ chain, topUpWei: 0n, budgets: [1n], ...gas }])
  const form = formOf({ ...to('feed'), signer: addressOfByte(7), ...fields })
  const deploying = { form, directory: {}, awaitedApprovers: [], settlements: [{ feed: {} }], generation: 2 }
  return firstResultOf(() => useSteps(deploying, { chains: [chain] })).find(({ id }) => id === step)?.open
}

test.each([
  ['funded', {}, []],
  ['short of funds', { topUpWei: 1n }, [texts.gas.short('Base')]],
  ['unread', { topUpWei: undefined }, [texts.gas.unknown('Base')]],
  ['without a budget', { budgets: [] }, [expect.stringContaining('Nothing limits')]],
  ['short of funds on Substrate', { chain: { ...chain, token: {}, relayer: { funds: { low: true } } } }, [texts.gas.short('Base')]],
])('the gas step is done only with funds and a budget: the relayer is %s', (_, gas, open) => {
  expect(openIn('gas', {}, gas)).toEqual(open)
})

test.each([
  ['consumer', 'is open without an answer', {}, [texts.consumer.none]],
  ['consumer', 'is done with an answer', { consumer: { kind: 'aave' } }, []],
  ['consumer', 'is left out without a feed', to(addressOfByte(1)), undefined],
  ['operators', 'is open without operators', { runBy: 'operators' }, [texts.operators.none]],
  ['operators', 'is done with four operators', { runBy: 'operators', operators: someOperators(4) }, []],
  ['operators', 'is open with simulated workers', { runBy: 'workers', operators: someOperators(4) }, [expect.any(String)]],
])('the step “%s” %s', (step, _, fields, open) => {
  expect(openIn(step, fields)).toEqual(open)
})

test('a feed without a controller keeps the approvers’ step open', () => {
  const countWith = (controller) => openIn('approvers', { chains: { [chain.id]: { controller } } }).length
  expect(countWith('')).toBe(countWith(addressOfByte(1)) + 1)
})
