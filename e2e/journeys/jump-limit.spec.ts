import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { callApi } from '../api.fixture'
import { installTestWallet } from '../wallet/install-test-wallet'
import { test } from './test.fixture'

/** The brick’s example, with a source in place of the demo market. The receiver lists what was posted to it, so the last body is the price. */
function graphReading(url: string) {
  const graph = JSON.parse(readFileSync('bricks/jump-limit/example.json', 'utf8'))
  const [trigger, { position }, ...after] = graph.nodes
  const fetching = { id: 'fetch', brick: 'http-fetch', version: 7, config: { url }, position: { x: 0, y: 300 } }
  const reading = { id: 'read', brick: 'json-select', version: 7, config: { path: '$[-1].body', as: 'decimal' }, position }
  const wires = [
    { from: { node: 'trigger', port: 'run' }, to: { node: 'fetch', port: 'run' } },
    { from: { node: 'fetch', port: 'body' }, to: { node: 'read', port: 'json' } },
    { from: { node: 'read', port: 'value' }, to: { node: 'agree', port: 'value' } },
  ]
  return { ...graph, name: 'Share price', nodes: [trigger, fetching, reading, ...after], wires: [...wires, ...graph.wires.slice(2)] }
}

test('a stock split is held until the owner releases it', async ({ page, context }) => {
  const source = `http://${process.env.PHAT_E2E_RECEIVER}/${randomUUID()}`
  const setPrice = (price: string) => fetch(source, { method: 'POST', body: price })
  const [main, sheet] = [page.locator('main'), page.getByRole('dialog')]
  await installTestWallet(context, { uris: [`//Split${randomUUID()}`] })
  await setPrice('400')
  const workflow = await callApi(page.request, 'workflows', { graph: graphReading(source) })
  await page.goto(`/w/${workflow.id}?deploy=1`)
  await sheet.getByRole('button', { name: 'Connect wallet' }).click()
  await sheet.getByRole('button', { name: 'Sign and deploy' }).click()
  await sheet.getByRole('link', { name: 'Open the deployment' }).click()
  await page.waitForURL(/\/deployments\/0x/)
  const deployment = () => callApi(page.request, `deployments/${page.url().split('/').at(-1)}`)
  async function runNow(number: number, status: string) {
    await main.getByRole('button', { name: 'Run now' }).first().click()
    await expect.poll(async () => (await deployment()).lastRun).toMatchObject({ number, status })
  }

  await runNow(1, 'settled')
  await setPrice('40')
  await runNow(2, 'skipped')
  const notice = main.getByRole('status').filter({ hasText: 'is held' })
  await expect(notice).toContainText('40 is too far from the last written value, 400.')

  await notice.getByRole('button', { name: 'Release' }).click()
  await expect(sheet.getByRole('cell', { name: '20 to 400' })).toBeVisible()
  await sheet.getByRole('button', { name: 'Sign and release' }).click()
  await expect.poll(deployment).toMatchObject({ version: 1, lastRun: { number: 3, status: 'settled' } })
  await expect(main.locator('[data-feed-value]')).toHaveText('40')
  await expect(notice).toBeHidden()
})
