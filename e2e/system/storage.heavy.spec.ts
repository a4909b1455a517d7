import path from 'node:path'
import { expect } from '@playwright/test'
import { createPublicClient, decodeAbiParameters, http, parseAbi } from 'viem'
import { findSeriousViolations } from '../accessibility'
import { test } from '../csp-test.fixture'
import { type Instance, startInstance } from '../instance'
import { type Kubo, startKubo } from '../storage/servers.fixture'

const receiverAbi = parseAbi(['function report() view returns (bytes)'])

let kubo: Kubo
let instance: Instance

test.beforeAll(async () => {
  kubo = await startKubo()
  const log = path.resolve(import.meta.dirname, '../../test-results/storage.log')
  instance = await startInstance({ log, env: { PHAT_ALLOW_HOSTS: kubo.hosts.join(',') } })
})

test.afterAll(async () => {
  await Promise.all([instance?.stop(), kubo?.close()])
})

test('the IPFS template settles, and its run links the report and shows that it matches the CID on chain', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true }).first()
  const sheet = page.getByRole('dialog')
  const stored = page.getByRole('region', { name: 'Document stored by store' })

  const receiver = await test.step('fill in the template, and deploy it', async () => {
    await page.goto(`${instance.url}/templates?q=kubo`)
    await page.getByRole('link', { name: 'Report on IPFS, CID on chain' }).click()
    await page.getByLabel('IPFS node', { exact: true }).fill(kubo.rpc)
    await page.getByLabel('Gateway', { exact: true }).fill(kubo.gateway)
    // No scheduled run may write to the receiver in between.
    await page.getByRole('group', { name: 'Schedule' }).getByRole('textbox').last().fill('0 0 29 2 *')
    await expect(page.getByRole('region', { name: 'Dry run' })).toContainText('The dry run passed')
    await expect(page.getByText(/is a private address/)).toHaveCount(0)
    await button('Deploy').click()
    const contract = sheet.getByRole('combobox', { name: 'Contract address' })
    await contract.click()
    await page.getByRole('option', { name: /^Sample receiver/ }).click()
    await button('Use a throwaway key').click()
    await expect(sheet).toContainText('nothing is written on chain until this has succeeded')
    const address = await contract.inputValue()
    await button('Sign and deploy').click()
    await sheet.getByRole('link', { name: 'Open the deployment' }).click()
    await page.waitForURL(/\/deployments\/0x/)
    return `0x${address.slice(2)}` as const
  })

  await test.step('the run settles, and its page shows three checks', async () => {
    await button('Run now').click()
    await page.locator('main a[href*="/runs/0x"]:visible').first().click()
    for (const text of ['The service confirmed the upload', 'Matches the CID on chain', 'The content matches its CID and SHA-256'])
      await expect(stored.getByText(text)).toBeVisible()
    await expect(page.getByText('Settled', { exact: true }).first()).toBeVisible()
    expect(await findSeriousViolations(page)).toEqual([])
  })

  await test.step('the chain, the node and the link agree with the page', async () => {
    const chain = createPublicClient({ transport: http(instance.chainRpcUrl) })
    const report = await chain.readContract({ address: receiver, abi: receiverAbi, functionName: 'report' })
    const [cid] = decodeAbiParameters([{ type: 'string' }], report)
    await expect(stored.getByText(`ipfs://${cid}`, { exact: true })).toBeVisible()
    const text = await kubo.ipfs('cat', cid)
    expect(JSON.parse(text)).toMatchObject({ city: 'Singapore' })

    const [tab] = await Promise.all([page.waitForEvent('popup'), stored.getByRole('link', { name: /^Open through/ }).click()])
    await expect(tab).toHaveURL(`${kubo.gateway}/ipfs/${cid}`)
    await expect(tab.locator('body')).toContainText(text)
    await tab.close()
  })

  await test.step('without the gateway, only the content’s check is withdrawn', async () => {
    await kubo.close()
    await page.reload()
    await expect(stored).toContainText(/Matches the CID on chain.*The content was not read back.*cannot be reached/)
    await expect(stored.getByRole('button', { name: 'Check again' })).toBeVisible()
  })
})
