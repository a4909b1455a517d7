import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect as baseExpect, type Page } from '@playwright/test'
import { type Address, createPublicClient, getAddress, http, parseAbi, parseEther } from 'viem'
import { fundLocal } from '@/engine/adapters/evm/deploy'
import { legacyAnswers, type PublicNode, startPublicNode } from '@/engine/adapters/evm/public-node.fixture'
import { ANCHOR_ADDRESS } from '@/engine/contracts/addresses.gen'
import type { Graph } from '@/engine/core'
import { findSeriousViolations } from '../accessibility'
import { test } from '../csp-test.fixture'
import { type Instance, startInstance } from '../instance'
import { installTestWallet } from '../wallet/install-test-wallet'
import { signIn } from '../wallet/sign-in'

/** Many assertions here wait for blocks or for an RPC timeout. */
const expect = baseExpect.configure({ timeout: 150_000 })
const aggregator = parseAbi(['function latestRoundData() view returns (uint80, int256, uint256, uint256, uint80)'])
const KEY = 'a-secret-key'
/** More blocks than the legacy chain produces by itself during the test, so its transaction stays unconfirmed until the test mines them. */
const CONFIRMATIONS = 300

type Chain = PublicNode & { id: string; name: string }
let slow: Chain
let legacy: Chain
let onDemand: Chain
let instance: Instance

test.beforeAll(async () => {
  const finalityLag = { noneBecause: 'Runs become final in real time here.' }
  slow = { id: 'eip155:7331', name: 'Slow chain', ...(await startPublicNode({ chainId: 7_331, blockTimeSeconds: 1, finalityLag })) }
  legacy = {
    id: 'eip155:7332',
    name: 'Legacy chain',
    ...(await startPublicNode({ chainId: 7_332, blockTimeSeconds: 1, finalityLag }, legacyAnswers)),
  }
  onDemand = { id: 'eip155:7333', name: 'Quiet chain', ...(await startPublicNode({ chainId: 7_333, finalityLag })) }
  instance = await startInstance({
    log: path.resolve(import.meta.dirname, '../../test-results/chains.log'),
    env: { PHAT_ALLOW_HOSTS: [slow, legacy, onDemand].map(({ url }) => new URL(url).host).join() },
  })
})

test.afterAll(async () => {
  await instance?.stop()
  await Promise.all([slow, legacy, onDemand].map((chain) => chain?.close()))
})

/** Calls a method that only Anvil has, bypassing the public node. */
const control = ({ anvil }: Chain, method: string, ...params: unknown[]) =>
  http(anvil.url, { timeout: 60_000 })({}).request({ method, params })

const addingOf = (page: Page, { name }: Chain) => page.getByRole('heading', { name: new RegExp(`^Adding ${name}`) })

/** Adds a chain and funds each account with exactly the amount that the page requests. Returns the relayer's address. */
async function addAndFund(page: Page, chain: Chain, fees: string): Promise<Address> {
  await page.getByRole('button', { name: 'Add a chain' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('RPC URLs').fill(`${chain.url}/v3/${KEY}`)
  await dialog.getByRole('button', { name: 'Check connection' }).click()
  await expect(dialog.getByText(chain.id)).toBeVisible()
  await expect(dialog.getByText(fees, { exact: true })).toBeVisible()
  await dialog.getByRole('textbox', { name: 'Name' }).fill(chain.name)
  await dialog.getByRole('button', { name: 'Add this chain' }).click()
  const card = page.locator('section').filter({ has: addingOf(page, chain) })
  const accounts = card.getByRole('listitem').filter({ has: page.getByRole('img', { name: /^Payment to the/ }) })
  await expect(accounts).toHaveCount(2)
  if (chain === onDemand) expect(await findSeriousViolations(page)).toEqual([])
  const read = async (index: number) => ({
    address: getAddress(
      (await accounts
        .nth(index)
        .getByTitle(/^0x[0-9a-fA-F]{40}$/)
        .getAttribute('title')) ?? '',
    ),
    wei: parseEther(/Send at least\s*([\d.]+)/.exec(await accounts.nth(index).innerText())?.[1] ?? ''),
  })
  const [deployer, relayer] = [await read(0), await read(1)]
  for (const { address, wei } of [deployer, relayer]) await fundLocal(chain.anvil.url, address, wei)
  return relayer.address
}

async function openWhenReady(page: Page, chain: Chain): Promise<void> {
  await expect
    .poll(async () => (await page.request.get(`${instance.url}/api/v1/chains`)).text(), { intervals: [2_000] })
    .toContain(chain.id)
  await page.goto(`${instance.url}/chain`)
  await page.getByRole('combobox', { name: 'Chain' }).click()
  await page.getByRole('option', { name: new RegExp(chain.name) }).click()
  await expect(page.getByText(new URL(chain.url).host)).toBeVisible()
  expect(await page.content()).not.toContain(KEY)
}

/** Deploys the demo feed with a manual trigger and without its deviation check, and opens the deployment's page. */
async function deployTo(page: Page, chains: readonly Chain[]): Promise<void> {
  const demo: Graph = JSON.parse(readFileSync('public/templates/eth-usd-demo.json', 'utf8'))
  const graph: Graph = {
    ...demo,
    nodes: demo.nodes
      .filter(({ id }) => id !== 'deviation')
      .map((node) => (node.id === 'trigger' ? { ...node, brick: 'manual', config: {} } : node)),
    wires: demo.wires
      .filter(({ from }) => from.node !== 'deviation')
      .map(({ from, to }) => ({ from, to: to.node === 'deviation' ? { ...to, node: 'feed' } : to })),
    meta: { ...demo.meta, targets: { feed: chains.map(({ id }) => ({ chain: id, contract: 'feed' })) } },
  }
  const { id } = await (await page.request.post(`${instance.url}/api/v1/workflows`, { data: { graph } })).json()
  await page.goto(`${instance.url}/w/${id}`)
  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  const sheet = page.getByRole('dialog')
  const sign = sheet.getByRole('button', { name: 'Sign and deploy' })
  await expect(sign).toHaveAccessibleDescription(/uses demo data/)
  await sheet.getByRole('checkbox', { name: 'Deploy with demo data anyway' }).check()
  for (const { name } of chains) {
    await expect(sign).toHaveAccessibleDescription(/^Enter a controller on/)
    await sheet.getByRole('checkbox', { name: `I accept that there is no controller on ${name}` }).check()
  }
  await sign.click()
  await sheet.getByRole('link', { name: 'Open the deployment' }).click()
  await page.waitForURL(/\/deployments\/0x/)
}

async function runNow(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Run now' }).first().click()
  await page
    .getByRole('link', { name: /^Run 1\b|^1$/ })
    .first()
    .click()
  await page.waitForURL(/\/runs\/0x/)
}

const stateOn = (page: Page, { name }: Chain) => page.getByRole('paragraph').filter({ has: page.getByText(name, { exact: true }) })

/** Waits until the page shows the run as settled, and reads its value from each chain. */
async function expectWritten(page: Page, chains: readonly Chain[]): Promise<void> {
  await expect(page.getByText('Settled', { exact: true }).first()).toBeVisible()
  const { reports } = await (await page.request.get(`${instance.url}/api/v1${new URL(page.url()).pathname}/evidence`)).json()
  const shown = Number((await page.locator('[data-agreed]').first().innerText()).replace(/[,\s]/g, ''))
  for (const [slot, { anvil }] of chains.entries()) {
    expect(reports[slot].anchor, 'an added chain has the second generation').toBe(ANCHOR_ADDRESS)
    const feed = { address: reports[slot].report.receiver, abi: aggregator, functionName: 'latestRoundData' } as const
    const [, answer] = await createPublicClient({ transport: http(anvil.url) }).readContract(feed)
    expect(answer).toBe(BigInt(Math.round(shown * 1e8)))
  }
}

test('chains behind public nodes are added on the page and funded as it says, and feeds settle there through trouble', async ({
  page,
  context,
}) => {
  await installTestWallet(context, { uris: ['//Alice'], policy: 'approve' })
  await signIn(page, instance.url)
  await page.goto(`${instance.url}/chain`)
  await addAndFund(page, slow, 'base fee and tip')
  const relayer = await addAndFund(page, legacy, 'gas price')
  await addAndFund(page, onDemand, 'base fee and tip')
  const notice = page.getByRole('status').filter({ hasText: /Not (sent|final) yet\./ })

  await test.step('an empty relayer', async () => {
    await openWhenReady(page, legacy)
    await page.getByRole('button', { name: 'Settings' }).click()
    await page.getByRole('combobox', { name: 'Finality tag' }).click()
    await page.getByRole('option', { name: 'latest' }).click()
    await page.getByRole('dialog').getByLabel('Confirmations').fill(String(CONFIRMATIONS))
    await page.getByRole('button', { name: 'Save' }).click()
    await page.getByText('Finality and contracts').click()
    await expect(page.getByText(`${CONFIRMATIONS} confirmations`)).toBeVisible()
    await deployTo(page, [legacy])
    await fundLocal(legacy.anvil.url, relayer, 0n)
    await runNow(page)
    await expect(notice).toContainText(/The relayer has 0 .*on Legacy chain, which is too little/)
    await expect(notice).toContainText(`to the relayer ${relayer.toLowerCase()} on Legacy chain`)
    await fundLocal(legacy.anvil.url, relayer, parseEther(/Send ([\d.]+)/.exec(await notice.innerText())?.[1] ?? ''))
  })

  await test.step('a reorg of five blocks or more', async () => {
    await expect(page.getByText(`of ${CONFIRMATIONS} confirmations`).first()).toBeVisible()
    await expect(notice).toBeHidden()
    const miner = createPublicClient({ transport: http(legacy.anvil.url) })
    const { settlements } = await (await page.request.get(`${instance.url}/api/v1${new URL(page.url()).pathname}`)).json()
    const { blockNumber } = await miner.getTransactionReceipt({ hash: settlements[0].txHash })
    const depth = Math.max(5, Number((await miner.getBlockNumber()) - blockNumber) + 3)
    await control(legacy, 'anvil_reorg', depth, [])
    // The reorg may have reverted the balance, which was set directly and not by a transaction.
    await fundLocal(legacy.anvil.url, relayer)
    await expect(page.getByText('A reorg removed the transaction once, and it was resent.')).toBeVisible()
  })

  await test.step('a node that hangs until requests time out', async () => {
    legacy.freeze(true)
    await expect(notice).toContainText(/Legacy chain cannot be reached.*timed out/)
    legacy.freeze(false)
    // The freeze may have delayed the resent transaction, and only blocks after its own count as confirmations.
    await expect(page.getByText(`of ${CONFIRMATIONS} confirmations`).first()).toBeVisible()
    await control(legacy, 'anvil_mine', CONFIRMATIONS, 0)
    await expectWritten(page, [legacy])
    await expect(notice).toBeHidden()
  })

  await test.step('one run on two chains, each followed to its own finality', async () => {
    await openWhenReady(page, onDemand)
    await openWhenReady(page, slow)
    await deployTo(page, [slow, onDemand])
    // The slow chain includes transactions but builds nothing on top of them, so they cannot become final.
    await control(slow, 'evm_setIntervalMining', 0)
    await control(slow, 'evm_setAutomine', true)
    await runNow(page)
    await expect(stateOn(page, onDemand)).toContainText('Final')
    await expect(stateOn(page, slow)).toContainText('In a block, not finalized yet')
    await control(slow, 'evm_setIntervalMining', 1)
    await expectWritten(page, [slow, onDemand])
    await expect(page.getByText('2 of 2 final')).toBeVisible()
  })
})
