import { expect, it } from 'vitest'
import { answerApi } from '@/app/_client/browser.fixture'
import { useWallet } from '@/app/_features/wallet'
import { throwawayAccount } from '@/app/_features/wallet/throwaway'
import { openEmptyProfile } from '@/app/_features/wallet/wallet.fixture'
import { actMessage, verifyText } from '@/engine/core'
import { localChain } from '../sheet.fixture'
import { closeTrial, listTrials } from './close-trial'

const local = { ...localChain, local: true }
const base = { ...localChain, id: 'eip155:8453', local: false }
const external = { ...localChain, id: 'eip155:7341', local: true, isExternal: true }

it.each([
  ['on the local chain', { chains: [local.id] }, true],
  ['that is paused', { chains: [local.id], status: 'paused' }, true],
  ['that is closed', { chains: [local.id], status: 'closed' }, false],
  ['on a real chain', { chains: [base.id] }, false],
  ['on a development chain that an admin added', { chains: [external.id] }, false],
  ['on the local chain and a real one', { chains: [local.id, base.id] }, false],
  ['that also writes to an unknown Substrate chain', { chains: [local.id], substrateChains: ['polkadot:91b1'] }, false],
  ['that only sends messages', { chains: [] }, false],
])('offers to close a deployment %s only if it is a trial', (_, deployment, isTrial) => {
  expect(listTrials([{ status: 'running', ...deployment }], [local, base, external])).toHaveLength(Number(isTrial))
})

const ID = `0x${'1'.repeat(64)}`

it.each([
  ['is sent at once', undefined, 'closeDeployment'],
  ['becomes a proposal if the trial has approvers', { threshold: 1, keys: [] }, 'createProposal'],
])('the throwaway key’s close %s, and the selected account stays', async (_, approvers, operation) => {
  openEmptyProfile()
  const { owner } = await throwawayAccount()
  const live = { owner: `0x${'2'.repeat(64)}`, source: 'talisman' }
  useWallet.setState({ account: live })
  const writes = answerApi({
    getDeployment: { name: 'Rain', owner, instance: `0x${'3'.repeat(64)}`, approvers },
    getOwner: { nextNonce: 4, nowMs: Date.now() },
    closeDeployment: {},
    createProposal: {},
  })
  const sent = await closeTrial(ID, undefined, new AbortController().signal)
  expect(sent.isDone).toBe(approvers === undefined)
  expect(writes).toMatchObject([{ name: operation, body: { signed: { act: { action: 'close', deployment: ID, owner, nonce: 4 } } } }])
  const { act, signature } = writes[0].body.signed
  await verifyText(actMessage(act), signature, owner)
  expect(useWallet.getState().account).toBe(live)
})
