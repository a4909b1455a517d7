import { expect } from '@playwright/test'
import { numberToHex, zeroAddress, zeroHash } from 'viem'
import { graphSchema } from '../../engine/workflow/graph/graph'
import { findSeriousViolations } from '../accessibility'
import { deployThroughApi } from '../api.fixture'
import { brick, templateText } from './editor.fixture'
import { field } from './guide.fixture'
import { copyContract, deployAsNewOwner, openTemplate, requestsCard, rowsOf, test } from './requests.fixture'

test('Chainlink’s Functions consumer is created for a template’s router, listed by an upgrade, and answered', async ({ page, owner }) => {
  const source = 'return Functions.encodeUint256(await priceOf(args[0]))'
  await openTemplate(page, 'functions-request')
  const editor = await deployAsNewOwner(page)
  const consumer = await owner.deploy('FunctionsClientExample', await copyContract(page, 'Router'))

  await test.step('an upgrade lists the consumer and its source code', async () => {
    await page.goto(editor)
    await expect(page.getByText('Compiles')).toBeVisible()
    await brick(page, 'Request').click()
    await field(page, 'consumers').getByRole('combobox').fill(consumer.address)
    await field(page, 'source').getByRole('textbox').fill(source)
    await page.getByRole('button', { name: 'Deploy', exact: true }).click()
    const sheet = page.getByRole('dialog')
    await expect(sheet.getByText(consumer.address).first()).toBeVisible()
    // The upgrade replaces the template’s sample consumer and its source code.
    for (const loss of ['will no longer be answered', 'may no longer be answered'])
      await sheet.getByRole('checkbox', { name: loss }).check()
    await sheet.getByRole('button', { name: 'Sign the new version' }).click()
    await sheet.getByRole('link', { name: 'Open the deployment' }).click()
    await page.getByRole('link', { name: 'Connect your contract' }).click()
    await expect(page.getByRole('tabpanel').getByTitle(consumer.address)).toBeVisible()
    await page.getByRole('tab', { name: 'Runs' }).click()
  })

  await consumer.write('sendRequest', source, '0x', ['ETH'], 7n, zeroHash)
  const row = rowsOf(page, consumer.address)
  await expect(row.getByText('Answered', { exact: true })).toBeVisible()
  expect(await findSeriousViolations(page)).toEqual([])
  expect(await consumer.read('s_lastErrorLength')).toBe(0)
  const response = Number(await consumer.read('s_lastResponse'))
  // The demo market keeps ETH in this range.
  expect(response / 1e8).toBeGreaterThan(1_000)
  expect(response / 1e8).toBeLessThan(10_000)

  await row.getByRole('link', { name: 'Run 1' }).click()
  await expect(page.getByText(`Response (uint256)${response}`)).toBeVisible()
  await expect(page.getByText('The recomputed reports match')).toBeVisible()
})

test('Chainlink’s VRF consumer is listed in a template, moved to its coordinator, and gets random words', async ({ page, owner }) => {
  const consumer = await owner.deploy('VRFV2PlusConsumerExample', owner.address, zeroAddress)
  await openTemplate(page, 'vrf-request')
  await brick(page, 'Random request').click()
  await field(page, 'consumers').getByRole('combobox').fill(consumer.address)
  await deployAsNewOwner(page)
  await consumer.write('setCoordinator', await copyContract(page, 'Coordinator'))

  await consumer.write('requestRandomWords', 200_000, 3, 2, zeroHash, true)
  const row = rowsOf(page, consumer.address)
  await expect(row.getByText('Answered', { exact: true })).toBeVisible()
  const id = BigInt(String(await consumer.read('s_recentRequestId')))
  const words = [await consumer.read('getRandomness', id, 0n), await consumer.read('getRandomness', id, 1n)]
  expect(new Set([0n, ...words]).size).toBe(3)

  await row.getByRole('link', { name: 'Run 1' }).click()
  const trigger = page.locator('section', { has: page.getByRole('heading', { name: 'Triggered by' }) })
  await expect(trigger.getByTitle(numberToHex(id, { size: 32 }))).toBeVisible()
  await expect(trigger).toContainText('Demo beacon, simulated')
  await expect(page.getByText('The recomputed reports match')).toBeVisible()
})

test('a button has the sample consumer send a request to a template’s own router', async ({ page }) => {
  await openTemplate(page, 'functions-request')
  await deployAsNewOwner(page)
  await page.getByRole('button', { name: 'Send sample request' }).click()
  await expect(requestsCard(page).getByRole('row').filter({ hasText: 'Run 1' })).toContainText('Answered')
})

test('a deployment that draws from drand offers no manual run', async ({ page }) => {
  const graph = graphSchema.parse(JSON.parse(await templateText('random-draw')))
  // The schedule is 29 February, so no relay is contacted.
  const nodes = graph.nodes.map((node) => (node.brick === 'cron' ? { ...node, config: { expression: '0 0 29 2 *' } } : node))
  const { id, act } = await deployThroughApi(page.request, { ...graph, nodes })
  await page.goto(`/deployments/${id}`)
  await expect(page.getByRole('group', { name: 'Owner actions' }).getByRole('button')).toHaveText(['Pause', 'Close'])
  await act('close')
})
