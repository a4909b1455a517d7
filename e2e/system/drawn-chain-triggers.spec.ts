import path from 'node:path'
import { expect, type Page } from '@playwright/test'
import { createWalletClient, type Hex, http, parseAbi, parseEther, publicActions } from 'viem'
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts'
import { foundry } from 'viem/chains'
import { type Anvil, startAnvil } from '@/engine/adapters/evm/anvil'
import { fundLocal } from '@/engine/adapters/evm/deploy'
import { epochOf } from '../../engine/protocol/schedule/due'
import { findSeriousViolations } from '../accessibility'
import { test } from '../csp-test.fixture'
import { type Instance, startInstance } from '../instance'
import { savedGraph } from '../journeys/editor.fixture'
import { messagesAt, startReceiver } from '../receiver'
import { installTestWallet } from '../wallet/install-test-wallet'
import { signIn } from '../wallet/sign-in'

const abi = parseAbi(['function approve(address spender, uint256 value)', 'event PriceSet(address indexed caller, uint256 price)'])
let receiver: Awaited<ReturnType<typeof startReceiver>>
let anvil: Anvil
let instance: Instance

test.describe.configure({ mode: 'default' })

// These tests count blocks, so they get their own instance on a chain that mines only for transactions. The count then depends on the
// product and not on the machine's load.
test.beforeAll(async () => {
  receiver = await startReceiver()
  anvil = await startAnvil({})
  instance = await startInstance({
    log: path.resolve(import.meta.dirname, '../../test-results/drawn-chain-triggers.log'),
    env: { CHAIN_RPC_URL: anvil.url, PHAT_ALLOW_HOSTS: receiver.host },
  })
})

test.afterAll(async () => {
  await instance?.stop()
  await anvil?.stop()
  receiver?.close()
})

test.beforeEach(async ({ page, context }) => {
  await installTestWallet(context, { uris: ['//Alice'], policy: 'approve' })
  await signIn(page, instance.url)
  await page.goto(`${instance.url}/w/new`)
  await answer(page, 'Build step by step', 'When something happens on a chain')
})

const settingsOf = (page: Page) => page.getByRole('complementary', { name: 'Settings' })

async function answer(page: Page, ...titles: string[]) {
  for (const title of titles) await page.getByRole('button', { name: new RegExp(`^${title}`) }).click()
}

async function pick(page: Page, field: string, option: RegExp) {
  await page.getByRole('combobox', { name: field, exact: true }).click()
  await page.getByRole('option', { name: option }).click()
}

/** Signs in the open deploy sheet. Returns a function that fetches the deployment from the API. */
async function sign(page: Page) {
  await page.getByRole('button', { name: 'Sign and deploy' }).click()
  await page.getByRole('link', { name: 'Open the deployment' }).click()
  await page.waitForURL(/\/deployments\/0x/)
  return async () => (await page.request.get(`${instance.url}/api/v1${new URL(page.url()).pathname}`)).json()
}

async function walletWith(coins: string) {
  const account = privateKeyToAccount(generatePrivateKey())
  await fundLocal(anvil.url, account.address, parseEther(coins))
  const client = createWalletClient({ account, chain: foundry, transport: http(anvil.url) }).extend(publicActions)
  async function mined(sent: Promise<Hex>) {
    const hash = await sent
    await expect(() => client.getTransactionReceipt({ hash })).toPass()
    return client.getTransactionReceipt({ hash })
  }
  return {
    client,
    address: account.address,
    pay: (to: Hex, amount: string) => mined(client.sendTransaction({ to, value: parseEther(amount) })),
    approve: (token: Hex, value: bigint) =>
      mined(client.writeContract({ address: token, abi, functionName: 'approve', args: [token, value] })),
  }
}

test('an event of a sample contract starts a run that writes back within two blocks', async ({ page }) => {
  const { chains } = await (await page.request.get(`${instance.url}/api/v1/chains`)).json()
  const [{ address: token }, { address: target }] = chains[0].samples
  const ann = await walletWith('1')
  const large = await ann.approve(token, 4321n)
  const small = await ann.approve(token, 12n)

  await test.step('draw it', async () => {
    await answer(page, 'A contract emits an event')
    await pick(page, 'Contract', /^Sample token/)
    await settingsOf(page).getByRole('button', { name: /ABI/ }).click()
    await answer(page, 'Approval', 'Add to Filter')
    await pick(page, 'Filter 1, name', /^value/)
    await settingsOf(page).locator('[data-field="where"] [data-part="value"]').fill('>= 1000')
    await answer(page, 'Nothing more', 'Always', 'My own contract')
    await answer(page, 'Dry run it')
  })

  await test.step('try it with what has happened', async () => {
    await expect(page.getByText('Started with a sample event')).toBeVisible()
    const past = page.getByRole('dialog', { name: 'Try a past event' })
    await answer(page, 'Try a past event')
    await expect(past.getByRole('listitem')).toHaveText([/value 4,321/])
    expect(await findSeriousViolations(page)).toEqual([])
    await past.getByRole('textbox').fill(`https://explorer.example/tx/${small.transactionHash}`)
    await past.getByRole('button', { name: /value 12.*does not pass/ }).click()
    await expect(page.getByText(`Started with an event of block ${small.blockNumber}. The event does not pass`)).toBeVisible()
    await answer(page, 'Try a past event', `Block ${large.blockNumber} `)
    await expect(page.getByText(`Started with an event of block ${large.blockNumber}. The event passes`)).toBeVisible()
  })

  await test.step('the API does the same', async () => {
    await expect.poll(async () => (await savedGraph(page))?.nodes.length).toBe(2)
    const graph = await savedGraph(page)
    const dryRun = async (past: string) => (await page.request.post(`${instance.url}/api/v1/dry-runs`, { data: { graph, past } })).json()
    expect(await dryRun('newest')).toMatchObject({ start: { kind: 'wakes' }, steps: { 'chain-event': { outputs: { value: '4321' } } } })
    expect(await dryRun(large.blockHash)).toMatchObject({ status: 404, code: 'transaction_unknown' })
    expect(await dryRun('oldest')).toMatchObject({ status: 400, detail: expect.stringContaining('64 hex digits') })
  })

  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  await page.getByRole('dialog').getByPlaceholder('0x…').click()
  await page.getByRole('option', { name: 'Sample receiver' }).click()
  await sign(page)

  const writes = () => ann.client.getContractEvents({ address: target, abi, eventName: 'PriceSet', fromBlock: 0n })
  const prices = [1000n, 2000n, 3000n]
  for (const [at, price] of prices.entries()) {
    const epoch = epochOf(Date.now())
    await ann.approve(token, 999n)
    const event = await ann.approve(token, price)
    await expect.poll(async () => (await writes()).map(({ args }) => args.price)).toEqual(prices.slice(0, at + 1))
    // The first run registers its signers too. If an epoch has begun since the event, the relayer had to force its first block.
    const maxBlocks = BigInt(2 + epochOf(Date.now()) - epoch)
    if (at > 0) expect((await writes())[at]?.blockNumber).toBeLessThanOrEqual(event.blockNumber + maxBlocks)
  }

  await test.step('resuming catches up on an event of the pause', async () => {
    await page.getByRole('button', { name: 'Pause', exact: true }).click()
    await page.getByRole('button', { name: 'Resume', exact: true }).click()
    await ann.approve(token, 4000n)
    const dialog = page.getByRole('alertdialog')
    await expect(dialog.getByRole('checkbox', { name: 'Catch up on missed events' })).toBeChecked()
    await dialog.getByRole('button', { name: 'Resume' }).click()
    await expect.poll(async () => (await writes()).map(({ args }) => args.price)).toEqual([...prices, 4000n])
  })

  await test.step('the command search finds the checklist, where items are fixed and waived', async () => {
    const { pathname } = new URL(page.url())
    const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
    const dialog = page.getByRole('dialog')
    await page.keyboard.press('Control+k')
    await dialog.getByRole('combobox').fill('production')
    await page.getByRole('option', { name: 'Go-live checklist' }).click()
    await dialog.locator(`a[href="${pathname}"]`).click()

    await button('Fix: Budget').click()
    await button(/^Set a budget on/).click()
    await dialog.locator('input:visible').last().fill('5')
    await page.keyboard.press('Enter')
    await button('Waive: Backup').click()
    await dialog.getByRole('textbox', { name: 'Reason' }).fill('A test chain')
    await button('Waive').click()
    await button(/done, 1 waived$/).click()
    await expect(page.getByText('Its daily spending is limited.')).toBeVisible()
    await button('Undo: Backup').click()
    await expect(button('Waive: Backup')).toBeVisible()

    await button('Fix: Approvers').click()
    expect(await findSeriousViolations(page)).toEqual([])
    await button('Name approvers').click()
    await expect(dialog.getByRole('textbox', { name: /^Approvers’ addresses/ })).toBeVisible()
  })
})

test('a threshold on a balance alerts once, and again only after it was left', async ({ page }) => {
  const [watched, bank] = [await walletWith('20.5'), await walletWith('100')]

  await test.step('draw it, and try the value now', async () => {
    await answer(page, 'A value crosses a threshold')
    await settingsOf(page).getByRole('combobox', { name: 'Account' }).fill(watched.address)
    await settingsOf(page).getByRole('textbox', { name: 'Threshold' }).fill('10')
    await settingsOf(page).getByRole('textbox', { name: 'Re-arm at' }).fill('15')
    await answer(page, 'Try the current value')
    await expect(page.getByRole('button', { name: /value 20\.5.*not beyond/ })).toBeVisible()
    await answer(page, 'Nothing more', 'Always', 'A message')
    await settingsOf(page).getByRole('textbox', { name: 'URL' }).fill(`http://${receiver.host}/low`)
  })
  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  const deployment = await sign(page)
  const seen = ({ blockNumber }: { blockNumber: bigint }) =>
    expect.poll(async () => (await deployment()).watch.looked?.block ?? -1).toBeGreaterThanOrEqual(Number(blockNumber))
  const alerted = async () => (await messagesAt(`http://${receiver.host}/low`)).map(({ body }) => /value is (\d+)\./.exec(body)?.[1])
  await expect.poll(async () => (await deployment()).watch.threshold).toBe('armed')

  await watched.pay(bank.address, '12')
  await expect.poll(alerted).toEqual(['8'])
  await test.step('over the line and under it again, short of where it re-arms', async () => {
    await seen(await bank.pay(watched.address, '3'))
    await seen(await watched.pay(bank.address, '5'))
  })
  await seen(await bank.pay(watched.address, '10'))
  await watched.pay(bank.address, '13')
  await expect.poll(alerted).toEqual(['8', '3'])
  await expect.poll(deployment).toMatchObject({ runs: 2, watch: { waiting: 0, threshold: 'crossed' } })
})
