import { execFile } from 'node:child_process'
import { readFile, writeFile } from 'node:fs/promises'
import { promisify } from 'node:util'
import { expect, type Page } from '@playwright/test'
import { createPublicClient, http, parseAbi } from 'viem'
import { ANCHOR_ADDRESS } from '../../engine/contracts/addresses.gen'
import { readLabels } from '../doc-labels'
import { PHAT } from '../instance'
import { installTestWallet, shownByWallet } from '../wallet/install-test-wallet'
import { brick, SAVED, searchWorkflows } from './editor.fixture'
import { buildRainPayout } from './first-workflow.fixture'
import { test } from './test.fixture'

const run = promisify(execFile)
const aggregator = parseAbi([
  'function latestRoundData() view returns (uint80, int256, uint256, uint256, uint80)',
  'function latestAnswer() view returns (int256)',
  'function decimals() view returns (uint8)',
])

const BUNDLE_ID = /bafkrei[a-z2-7]{52}/

/** The bundle id that the editor’s status line names. */
const bundleIdOf = async (page: Page): Promise<string> => (await page.getByTestId('bundle-id').getAttribute('title')) ?? ''

test.use({ reducedMotion: 'no-preference' })

test('the README’s tour works word for word, from lying workers to verified evidence and a workflow wired by hand', async ({
  page,
  context,
  browser,
}, info) => {
  const { label, unusedLabels } = readLabels('README.md', 'Five-minute tour')
  const button = (name: string) => page.getByRole('button', { name: label(name), exact: true })
  const text = (name: string) => page.getByText(label(name), { exact: true }).filter({ visible: true }).first()
  await installTestWallet(context, { uris: ['//Alice'], policy: 'approve' })

  await test.step('two lying workers are tolerated, and three are not', async () => {
    await page.goto('/')
    // The home page has the second link instead if another test has already saved a workflow.
    await page.getByRole('link', { name: new RegExp(`^(${label('Run the demo')}|Demo: two workers lie)$`) }).click()
    await expect(page.getByRole('row').filter({ hasText: 'Outlier' })).toHaveCount(2)
    await expect(page.getByText('Agreed on').first()).toBeVisible()
    await page.getByRole('slider', { name: label('Wrong value'), exact: true }).press('ArrowRight')
    await expect(text('Refused')).toBeVisible()
  })

  await test.step('1. open a template', async () => {
    await page.goto('/')
    await page
      .getByRole('navigation')
      .getByRole('link', { name: label('Templates'), exact: true })
      .first()
      .click()
    await page.waitForURL(/\/templates/)
    await page.getByRole('link', { name: label('ETH/USD demo feed'), exact: true }).click()
    await page.waitForURL(/\/templates\/eth-usd-demo/)
  })

  const sheet = page.getByRole('dialog')
  const deploymentLink = sheet.getByRole('link', { name: label('Open the deployment'), exact: true })
  const signedText = await test.step('2. deploy with one signature', async () => {
    // The button is disabled until the form has checked its values.
    await expect(button('Deploy')).toBeEnabled()
    await button('Deploy').click()
    await expect(sheet.getByText('market.demo.invalid').first()).toBeVisible()
    // wallet.spec.ts deploys with a throwaway key.
    await expect(sheet.locator(button('Use a throwaway key'))).toBeVisible()
    await sheet.locator(button('Connect wallet')).click()
    const textToSign = sheet.getByRole('region', { name: 'Text to sign' })
    await expect(textToSign).toContainText(BUNDLE_ID)
    const inSheet = await textToSign.textContent()
    await sheet.locator(button('Sign and deploy')).click()
    await expect(deploymentLink).toBeVisible()
    // What the wallet’s window showed, up to where a user would have to scroll.
    const [shown = ''] = await shownByWallet(page)
    expect(shown.split('\n').slice(0, 7)).toEqual([
      'Phat Bricks: deploy a workflow',
      expect.stringMatching(/^Workflow: "ETH\/USD demo feed( \d+)?"$/),
      'To: eip155:31337, a feed of its own',
      'Run by: simulated workers',
      expect.stringMatching(/^Good until: \d{4}-\d\d-\d\d \d\d:\d\d UTC$/),
      'Account: 5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY',
      '',
    ])
    expect(shown).toContain(`\nContracts: second generation\nBundle:\n${BUNDLE_ID.exec(inSheet ?? '')?.[0]}\n`)
    return shown
  })

  await test.step('3. a run writes the feed', async () => {
    await deploymentLink.click()
    await page.waitForURL(/\/deployments\/0x/)
    await button('Run now').first().click()
    await expect(page.locator('[data-feed-value]')).toBeVisible()
    await page.getByRole('link', { name: label('Use this feed') }).click()
    await expect(page.getByRole('heading', { name: /^Use this feed/ })).toBeVisible()
    await page.getByRole('tab', { name: 'Runs' }).click()
  })

  await test.step('4. the browser verifies the run', async () => {
    await page
      .getByRole('link', { name: /^Run 1\b|^1$/ })
      .first()
      .click()
    await page.waitForURL(/\/runs\/0x/)
    await expect(text('Settled')).toBeVisible()
    await expect(page.getByRole('heading', { name: /^[\d,.]+ written$/ })).toBeVisible()
    await expect(page.getByRole('region', { name: 'Result', exact: true })).toContainText(label('Verified in this browser'))
    await expect(page.getByRole('heading', { name: label('Verified in this browser') })).toBeVisible()
    await expect(page.getByText('INVALID')).toHaveCount(0)
    await expect(page.getByText(/\d+ valid signatures/)).toBeVisible()
  })

  await test.step('the chain says what the page says', async () => {
    const runId = new URL(page.url()).pathname.split('/').at(-1)
    const evidence = await (await page.request.get(`/api/v1/runs/${runId}/evidence`)).json()
    expect(evidence).toMatchObject({ format: 'phat.evidence/8', reports: [{ anchor: ANCHOR_ADDRESS }] })
    const { receiver } = evidence.reports[0].report
    const chain = createPublicClient({ transport: http(process.env.PHAT_E2E_CHAIN) })
    const feed = { address: receiver, abi: aggregator } as const
    const [, answer] = await chain.readContract({ ...feed, functionName: 'latestRoundData' })
    const decimals = await chain.readContract({ ...feed, functionName: 'decimals' })
    const shown = (await page.locator('[data-agreed]').first().innerText()).replace(/[,\s]/g, '')
    expect(BigInt(Math.round(Number(shown) * 10 ** decimals))).toBe(answer)
    expect(await chain.readContract({ ...feed, functionName: 'latestAnswer' })).toBe(answer)
  })

  await test.step('5. the evidence verifies on the command line, and a changed byte is named', async () => {
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('link', { name: new RegExp(`^${label('Evidence')}`) }).click(),
    ])
    const file = info.outputPath('evidence.json')
    await download.saveAs(file)
    const { stdout } = await run(process.execPath, [PHAT, 'verify', file])
    expect(stdout).toContain('A quorum signed every report')
    const text = await readFile(file, 'utf8')
    const altered = info.outputPath('altered.json')
    await writeFile(
      altered,
      text.replace(/("signature":\s*"0x)(.)/, (_, head: string, digit: string) => `${head}${digit === '1' ? '2' : '1'}`),
    )
    const failed = await run(process.execPath, [PHAT, 'verify', altered]).catch((error: { code: number; stdout: string }) => error)
    expect(failed).toMatchObject({ code: 1, stdout: expect.stringContaining('DIFF') })
  })

  await test.step('the editor compiles the bundle that was signed', async () => {
    await page.goBack()
    await page.getByRole('link', { name: 'Edit workflow', exact: true }).click()
    await page.waitForURL(/\/w\//)
    await expect(page.getByText('Compiles')).toBeVisible()
    expect(signedText).toContain(`\nBundle:\n${await bundleIdOf(page)}\n`)
  })

  await test.step('another pair gives another bundle', async () => {
    const before = await bundleIdOf(page)
    await brick(page, 'Price oracle').click()
    await page.getByRole('combobox', { name: 'Pair, base asset' }).first().fill('BTC')
    await expect.poll(() => bundleIdOf(page)).not.toBe(before)
    await expect(page.getByText(SAVED)).toBeVisible()
  })
  const bundleId = await bundleIdOf(page)
  const workflowPath = new URL(page.url()).pathname

  await test.step('a share link opened elsewhere gives the same bundle', async () => {
    // The list is shared with other tests: the search keeps this workflow on its first page, and the address identifies it.
    await searchWorkflows(page, 'demo feed')
    await page.locator(`a[href="${workflowPath}"]`).first().click()
    await page.getByRole('button', { name: 'Share' }).click()
    const link = await page.getByRole('textbox', { name: 'Link' }).inputValue()
    const stranger = await browser.newContext()
    const theirs = await stranger.newPage()
    await theirs.goto(link)
    await expect.poll(() => bundleIdOf(theirs)).toBe(bundleId)
    await stranger.close()
  })

  await test.step('wire a workflow by hand', async () => {
    await page.goto('/templates')
    const workflows = page.getByRole('navigation').getByRole('link', { name: label('Workflows'), exact: true })
    await Promise.all([page.waitForResponse(/\/api\/v1\/workflows\?/), workflows.first().click()])
    await buildRainPayout(page, label)
  })

  expect(unusedLabels(), 'bold labels of the tour that no step looked for').toEqual([])
})
