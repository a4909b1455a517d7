import path from 'node:path'
import { expect } from '@playwright/test'
import { createPublicClient, decodeFunctionData, type Hex, http, parseAbi } from 'viem'
import { sendMessage, signedMessage } from '@/scripts/release/owner-actions'
import { LOCAL_CHAIN, THROWAWAY } from '@/scripts/release/throwaway'
import { test } from '../csp-test.fixture'
import { startReleased } from '../released/installation.fixture'
import { readReleased } from '../released/releases.fixture'
import { installTestWallet } from '../wallet/install-test-wallet'

/** “Earlier bricks” in e2e/released/README.md describes these deployments. */
interface EarlierBricks {
  deployments: Record<'weights' | 'orders', { id: Hex; receiver: Hex }>
}

const folder = path.join(import.meta.dirname, '../released/648c95f1/separate')
const { weights, orders } = readReleased<EarlierBricks>(folder, 'earlier-bricks.json').deployments
const abi = parseAbi(['function setWeights(uint256 id, uint256[] weights)'])

test('a held deployment of 0.6.0 continues after Upgrade bricks and one signature', async ({ page, context }) => {
  const installation = await startReleased(folder, 'installation.tar.br', { PHAT_KEEP_DETAILS: 'all' })
  const chain = createPublicClient({ transport: http(installation.chainRpcUrl), cacheTime: 0 })
  const sheet = page.getByRole('dialog')
  const sign = sheet.getByRole('button', { name: 'Sign the new version' })
  const hold = page.getByText('The deployment is held, because a brick has changed.', { exact: true })
  async function readCalls() {
    const logs = await chain.getLogs({ address: weights.receiver, fromBlock: 0n })
    return logs.map(({ data }) => decodeFunctionData({ abi, data }).args)
  }
  async function openUpgrade(id: Hex) {
    await page.goto(`${installation.url}/deployments/${id}`)
    await expect(hold).toBeVisible()
    await page.getByRole('button', { name: 'Upgrade bricks' }).click()
  }

  try {
    await installTestWallet(context, { uris: [`0x${THROWAWAY.owner.seed}`], keyType: 'ed25519' })
    await page.goto(`${installation.url}/deployments`)
    await page.getByLabel('Access token').fill(THROWAWAY.accessToken)
    await page.getByRole('button', { name: 'Sign in', exact: true }).click()
    await expect(page.getByRole('link', { name: 'Typed weights' })).toBeVisible()

    await test.step('a message waits, and the sheet says what has changed', async () => {
      // The recorded deployment has a budget of zero, which would also keep the message waiting.
      await installation.request(`chains/${LOCAL_CHAIN}/budgets?kind=deployment&of=${weights.id}`, { method: 'DELETE' })
      await sendMessage(installation.url, weights.id, signedMessage(THROWAWAY.sender, { id: '3' }, Date.now()))
      await openUpgrade(weights.id)
      await sheet.getByRole('button', { name: 'Connect wallet' }).click()
      await expect(sheet.getByText('was taken for a time in milliseconds')).toBeVisible()
      expect(await readCalls()).toEqual([[1n, [5n, 3n, 2n]]])
    })

    await test.step('after the signature, the contract gets the weights as they were entered', async () => {
      await sign.click()
      await expect.poll(async () => (await readCalls()).at(-1)).toEqual([3n, [5000n, 3000n, 2000n]])
      await page.goto(`${installation.url}/deployments/${weights.id}`)
      await expect(page.getByText('version 2', { exact: true })).toBeVisible()
      await expect(hold).toBeHidden()
    })

    await test.step('an upgrade that may respell a paid id needs a confirmation', async () => {
      await openUpgrade(orders.id)
      const accept = sheet.getByRole('checkbox', { name: /may go out again/ })
      await expect(accept).not.toBeChecked()
      await expect(sign).toBeDisabled()
      await accept.check()
      const reply = page.waitForResponse(`**/deployments/${orders.id}/versions`)
      await sign.click()
      expect(await (await reply).json()).toMatchObject({ version: 2 })
    })
  } finally {
    await installation.stop()
  }
})
