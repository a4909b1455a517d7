import { expect, test } from 'vitest'
import { answerApi, mountHook, untilIdle } from '@/app/_client/browser.fixture'
import { selectNewKey } from '@/app/_features/wallet/wallet.fixture'
import { feedGraph } from '@/engine/analysis/rehearse/record.fixture'
import { deploymentIdOf } from '@/engine/core'
import { draftOfConsumer } from './consumer/consumer-draft'
import { addressOfByte, formOf, localChain, runningTerms } from './sheet.fixture'
import { useDeploy } from './use-deploy'

const consumer = { kind: 'morpho' }
const founders = [0xe1, 0xe2, 0xe3].map(addressOfByte)
const nowMs = 1_800_000_000_000

/** Opens the sheet with a throwaway key, and waits for its quote. */
async function open({ form, isUpgrade, warnings = [], chains = [localChain] }) {
  const { owner } = await selectNewKey()
  const id = deploymentIdOf({ instance: 'test', owner, nonce: 3, founders })
  const writes = answerApi({
    quote: {
      instance: 'test',
      bundleId: runningTerms.bundleId,
      generation: 2,
      deployment: id,
      founders,
      owner: { key: owner, balancePha: 10_000, nextNonce: 3, nowMs },
      schedule: { runsPerDay: null },
      operators: [],
      effects: [],
      settlements: [],
      costs: [],
      substrateCosts: [],
      warnings,
    },
    getOwner: { nowMs },
    listApproverKeys: { approvers: [] },
    deploy: { id },
    upgradeDeployment: { id },
    setConsumer: {},
  })
  const signedAct = { act: { action: 'deploy', instance: 'test', owner, nonce: 1, expiryMs: 0, terms: runningTerms }, signature: '0x' }
  const upgrade = isUpgrade ? { id, owner, terms: runningTerms, history: { signedAct } } : undefined
  const typed = formOf({ consumer: draftOfConsumer(consumer), ...form })
  const sheet = await mountHook(() => useDeploy({ graph: feedGraph, name: 'Feed', typed, upgrade }, chains, { chains: [], consumer }))
  await expect.poll(() => sheet.current.quote).toBeDefined()
  return { sheet, writes }
}

test.each([
  ['a new deployment stores its consumer', {}, ['deploy', consumer]],
  ['an upgrade does not overwrite an unchanged consumer', { isUpgrade: true }, ['upgradeDeployment']],
  [
    'an upgrade stores a changed consumer',
    { isUpgrade: true, form: { consumer: draftOfConsumer({ kind: 'aave' }) } },
    ['upgradeDeployment', { kind: 'aave' }],
  ],
  ['an invalid consumer blocks signing', { form: { consumer: draftOfConsumer({ kind: 'own', decimals: -1 }) } }, []],
  ['an approver’s missing confirmation blocks signing', { form: { approvers: addressOfByte(8) } }, []],
])('%s', async (_, given, expected) => {
  const { sheet, writes } = await open(given)
  const { act, missing, sign } = sheet.current
  expect(act, missing).toBeDefined()
  await sign()
  await untilIdle()
  const steps = writes.filter(({ name }) => name !== 'quote').map(({ name, body }) => (name === 'setConsumer' ? body.consumer : name))
  expect(steps).toEqual(expected)
  const isBlocked = expected.length === 0
  expect([sheet.current.stage.phase, missing !== undefined]).toEqual([isBlocked ? 'editing' : 'done', isBlocked])
})

test.each([
  ['an upgrade', { isUpgrade: true }, true],
  ['an upgrade that empties it', { isUpgrade: true, form: { state: 'empty' } }, undefined],
  ['a new deployment', {}, undefined],
])('the state is carried only where it is kept: %s', async (_, given, carriesState) => {
  const { sheet } = await open(given)
  expect(sheet.current.quoteRequest.carriesState).toBe(carriesState)
})

test('only a trial chain’s warning about a short history is hidden', async () => {
  const chains = [
    { ...localChain, local: true },
    { ...localChain, id: 'eip155:8453' },
  ]
  const warnings = chains.flatMap(({ id }) => ['short_history', 'other'].map((code) => ({ code, chain: id })))
  const { sheet } = await open({ chains, warnings })
  expect(sheet.current.quote.warnings).toEqual(warnings.slice(1))
})
