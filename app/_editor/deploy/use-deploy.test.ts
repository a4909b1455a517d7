import { expect, test, vi } from 'vitest'
import * as api from '@/app/_client/api'
import * as queries from '@/app/_client/use-query'
import * as wallet from '@/app/_features/wallet'
import * as acts from '@/app/_features/wallet/send-act'
import { feedGraph } from '@/engine/analysis/rehearse/record.fixture'
import * as confirmations from './approvers/use-confirmations'
import { draftOfConsumer } from './consumer/consumer-draft'
import * as drafts from './draft-act'
import * as firstRun from './first-run'
import { firstResultOf } from './hook.fixture'
import { addressOfByte, formOf, localChain, runningTerms } from './sheet.fixture'
import { useDeploy } from './use-deploy'
import * as operators from './use-operators'
import * as quotes from './use-quote'

const owner = addressOfByte(7)
const upgrade = { id: 'running', owner, terms: runningTerms }
const consumer = { kind: 'morpho' }

function open({ form, awaited = [], warnings = [], chains = [localChain], ...subject }) {
  vi.spyOn(wallet, 'useWallet').mockReturnValue({ account: { owner } })
  vi.spyOn(wallet, 'useWalletRequest').mockReturnValue({ start() {} })
  vi.spyOn(confirmations, 'useConfirmations').mockReturnValue({ awaited })
  vi.spyOn(operators, 'useOperators').mockReturnValue({})
  vi.spyOn(quotes, 'useQuote').mockReturnValue({ quote: { warnings, costs: [] }, refresh() {} })
  vi.spyOn(drafts, 'draftAct').mockReturnValue({ ok: true, act: { owner, expiryMs: 1 } })
  for (const name of ['startsFirstRun', 'waitsForSchedule']) vi.spyOn(firstRun, name).mockReturnValue(false)
  const typed = formOf({ consumer: draftOfConsumer(consumer), ...form })
  return firstResultOf(() => useDeploy({ graph: feedGraph, name: 'Feed', typed, ...subject }, chains, { chains: [], consumer }))
}

test.each([
  ['a new deployment stores its consumer', {}, ['signed', consumer]],
  ['an upgrade does not overwrite an unchanged consumer', { upgrade }, ['signed']],
  [
    'an upgrade stores a changed consumer',
    { upgrade, form: { consumer: draftOfConsumer({ kind: 'aave' }) } },
    ['signed', { kind: 'aave' }],
  ],
  ['an invalid consumer blocks signing', { form: { consumer: draftOfConsumer({ kind: 'own', decimals: -1 }) } }, []],
  ['an approver’s missing confirmation blocks signing', { awaited: [addressOfByte(8)] }, []],
])('%s', async (_, given, expected) => {
  const steps = []
  vi.spyOn(api, 'callApi').mockImplementation(async (_, { body }) => (body ? steps.push(body.consumer) : { nowMs: 0 }))
  vi.spyOn(wallet, 'signAct').mockImplementation(async () => steps.push('signed'))
  vi.spyOn(acts, 'sendAct').mockResolvedValue({ isDone: true, reply: { id: 'deployed' } })
  vi.spyOn(queries, 'refreshQueries').mockResolvedValue()
  const { sign, missing } = open(given)
  await sign()
  expect([steps, missing === undefined]).toEqual([expected, expected.length > 0])
})

test.each([
  ['an upgrade', { upgrade }, true],
  ['an upgrade that empties it', { upgrade, form: { state: 'empty' } }, undefined],
  ['a new deployment', {}, undefined],
])('the state is carried only where it is kept: %s', (_, given, carriesState) => {
  expect(open(given).quoteRequest.carriesState).toBe(carriesState)
})

test('only a trial chain’s warning about a short history is hidden', () => {
  const chains = [
    { ...localChain, local: true },
    { ...localChain, id: 'eip155:8453' },
  ]
  const warnings = chains.flatMap(({ id }) => ['short_history', 'other'].map((code) => ({ code, chain: id })))
  expect(open({ chains, warnings }).quote.warnings).toEqual(warnings.slice(1))
})
