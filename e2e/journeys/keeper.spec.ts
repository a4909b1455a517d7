import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { createTestClient, getContract, type Hex, http, parseAbiItem, parseEther, publicActions, walletActions } from 'viem'
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts'
import { foundry } from 'viem/chains'
import { vaultAbi, vaultBytecode } from '../../engine/contracts/test/receivers.gen'
import { senderKey, signedMessage } from '../../engine/runtime/testing/webhook.fixture'
import { callApi } from '../api.fixture'
import { messagesAt } from '../receiver'
import { installTestWallet } from '../wallet/install-test-wallet'
import { signIn } from '../wallet/sign-in'
import { test } from './test.fixture'

/** An account without code. */
const NO_CONTRACT = '0xa0Ee7A142d267C1f36714E4a8F75612F20a79720'
const SETTLED = parseAbiItem(
  'event Settled(bytes32 indexed deployment, bytes32 indexed run, uint32 slot, address receiver, bool delivered)',
)

async function deployVault() {
  const transport = http(process.env.PHAT_E2E_CHAIN)
  const account = privateKeyToAccount(generatePrivateKey())
  const client = createTestClient({ mode: 'anvil', account, chain: foundry, transport, pollingInterval: 200 })
    .extend(publicActions)
    .extend(walletActions)
  await client.setBalance({ address: account.address, value: parseEther('1') })
  const mined = async (sent: Promise<Hex>) => client.waitForTransactionReceipt({ hash: await sent })
  const { contractAddress, blockNumber } = await mined(client.deployContract({ abi: vaultAbi, bytecode: vaultBytecode }))
  const vault = getContract({ address: contractAddress as Hex, abi: vaultAbi, client })
  return {
    address: vault.address,
    setLocked: (isLocked: boolean) => mined(vault.write.setLocked([isLocked])),
    calls: () => vault.read.count(),
    price: () => vault.read.price(),
    /** The number of settlements that were paid for, delivered or not. */
    settlements: async (deployment: Hex) => (await client.getLogs({ event: SETTLED, args: { deployment }, fromBlock: blockNumber })).length,
  }
}

test('a keeper whose call starts to revert turns red, alerts its owner, spends no gas, and recovers', async ({ page, context }) => {
  const vault = await deployVault()
  const hook = `http://${process.env.PHAT_E2E_RECEIVER}/keeper-${vault.address}`
  const alerts = async () =>
    (await messagesAt(hook)).map(({ body }) => JSON.parse(body).message).filter((text) => !text.includes('test message'))
  const main = page.locator('main')
  await installTestWallet(context, { uris: [`//Keeper${vault.address.slice(2, 8)}`] })
  await signIn(page)

  await test.step('the deploy sheet checks the target', async () => {
    const graph = JSON.parse(readFileSync('bricks/contract-write/example.json', 'utf8'))
    graph.nodes.at(-1).config.signature = 'rebalance(uint256 price)'
    const workflow = await callApi(page.request, 'workflows', { graph: { ...graph, name: 'Vault keeper' } })
    await page.goto(`/w/${workflow.id}`)
    await page.getByRole('button', { name: 'Deploy', exact: true }).click()
    const sheet = page.getByRole('dialog')
    const contract = sheet.getByPlaceholder('0x…')
    await contract.fill(NO_CONTRACT)
    await expect(sheet.getByRole('list', { name: /^Targets/ }).getByText(/There is no contract at 0xa0ee/)).toBeVisible()
    await contract.fill(vault.address)
    await expect(sheet.getByText(/A simulated call of rebalance\(uint256\).* succeeds/)).toBeVisible()
    await sheet.getByRole('button', { name: 'Sign and deploy' }).click()
    await sheet.getByRole('link', { name: 'Open the deployment' }).click()
    await page.waitForURL(/\/deployments\/0x/)
  })
  const url = page.url()
  const id = url.split('/').at(-1) as Hex

  await test.step('the owner adds the missing alert channel, and sets its threshold', async () => {
    await main.getByRole('button', { name: 'Add alert channel' }).click()
    const dialog = page.getByRole('dialog')
    await dialog.getByRole('combobox', { name: 'Channel type' }).click()
    await page.getByRole('option', { name: 'Webhook' }).click()
    await dialog.getByRole('textbox', { name: 'Webhook URL' }).fill(hook)
    await dialog.getByRole('button', { name: 'Save and send a test message' }).click()
    await expect(main.getByText('No alert channel.')).toBeHidden()
    await page.goto('/settings')
    await main.getByRole('combobox', { name: 'Alert threshold' }).selectOption('2')
    await expect(main.getByRole('combobox', { name: 'Alert threshold' })).toHaveValue('2')
    await main.getByRole('table', { name: 'Hosts' }).getByRole('link', { name: 'Vault keeper' }).click()
  })

  /** Starts a run from the deployment's page, and waits until the API reports its end. */
  async function runNow(number: number, status: string) {
    await main.getByRole('button', { name: 'Run now' }).first().click()
    await expect.poll(async () => (await callApi(page.request, `deployments/${id}`)).lastRun).toMatchObject({ number, status })
  }

  await test.step('the call works, and then reverts three times', async () => {
    await runNow(1, 'settled')
    await vault.setLocked(true)
    for (const number of [2, 3, 4]) await runNow(number, 'failed')
    await expect
      .poll(alerts)
      .toEqual([expect.stringMatching(/^Alert: Vault keeper\nAccepted work was not carried out.*reverted: “vault is locked”/)])
    expect((await alerts())[0].split('\n').at(-1)).toBe(`${url}#finding-open-items-delivery_reverted`)
    await expect(main.locator('#finding-open-items')).toContainText('vault is locked')
    expect(await vault.settlements(id)).toBe(1)
  })

  await test.step('the run is red with the contract’s message, and is sent again after the fix', async () => {
    await page.goto(`/runs/${(await callApi(page.request, `deployments/${id}`)).lastRun.id}`)
    await expect(main.getByText('Failed', { exact: true }).first()).toBeVisible()
    await expect(main.getByText(/reverted: “vault is locked”/).first()).toBeVisible()
    await vault.setLocked(false)
    await main.getByRole('button', { name: /Send again/ }).click()
    await expect(main.getByText('Settled', { exact: true }).first()).toBeVisible()
    expect([await vault.calls(), await vault.settlements(id)]).toEqual([2n, 2])
  })

  await test.step('the outage ends when the owner dismisses the two other calls', async () => {
    await page.goto(url)
    await main.locator('#finding-open-items summary').click()
    await expect(main.getByRole('list', { name: 'Open items' }).getByRole('listitem')).toHaveCount(2)
    await main.getByRole('button', { name: 'Dismiss all' }).click()
    await page.getByRole('alertdialog').getByRole('button', { name: 'Dismiss all' }).click()
    await expect.poll(async () => (await alerts()).slice(1)).toEqual([expect.stringMatching(/^Recovered: Vault keeper\n/)])
  })
})

test('orders whose calls expire stay open, until their owner has one signed again and dismisses the other', { tag: '@heavy' }, async ({
  page,
  context,
}) => {
  const vault = await deployVault()
  await vault.setLocked(true)
  await installTestWallet(context, { uris: [`//Orders${vault.address.slice(2, 8)}`] })
  const main = await signIn(page)
  const hook = { auth: 'ed25519', publicKey: senderKey, payload: 'fields', fields: { id: 'decimal' }, sample: '{"id":"1"}' }
  const nodes = [
    { id: 'hook', brick: 'webhook', version: 2, config: hook },
    { id: 'dedupe', brick: 'dedupe', version: 2, config: {} },
    { id: 'pay', brick: 'contract-write', version: 5, config: { mode: 'function', signature: 'rebalance(uint256 id)' } },
  ].map((node, index) => ({ ...node, position: { x: 300 * index, y: 0 } }))
  const wires = [
    { from: { node: 'hook', port: 'id' }, to: { node: 'dedupe', port: 'value' } },
    { from: { node: 'dedupe', port: 'value' }, to: { node: 'pay', port: 'id' } },
  ]
  const workflow = await callApi(page.request, 'workflows', { graph: { format: 'phat.graph/1', name: 'Orders', nodes, wires, meta: {} } })
  await page.goto(`/w/${workflow.id}`)
  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  const sheet = page.getByRole('dialog')
  await sheet.getByPlaceholder('0x…').first().fill(vault.address)
  await sheet.getByRole('heading', { name: 'Advanced' }).click()
  await sheet.getByRole('combobox', { name: 'Report valid for' }).click()
  await page.getByRole('option', { name: /^1\smin/ }).click()
  await sheet.getByRole('button', { name: 'Sign and deploy' }).click()
  await sheet.getByRole('link', { name: 'Open the deployment' }).click()
  await page.waitForURL(/\/deployments\/0x/)

  for (const id of ['11', '12']) {
    const { headers, body } = signedMessage(JSON.stringify({ id }))
    await expect(await page.request.post(`/api/v1${new URL(page.url()).pathname}/hook`, { headers: { ...headers }, data: body })).toBeOK()
  }
  await main.getByRole('button', { name: 'Retry…' }).click()
  const items = main.getByRole('list', { name: 'Open items' }).getByRole('listitem')
  await expect(items).toHaveText([/Run 2.*vault is locked/, /Run 1.*vault is locked/])
  // The engine retries each call until its report expires, so the vault stays locked until then.
  await expect(items.first().getByRole('button', { name: 'Sign again' })).toBeEnabled({ timeout: 240_000 })

  await vault.setLocked(false)
  // The action is refused until a block after the expiry is final.
  await expect(async () => {
    const replied = page.waitForResponse((response) => response.url().endsWith('/runs') && response.request().method() === 'POST')
    await items.filter({ hasText: 'Run 1' }).getByRole('button', { name: 'Sign again' }).click()
    await expect(page.getByRole('list', { name: 'Calls to sign' })).toContainText('11')
    await page.getByRole('button', { name: 'Sign these values' }).click()
    expect((await replied).status()).toBe(202)
  }).toPass()
  await expect(main.getByRole('row', { name: /Settled.*Signs the call of run 1 again/ })).toBeVisible()
  await expect(main.getByText('Failing', { exact: true })).toBeVisible()
  await expect(items).toHaveCount(1)

  await items.getByRole('button', { name: 'Dismiss' }).click()
  await page.getByRole('alertdialog').getByRole('button', { name: 'Dismiss' }).click()
  await expect(main.getByText('Healthy', { exact: true })).toBeVisible()
  expect([await vault.calls(), await vault.price()]).toEqual([1n, 11n])
})
