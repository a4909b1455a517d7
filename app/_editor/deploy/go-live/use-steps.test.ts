import { expect, test } from 'vitest'
import { answerApi, mountHook } from '@/app/_client/browser.fixture'
import { addressOfByte, formOf, localChain, someOperators } from '../sheet.fixture'
import { goLiveTexts as texts } from './texts'
import { useSteps } from './use-steps'

const chain = { ...localChain, id: 'eip155:8453', name: 'Base' }
const to = (contract) => ({ targets: { write: [{ chain: chain.id, contract }] } })

async function openIn(
  step,
  fields,
  { balanceWei = '1000', budgets = [{ of: null, weiPerDay: '1' }], substrate, shown, awaitedApprovers = [] } = {},
) {
  const listChains = substrate
    ? { chains: [], substrateChains: [{ ...chain, ...substrate }] }
    : { chains: [{ ...chain, relayer: { targetWei: '1000', balanceWei } }], substrateChains: [] }
  answerApi({ listChains, getBudgets: { budgets } })
  const form = formOf({ ...to('feed'), signer: addressOfByte(7), ...fields })
  const quote = { costs: [{ chain: chain.id, weiPerFirstWrite: '0' }] }
  const deploying = { form, quote, directory: {}, awaitedApprovers, settlements: [{ feed: {} }], generation: 2 }
  const steps = await mountHook(() => useSteps(deploying, { chains: [chain] }, shown))
  return steps.current.find(({ id }) => id === step)?.open
}

test.each([
  ['funded', {}, []],
  ['short of funds', { balanceWei: '0' }, [texts.gas.short('Base')]],
  ['unread', { balanceWei: null }, [texts.gas.unknown('Base')]],
  ['without a budget', { budgets: [] }, [expect.stringContaining('Nothing limits')]],
  ['short of funds on Substrate', { substrate: { token: {}, relayer: { funds: { low: true } } } }, [texts.gas.short('Base')]],
])('the gas step is done only with funds and a budget: the relayer is %s', async (_, gas, open) => {
  expect(await openIn('gas', {}, gas)).toEqual(open)
})

test.each([
  ['consumer', 'is open without an answer', {}, [texts.consumer.none]],
  ['consumer', 'is done with an answer', { consumer: { kind: 'aave' } }, []],
  ['consumer', 'is left out without a feed', to(addressOfByte(1)), undefined],
  ['operators', 'is open without operators', { runBy: 'operators' }, [texts.operators.none]],
  ['operators', 'is done with four operators', { runBy: 'operators', operators: someOperators(4) }, []],
  ['operators', 'is open with simulated workers', { runBy: 'workers', operators: someOperators(4) }, [expect.any(String)]],
])('the step “%s” %s', async (step, _, fields, open) => {
  expect(await openIn(step, fields)).toEqual(open)
})

test('a feed without a controller keeps the approvers’ step open', async () => {
  const openWith = (controller) => openIn('approvers', { chains: { [chain.id]: { controller } } })
  const controlled = await openWith(addressOfByte(1))
  expect(await openWith('')).toHaveLength(controlled.length + 1)
})

test.each([
  [chain.id, 0],
  ['eip155:1', 1],
])('a missing controller is not repeated beside the warning for its own chain: %s', async (warned, count) => {
  const open = await openIn(
    'approvers',
    { chains: { [chain.id]: { controller: '' } } },
    { shown: [{ code: 'no_controller', chain: warned }] },
  )
  expect(open.filter((message) => message.includes('no controller'))).toHaveLength(count)
})

test.each([
  [[], ['A committee of 1 tolerates no faulty operator.']],
  [[{ code: 'few_operators' }], []],
])('a small committee is not repeated beside its warning: %j', async (shown, open) => {
  expect(await openIn('operators', { runBy: 'operators', operators: someOperators(1) }, { shown })).toEqual(open)
})

test('unconfirmed approvers are counted in one line', async () => {
  const awaitedApprovers = [1, 2, 3].map(addressOfByte)
  const fields = {
    runBy: 'operators',
    operators: someOperators(4),
    approvers: awaitedApprovers.join('\n'),
    chains: { [chain.id]: { controller: addressOfByte(9) } },
  }
  expect(await openIn('approvers', fields, { awaitedApprovers })).toEqual(['3 approvers must confirm their keys before you can sign.'])
})
