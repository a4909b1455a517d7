import { randomUUID } from 'node:crypto'
import { expect } from '@playwright/test'
import { findSeriousViolations } from '../accessibility'
import { callApi } from '../api.fixture'
import { installTestWallet } from '../wallet/install-test-wallet'
import { brick, savedGraph } from './editor.fixture'
import { test } from './test.fixture'

const wire = (from: string, output: string, to: string, input: string) => ({
  from: { node: from, port: output },
  to: { node: to, port: input },
})

/** A sum with a JSON select that is not confirmed. The receiver lists what was posted to it, so each message is a row. */
const graphSumming = (url: string) => ({
  format: 'phat.graph/1',
  name: 'Reserves',
  nodes: [
    { id: 'trigger', brick: 'manual', version: 1, config: {} },
    { id: 'fetch', brick: 'http-fetch', version: 7, config: { url } },
    { id: 'read', brick: 'json-select', version: 7, config: { path: '$[*].body', take: 'all' } },
    { id: 'sum', brick: 'list', version: 1, config: { operation: 'sum' } },
    { id: 'agree', brick: 'identical', version: 1, config: {} },
    { id: 'feed', brick: 'feed-write', version: 1, config: {} },
  ].map((node, at) => ({ ...node, position: { x: 280 * at, y: 0 } })),
  wires: [
    wire('trigger', 'run', 'fetch', 'run'),
    wire('fetch', 'body', 'read', 'json'),
    wire('read', 'value', 'sum', 'value'),
    wire('sum', 'value', 'agree', 'value'),
    wire('agree', 'value', 'feed', 'value'),
  ],
  meta: {},
})

test('a source is confirmed, changes, is refused, and is compared and confirmed again', async ({ page, context }) => {
  const source = `http://${process.env.PHAT_E2E_RECEIVER}/${randomUUID()}`
  const addRow = (label: string, amount: string) => fetch(source, { method: 'POST', headers: { 'idempotency-key': label }, body: amount })
  const dialog = page.getByRole('dialog')
  const result = dialog.getByRole('status', { name: 'Result' })
  const newResponse = dialog.getByRole('region', { name: 'New response' })
  const confirmedRows = async () => (await savedGraph(page))?.nodes.find(({ id }) => id === 'read')?.config.confirmed
  await installTestWallet(context, { uris: [`//Reserves${randomUUID()}`] })
  await addRow('Hot', '120')
  await addRow('Cold', '800')
  const workflow = await callApi(page.request, 'workflows', { graph: graphSumming(source) })

  await page.goto(`/w/${workflow.id}`)
  await brick(page, 'JSON select').click()
  await page.getByRole('button', { name: 'Confirm the source' }).first().click()
  await expect(result).toContainText('920')
  const range = dialog.getByRole('checkbox', { name: 'Stop a value outside a plausible range' })
  await expect(range).not.toBeChecked()
  await range.click()
  await dialog.getByRole('button', { name: 'Confirm', exact: true }).click()
  await expect(page.getByText('A run fails if a row is new or missing.')).toBeVisible()
  await expect.poll(async () => (await savedGraph(page))?.nodes.map(({ id }) => id)).toContain('bound')

  await addRow('Custody', '55')
  await page.getByRole('button', { name: 'Dry run', exact: true }).click()
  await page.getByRole('region', { name: 'Failed in this run' }).getByRole('button', { name: 'Compare responses' }).click()
  await expect(dialog).toContainText('The response has rows that were not confirmed: “Custody”.')
  await expect(dialog.getByRole('region', { name: 'Confirmed response' }).getByRole('row')).toHaveCount(3)
  await expect(newResponse.getByRole('row').filter({ has: page.getByText('new', { exact: true }) })).toContainText('Custody')
  await expect(result).toContainText('975')
  expect(await findSeriousViolations(page)).toEqual([])
  await dialog.getByRole('button', { name: 'Confirm', exact: true }).click()
  await expect.poll(confirmedRows).toMatchObject({ rows: { include: ['Hot', 'Cold', 'Custody'] } })

  // A deployed run shows the response that it recorded, and not the source’s later one.
  await addRow('Total', '975')
  await page.goto(`/w/${workflow.id}?deploy=1`)
  await dialog.getByRole('button', { name: 'Connect wallet' }).click()
  await dialog.getByRole('button', { name: 'Sign and deploy' }).click()
  await dialog.getByRole('link', { name: 'Open the deployment' }).click()
  await page.waitForURL(/\/deployments\/0x/)
  const deploymentUrl = page.url()
  const lastRun = async () => (await callApi(page.request, `deployments/${page.url().split('/').at(-1)}`)).lastRun
  await page.locator('main').getByRole('button', { name: 'Run now' }).first().click()
  await expect.poll(lastRun).toMatchObject({ status: expect.stringMatching(/failed|refused/) })
  await addRow('Later', '1')
  await page.goto(`/runs/${(await lastRun()).id}`)
  await page.getByRole('link', { name: 'Compare responses' }).click()
  await expect(result).toContainText('The rows must add up to “Total”.')
  await expect(newResponse).not.toContainText('Later')

  // The deployment’s card leads to the failing brick, on a phone too.
  const failure = page.getByRole('region', { name: 'Failed in this run' })
  await page.goto(deploymentUrl)
  await page.locator('#finding-runs').getByText('Details').click()
  await page.getByRole('link', { name: 'Open in the editor' }).click()
  await expect(failure).toContainText('Total')
  await expect(failure.getByRole('button', { name: 'Compare responses' })).toBeVisible()
  expect(page.url()).toContain(`/w/${workflow.id}`)
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(deploymentUrl)
  await page.locator('#finding-runs').getByText('Details').click()
  await page.getByRole('link', { name: 'Open in the editor' }).click()
  await expect(dialog.getByRole('button', { name: 'Compare responses' })).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('button', { name: /^JSON select.*Failed in this run/ })).toBeVisible()
  expect(await findSeriousViolations(page)).toEqual([])
})
