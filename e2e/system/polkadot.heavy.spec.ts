import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { promisify, stripVTControlCharacters } from 'node:util'
import { expect as baseExpect, type Page } from '@playwright/test'
import { createPublicClient, http, parseAbi, parseUnits } from 'viem'
import { findSeriousViolations } from '../accessibility'
import { test } from '../csp-test.fixture'
import { type Instance, PHAT, startInstance } from '../instance'
import { startGuide } from '../journeys/editor.fixture'
import { answer, field } from '../journeys/guide.fixture'
import { startReceiver } from '../receiver'
import { installTestWallet } from '../wallet/install-test-wallet'
import { signIn } from '../wallet/sign-in'

/** Opening an account takes several blocks, and each block executes a real runtime. */
const expect = baseExpect.configure({ timeout: 240_000 })
const run = promisify(execFile)
const root = path.resolve(import.meta.dirname, '../..')
const aggregator = parseAbi(['function latestRoundData() view returns (uint80, int256, uint256, uint256, uint80)'])
/** An account that the local chain does not fund by itself. */
const RECIPIENT = '5CiPPseXPECbkjWCa6MnjNokrgYjMqmKndv2rSnekmSK2DjL'

let instance: Instance
/** A web server that is not a node. */
let webServer: Awaited<ReturnType<typeof startReceiver>>

test.beforeAll(async () => {
  webServer = await startReceiver()
  instance = await startInstance({ log: path.join(root, 'test-results/polkadot.log'), env: { PHAT_ALLOW_HOSTS: webServer.host } })
})

test.afterAll(async () => {
  await instance?.stop()
  webServer?.close()
})

/** Signs in the open deploy sheet, starts a run, and returns the id of a run that has settled. The schedule may have started it. */
async function deployAndSettle(page: Page): Promise<string> {
  const sheet = page.getByRole('dialog')
  await sheet.getByRole('button', { name: 'Sign and deploy' }).click()
  await sheet.getByRole('link', { name: 'Open the deployment' }).click()
  await page.waitForURL(/\/deployments\/0x/)
  await page.getByRole('button', { name: 'Run now' }).first().click()
  const query = `deployment=${page.url().split('/').at(-1)}&status=settled`
  const settled = async () => (await (await page.request.get(`${instance.url}/api/v1/runs?${query}`)).json()).runs.at(-1)?.id
  await expect.poll(settled).toBeDefined()
  await page.getByRole('button', { name: 'Pause' }).click()
  await expect(page.getByRole('button', { name: 'Resume' })).toBeVisible()
  return settled()
}

/** Opens a run, and has both the browser and `phat verify` check it. Returns the agreed amount and the answer of its EVM feed. */
async function verifyRun(page: Page, id: string): Promise<{ agreed: string; evmAnswer: bigint }> {
  await page.goto(`${instance.url}/runs/${id}`)
  await expect(page.getByText(/\d+ valid signatures/)).toBeVisible()
  await expect(page.getByText(/more checks? passed/)).toBeVisible()
  await expect(page.getByText('INVALID')).toHaveCount(0)
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: /^Evidence/ }).click()])
  const file = test.info().outputPath(`${id}.json`)
  await download.saveAs(file)
  expect((await run(process.execPath, [PHAT, 'verify', file])).stdout).toContain('A quorum signed every report')

  const { settlements } = await (await page.request.get(`${instance.url}/api/v1/runs/${id}`)).json()
  const { receiver } = settlements.find(({ chain }: { chain: string }) => chain.startsWith('eip155:'))
  const client = createPublicClient({ transport: http(instance.chainRpcUrl) })
  const [, evmAnswer] = await client.readContract({ address: receiver, abi: aggregator, functionName: 'latestRoundData' })
  return { agreed: String(await page.locator('[data-agreed] button').first().getAttribute('data-exact')), evmAnswer }
}

test('the local Asset Hub starts with one click, is read into an EVM feed, and gets a feed of its own', async ({ page, context }) => {
  test.slow()
  await installTestWallet(context, { uris: ['//Alice'], policy: 'approve' })
  await signIn(page, instance.url)
  const dialog = page.getByRole('dialog')

  await test.step('an address without a node is explained', async () => {
    await page.goto(`${instance.url}/chain`)
    await page.getByRole('button', { name: 'Add a chain' }).click()
    await dialog.getByText('Polkadot', { exact: true }).first().click()
    await dialog.getByLabel('RPC URLs').fill(`http://${webServer.host}/`)
    await dialog.getByRole('button', { name: 'Check connection' }).click()
    await expect(dialog.getByRole('alert').filter({ hasText: 'chain_unreachable' })).toContainText(webServer.host)
    await dialog.getByRole('button', { name: 'Close' }).click()
    await expect(dialog).toBeHidden()
  })

  await test.step('start the chain, and fund an account', async () => {
    await page.getByRole('button', { name: 'Start local Asset Hub' }).click()
    const form = page.getByRole('form', { name: 'Send test tokens' })
    await form.getByLabel('Amount').fill('1234.5')
    await form.getByLabel('Recipient').fill(RECIPIENT)
    await form.getByRole('button', { name: 'Send transfer' }).click()
    await expect(form.getByText('Submitted as')).toBeVisible()
    expect(await findSeriousViolations(page)).toEqual([])
  })

  await test.step('build a workflow that reads its balance, and dry-run it', async () => {
    await page.goto(`${instance.url}/w/new`)
    await startGuide(page)
    await page.getByRole('button', { name: /^At an interval/ }).click()
    await answer(page, /^A Polkadot balance/)
    await field(page, 'chain').getByRole('combobox').click()
    await page.getByRole('option', { name: /^Local Asset Hub/ }).click()
    await field(page, 'arguments').getByRole('textbox').fill(RECIPIENT)
    await page.getByRole('button', { name: 'Use UNIT (12 decimals)' }).click()
    for (const name of [/^Their median/, /^Always/]) await answer(page, name)
    await page.getByRole('textbox', { name: /^Feed name/ }).fill('Balance')
    await answer(page, /^A price feed/)
    await expect(page.getByText('Compiles').first()).toBeVisible()
    // The transfer may not be finalized yet.
    await expect(async () => {
      await page
        .getByRole('button', { name: /^Dry run/ })
        .first()
        .click()
      await expect(page.getByTestId('agreed-value')).toContainText('1,234.5', { timeout: 30_000 })
    }).toPass()
  })

  await test.step('the balance settles on the EVM chain', async () => {
    await page.getByRole('button', { name: 'Deploy', exact: true }).click()
    const { evmAnswer } = await verifyRun(page, await deployAndSettle(page))
    expect(evmAnswer).toBe(parseUnits('1234.5', 8))
  })

  await test.step('the template settles on the local Asset Hub and the EVM chain in one run', async () => {
    await page.goto(`${instance.url}/templates?q=issuance`)
    await page.getByRole('link', { name: 'Asset Hub’s total issuance' }).click()
    await page.getByRole('button', { name: 'Open in editor' }).click()
    await expect(page.getByText('Compiles').first()).toBeVisible()
    await page.getByRole('button', { name: 'Deploy', exact: true }).click()
    await dialog.getByRole('button', { name: 'Add a chain' }).click()
    await page.getByRole('menuitem', { name: 'Local chain' }).click()
    await expect(dialog.getByText('Fee per run')).toBeVisible()
    const id = await deployAndSettle(page)

    await page.getByRole('tab', { name: 'Integration' }).click()
    await page.getByRole('tab', { name: 'polkadot-js' }).click()
    const script = await page.getByRole('tabpanel', { name: 'polkadot-js' }).locator('pre').innerText()
    const ports = JSON.parse(readFileSync(path.join(instance.home, 'ports.json'), 'utf8'))
    const args = ['--input-type=module', '--eval', script, 'feed.mjs', `http://127.0.0.1:${ports.substrate}`]
    const { stdout } = await run(process.execPath, args, { cwd: root })

    const { agreed, evmAnswer } = await verifyRun(page, id)
    expect(evmAnswer).toBe(parseUnits(agreed, 12))
    expect(stripVTControlCharacters(stdout)).toContain(`answer: ${evmAnswer}n`)
    expect(stdout).toContain(id)
    await expect(page.getByText('2 of 2 final')).toBeVisible()
    for (const name of ['Local Asset Hub', 'Local chain'])
      await expect(page.getByRole('paragraph').filter({ has: page.getByText(name, { exact: true }) })).toContainText('Final')
    await expect(page.getByText('feed written')).toBeVisible()
  })
})
