import { numberToHex } from 'viem'
import { expect, test, vi } from 'vitest'
import { answerApi } from '@/app/_client/browser.fixture'
import { signInWithSecrets } from './carry-secrets'
import { createEthereumWallet } from './ethereum/test-wallet.fixture'
import { selectNewKey } from './wallet.fixture'
import { useWallet } from './wallet-store'

/** Gives the browser a throwaway key, and then selects the account of an Ethereum wallet. */
async function connectAccounts() {
  const trial = await selectNewKey()
  vi.stubGlobal('window', new EventTarget())
  vi.stubGlobal('location', { origin: 'http://localhost:3000' })
  vi.stubGlobal('ethereum', createEthereumWallet({ keys: [numberToHex(1, { size: 32 })] }).provider)
  await useWallet.getState().switchTo('evm:injected')
  return { trial, wallet: useWallet.getState().account, other: { owner: numberToHex(3, { size: 20 }) } }
}

test.each([
  ['copies only what the account lacks', {}, ['copySecrets']],
  ['signs in first if another owner is signed in', { session: 'other' }, ['openOwnerSession', 'copySecrets']],
  ['copies nothing if the account has all', { held: ['A', 'B'] }, []],
  ['copies nothing from a key that has not deployed the workflow', { deployer: 'other' }, []],
  ['copies nothing to the throwaway key itself', { receiver: 'trial' }, []],
])('signing in with secrets %s', async (_, { receiver = 'wallet', session = receiver, held = ['A'], deployer = 'trial' }, expected) => {
  const accounts = await connectAccounts()
  const writes = answerApi({
    listSecrets: { owner: accounts[session].owner, secrets: held.map((name) => ({ name })) },
    listDeployments: { deployments: [{ owner: accounts[deployer].owner }] },
    getHealth: { instance: numberToHex(1, { size: 32 }), nowMs: 0 },
    getOwner: {},
    openOwnerSession: {},
    copySecrets: {},
  })
  await signInWithSecrets(accounts[receiver], ['A', 'B'], 'workflow')
  const copy = { owner: accounts.trial.owner, receiver: accounts.wallet.owner, names: ['B'] }
  expect(writes).toMatchObject(expected.map((name) => (name === 'copySecrets' ? { name, body: { copy } } : { name })))
})
