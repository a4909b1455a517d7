import { execFileSync } from 'node:child_process'
import path from 'node:path'
import { expect, type Page } from '@playwright/test'
import { createPublicClient, http, parseAbi } from 'viem'
import { type Anvil, startAnvil } from '@/engine/adapters/evm'
import type { Graph } from '@/engine/core'
import { openFolder } from '@/engine/host/node/folder'
import { createTestNode, type TestNode, type TestNodeOptions } from '@/engine/host/node/node-process.fixture'
import { findSeriousViolations } from '../accessibility'
import { callApi } from '../api.fixture'
import { test } from '../csp-test.fixture'
import { type Instance, PHAT, startInstance } from '../instance'
import { installTestWallet } from '../wallet/install-test-wallet'
import { recoverDeployments } from './recovery.fixture'

const CHAIN = 'eip155:31337'
/** The address of the test wallet’s account. */
const OWNER = '5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY'
const CONTROLLER = `0x${'11'.repeat(20)}`
const feedAbi = parseAbi(['function latestRound() view returns (uint256)'])

let anvil: Anvil
let instance: Instance
const nodes: TestNode[] = []

test.beforeAll(async () => {
  // The chain is external, so that it outlives the installation.
  anvil = await startAnvil({ blockTimeSeconds: 1, mixedMining: true })
  const log = path.resolve(import.meta.dirname, '../../test-results/operators.log')
  instance = await startInstance({ log, env: { CHAIN_RPC_URL: anvil.url } })
})

test.afterAll(async () => {
  await Promise.all(nodes.map((node) => node.close()))
  await instance?.stop()
  await anvil?.stop()
})

function createNode(name: string, options: Partial<TestNodeOptions> = {}): TestNode {
  const node = createTestNode({ name, at: instance.url, rpc: { [CHAIN]: instance.chainRpcUrl }, ...options })
  nodes.push(node)
  return node
}

/** Runs `phat node ARGS`, and fails the test with its output unless it succeeds. */
async function runCommand(node: TestNode, ...args: string[]): Promise<string> {
  const { code, output } = await node.command(args)
  expect(code, output).toBe(0)
  return output
}

/** Saves the demo feed with a manual trigger and without its deviation check, so that every run writes. Returns the workflow’s id. */
async function saveFeed({ request }: Page): Promise<string> {
  const { graph: demo }: { graph: Graph } = await callApi(request, 'templates/eth-usd-demo')
  const graph: Graph = {
    ...demo,
    nodes: demo.nodes
      .filter(({ id }) => id !== 'deviation')
      .map((node) => (node.id === 'trigger' ? { ...node, brick: 'manual', config: {} } : node)),
    wires: demo.wires
      .filter(({ from }) => from.node !== 'deviation')
      .map(({ from, to }) => ({ from, to: to.node === 'deviation' ? { ...to, node: 'feed' } : to })),
  }
  return (await callApi(request, 'workflows', { graph })).id
}

/** Starts a run on the deployment’s page, opens it, and waits until it has settled and the browser has verified it. */
async function runAndVerify(page: Page, number: number): Promise<void> {
  await page.getByRole('tab', { name: 'Runs' }).click()
  await page.getByRole('button', { name: 'Run now' }).first().click()
  await page
    .getByRole('link', { name: new RegExp(`^(Run )?${number}$`) })
    .first()
    .click()
  await page.waitForURL(/\/runs\/0x/)
  await expect(page.getByText('Settled', { exact: true }).first()).toBeVisible()
  await expect(page.getByText('What this does not prove')).toBeVisible()
  await expect(page.getByText('INVALID')).toHaveCount(0)
}

/** Checks that the run’s committee consists of exactly these operators, each with a link to its page. */
async function expectCommittee(page: Page, members: readonly TestNode[]): Promise<void> {
  const links = page.getByRole('table', { name: 'Operators' }).getByRole('link')
  await expect(links).toHaveCount(members.length)
  for (const { name, address } of members) await expect(links.filter({ hasText: name })).toHaveAttribute('href', `/operators/${address}`)
}

test('a feed changes over to four operators, replaces one from the pool and outlives its installation, at one address', async ({
  browser,
}) => {
  // It starts five nodes and four installations, one after another.
  test.slow()
  const context = await browser.newContext({ baseURL: instance.url })
  await installTestWallet(context)
  const page = await context.newPage()
  const sheet = page.getByRole('dialog')
  const operatorRow = ({ address }: TestNode) =>
    sheet.getByRole('list', { name: 'Operators', exact: true }).getByRole('listitem').filter({ hasText: address })
  const staying = ['Alpine', 'Baltic', 'Cedar'].map((name) => createNode(name, { owners: [OWNER] }))
  const leaving = createNode('Delta')
  const four = [...staying, leaving]

  await test.step('an admin adds four operators, and their nodes connect', async () => {
    await page.goto('/operators')
    await expect(page.getByText('No operators yet')).toBeVisible()
    for (const { name, address } of four) {
      await page.getByRole('button', { name: 'Add operator' }).click()
      await sheet.getByRole('textbox', { name: 'Name' }).fill(name)
      await sheet.getByRole('textbox', { name: 'Address' }).fill(address)
      await sheet.getByRole('button', { name: 'Add operator' }).click()
      await expect(page.getByRole('row').filter({ hasText: name })).toContainText('Never connected')
    }
    await Promise.all(four.map((node) => node.start()))
    await expect(page.getByText('4 of 4 online')).toBeVisible()
  })

  const workflow = await saveFeed(page)
  await test.step('an owner deploys a feed with simulated workers', async () => {
    await page.goto(`/w/${workflow}`)
    await page.getByRole('button', { name: 'Deploy', exact: true }).click()
    await sheet.getByRole('button', { name: 'Connect wallet' }).click()
    await expect(sheet.getByRole('radio', { name: 'Simulated workers' })).toBeChecked()
    await sheet.getByRole('heading', { name: 'Advanced' }).click()
    await sheet.getByRole('textbox', { name: /^Controller on/ }).fill(CONTROLLER)
    await expect(sheet.getByRole('region', { name: 'Text to sign' })).toContainText(CONTROLLER)
    await sheet.getByRole('button', { name: 'Sign and deploy' }).click()
    await sheet.getByRole('link', { name: 'Open the deployment' }).click()
    await page.waitForURL(/\/deployments\/0x/)
  })

  const deployment = new URL(page.url()).pathname
  const readAddress = async () => (await callApi(page.request, deployment.slice(1))).targets[0].address
  const feed = { address: await readAddress(), abi: feedAbi }
  const readRound = () => createPublicClient({ transport: http(anvil.url) }).readContract({ ...feed, functionName: 'latestRound' })
  async function expectRound(round: bigint) {
    expect(await readAddress()).toBe(feed.address)
    expect(await readRound()).toBe(round)
  }

  await test.step('the simulated workers write the first round', async () => {
    await runAndVerify(page, 1)
    await expectRound(1n)
  })

  await test.step('the owner changes over to the operators', async () => {
    await page.goto(`/w/${workflow}`)
    await page.getByRole('button', { name: 'Deploy', exact: true }).click()
    await expect(sheet.getByRole('button', { name: 'Sign the new version' })).toBeVisible()
    await sheet.getByRole('radio', { name: 'Named operators' }).click()
    for (const node of four) await operatorRow(node).getByRole('checkbox').check()
    await expect(sheet.getByText('Any 3 of these 4 operators together could forge any value.')).toBeVisible()
    await expect(operatorRow(leaving)).toContainText('Lacks')
    await runCommand(leaving, 'allow', OWNER)
    expect(await findSeriousViolations(page)).toEqual([])
    await expect(operatorRow(leaving)).not.toContainText('Lacks')
    for (const { address } of four) await expect(sheet.getByRole('region', { name: 'Text to sign' })).toContainText(address)
    await expect(sheet.getByRole('list', { name: 'Discards state' })).toBeHidden()
    await sheet.getByRole('button', { name: 'Sign the new version' }).click()
    await sheet.getByRole('link', { name: 'Open the deployment' }).click()
    await page.getByRole('tab', { name: 'Settings' }).click()
    await expect(page.getByText('The anchor has the signed list')).toBeVisible()
  })

  await test.step('the operators write the second round, and the run names them', async () => {
    await runAndVerify(page, 2)
    await expectCommittee(page, four)
    await expectRound(2n)
  })

  const stranger = await test.step('a fifth node joins through the pool with the manual’s commands', async () => {
    const node = createNode('', {
      provideFolder(dir) {
        execFileSync(process.execPath, [PHAT, 'node', 'init', '--dir', dir])
        return openFolder(dir)
      },
    })
    const preview = await runCommand(node, 'join-pool', '--at', instance.url, '--rpc', `${CHAIN}=${instance.chainRpcUrl}`)
    expect(preview).toContain('Nothing was sent')
    await runCommand(node, 'join-pool', '--yes', '--faucet')
    await node.start({ flags: [] })
    await page.goto('/operators')
    await expect(page.getByText('5 of 5 online')).toBeVisible()
    return { ...node, name: await page.getByRole('row').filter({ hasText: 'Open pool' }).getByRole('link').innerText() }
  })

  await test.step('the owner replaces an operator with it', async () => {
    await page.goto(`${deployment}?tab=settings`)
    await page.getByRole('button', { name: 'Replace an operator' }).click()
    await operatorRow(leaving).getByRole('checkbox').uncheck()
    await operatorRow(stranger).getByRole('checkbox').check()
    await expect(sheet.getByText(`Operator removed: Delta, ${leaving.address}`)).toBeVisible()
    await sheet.getByRole('button', { name: 'Sign the new version' }).click()
    await expect(sheet.getByText('New version deployed')).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(page.getByRole('list', { name: 'Operators', exact: true })).toContainText(stranger.address)
    await expect(page.getByText('The anchor has the signed list')).toBeVisible()
  })

  await test.step('the new list writes the third round without the replaced node', async () => {
    await leaving.stop()
    await runAndVerify(page, 3)
    await expectCommittee(page, [...staying, stranger])
    await expectRound(3n)
  })

  await test.step('an operator’s page shows uptime and agreement', async () => {
    await page.getByRole('table', { name: 'Operators' }).getByRole('link', { name: 'Alpine' }).click()
    const card = (title: string) => page.locator('section').filter({ has: page.getByRole('heading', { name: new RegExp(`^${title}`) }) })
    await expect(card('Uptime')).toContainText(/(Today|Last 2\sdays)\s*[\d.]+\s%/)
    await expect(card('Agreement')).toContainText(/Runs requested\s*2\s*Responded\s*[12]\s*Agreed\s*[12]/)
    await expect(card('Deployments').getByRole('link')).toHaveAttribute('href', deployment)
  })

  await recoverDeployments({ instance, nodes: [...staying, stranger], page, walletDeployment: deployment })
  expect(await readRound()).toBe(4n)
  await context.close()
})
