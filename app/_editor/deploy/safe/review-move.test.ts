import { pad } from 'viem'
import { expect, it } from 'vitest'
import type { SafeContent } from '@/app/_schemas'
import type { Graph } from '@/engine/core'
import { depositSettings, graphOf, payListGraph, payListSettings, SAFE, TOKEN } from '@/engine/workflow/compile/safe-calls.fixture'
import { initialMoveForm, type MoveForm, reviewMove } from './review-move'
import { readSafeStep, withSettings } from './safe-step'

const chain = { id: 'eip155:8453', name: 'Base' }
const addressOf = (n: number) => pad(`0x${n}`, { size: 20 })
const [safe, token, vault] = [addressOf(71), addressOf(72), addressOf(73)]
const usdc = { symbol: 'USDC', decimals: 18, balance: '5' }
const content: SafeContent = {
  isSafe: true,
  coin: { symbol: 'ETH', decimals: 18, balance: '1' },
  contracts: [
    { address: token, hasCode: true, token: usdc },
    { address: vault, hasCode: true, token: null },
  ],
}

function stepOf(graph: Graph) {
  const step = readSafeStep(graph, 'pay')
  if (!step) throw new Error('The graph has no Safe calls.')
  return step
}

const amounts = [{ field: 'amount', token: TOKEN, decimals: 6 }]
const confirmedList = { chain: 'eip155:31337', id: 'id', fields: ['to'], amounts, currency: ['USD', TOKEN], idCase: 'mixed' }
const list = payListGraph('https://example.com', { ...payListSettings(), confirmedList })
const review = (changes: Partial<MoveForm> = {}, read: SafeContent = content) =>
  reviewMove(
    stepOf(list),
    { ...initialMoveForm(stepOf(list), chain.id), safe, addresses: { [TOKEN]: token }, amounts: { 0: '5' }, ...changes },
    chain,
    read,
  )

it('proposes no address of another chain, and shows those of its own', () => {
  expect(initialMoveForm(stepOf(list), chain.id)).toMatchObject({ safe: '', addresses: {} })
  expect(initialMoveForm(stepOf(list), 'eip155:31337')).toMatchObject({ safe: SAFE, addresses: { [TOKEN]: TOKEN } })
})

it('takes the decimals from the chain, and keeps the list confirmed only by the owner’s statement', () => {
  const moved = (isStated: boolean) => stepOf(withSettings(list, 'pay', review({ isStated }).config ?? {}))
  expect(moved(false)).toMatchObject({
    chain: chain.id,
    safe,
    calls: [{ contract: token, decimals: 18, allowance: '5' }],
    confirmed: undefined,
  })
  expect(moved(true).confirmed).toMatchObject({ chain: chain.id, amounts: [{ token, decimals: 18 }], currency: ['USD', token] })
  expect(review().assets).toEqual(['USDC'])
})

it.each([
  ['no Safe', review({}, { ...content, isSafe: false })],
  ['not an ERC-20 token', review({ addresses: { [TOKEN]: vault } })],
  ['no contract', review({}, { ...content, contracts: [{ address: token, hasCode: false, token: null }] })],
  [
    'does not state its decimals',
    review({}, { ...content, contracts: [{ address: token, hasCode: true, token: { ...usdc, decimals: null } }] }),
  ],
  ['each allowance', review({ amounts: {} })],
  ['template’s job name', review({ job: 'Sample payouts' })],
])('refuses: %s', (message, result) => {
  expect(result.config).toBeUndefined()
  expect([result.safe.error, result.fields[0]?.note.error, result.missing].join()).toContain(message)
})

it('replaces every address of ordered calls, and asks for a function’s decimals if the token’s differ', () => {
  const step = stepOf(graphOf({ pay: ['safe-calls@3', depositSettings()] }, []))
  expect(step.addresses.map(({ kind }) => kind)).toEqual(['token', 'contract'])
  const addresses = Object.fromEntries(step.addresses.map(({ address, kind }) => [address, kind === 'token' ? token : vault]))
  const form = { ...initialMoveForm(step, chain.id), safe, addresses, amounts: { 0: '5' } }
  expect(reviewMove(step, form, chain, content).missing).toContain('decimals')
  const { config } = reviewMove(step, { ...form, decimals: { 0: '18' } }, chain, content)
  expect(new Set(JSON.stringify(config).match(/0x\w{40}/g))).toEqual(new Set([safe, token, vault]))
  expect(JSON.stringify(config)).not.toContain(':6')
})

it('gives a parameter the new value', () => {
  const parameter = { name: 'safe', label: 'Safe', type: 'text' as const, default: SAFE, settings: [{ node: 'pay', path: ['safe'] }] }
  const edited = withSettings({ ...list, meta: { ...list.meta, parameters: [parameter] } }, 'pay', review().config ?? {})
  expect(edited.meta.parameters).toMatchObject([{ default: safe }])
})

it.each(['1e3', '.5'])('asks again for an allowance that is written as %s', (allowance) => {
  const calls = payListSettings().calls.map((call) => ({ ...call, allowance }))
  const { amounts } = stepOf(payListGraph('https://example.com', { ...payListSettings(), calls }))
  expect(amounts).toMatchObject([{ key: 'allowance', old: allowance }])
})

const tokenCall = payListSettings().calls[0]
const coinCall = { action: 'pay', allowance: '2' }

it.each([
  ['the same token', tokenCall, 'eip155:31337', TOKEN, '1000'],
  ['another token', tokenCall, 'eip155:31337', token, ''],
  ['the same address on another chain', tokenCall, chain.id, TOKEN, ''],
  ['the same chain’s coin', coinCall, 'eip155:31337', '', '2'],
  ['another chain’s coin', coinCall, chain.id, '', ''],
])('proposes the old allowance only for the same asset: %s', (_, call, id, entered, proposed) => {
  const step = stepOf(graphOf({ pay: ['safe-calls@3', { ...payListSettings(), calls: [call] }] }, []))
  const form = { ...initialMoveForm(step, id), addresses: { [TOKEN]: entered } }
  expect(reviewMove(step, form, { ...chain, id }, content).amounts.map(({ text }) => text)).toEqual([proposed])
})
