import { expect } from '@playwright/test'
import type { Graph } from '../../engine/workflow/graph/graph'
import { callApi } from '../api.fixture'
import { messagesAt } from '../receiver'
import { installTestWallet } from '../wallet/install-test-wallet'
import { signIn } from '../wallet/sign-in'
import { test } from './test.fixture'

const JWT = 'eyJ-journey-key-5b1f0c77'

test('an owner adds a store, archives a run’s evidence, and turns archiving on for every run', async ({ page, context }) => {
  const service = `http://${process.env.PHAT_E2E_RECEIVER}/publishing-${Date.now()}`
  await installTestWallet(context, { uris: ['//Publisher'] })
  const main = await signIn(page)
  const dialog = page.getByRole('dialog')
  await main.getByRole('button', { name: 'Add store' }).click()
  await dialog.getByLabel('JWT').fill(JWT)
  await dialog.getByLabel('Gateway').fill('https://ipfs.example.com')
  await dialog.getByLabel('Pinata URL').fill(service)
  await dialog.getByRole('button', { name: 'Save' }).click()
  await expect(dialog).toBeHidden()
  await expect(main.getByText('IPFS, through Pinata')).toBeVisible()
  expect(await page.content()).not.toContain(JWT)

  const { graph }: { graph: Graph } = await callApi(page.request, 'templates/eth-usd-demo')
  const nodes = graph.nodes.map((node) => (node.id === 'trigger' ? { ...node, brick: 'manual', config: {} } : node))
  const { id } = await callApi(page.request, 'workflows', { graph: { ...graph, nodes, name: 'Published feed' } })
  await page.goto(`/w/${id}`)
  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  await dialog.getByRole('button', { name: 'Sign and deploy' }).click()
  await dialog.getByRole('link', { name: 'Open the deployment' }).click()
  await page.waitForURL(/\/deployments\/0x/)
  const deployment = page.url()
  await main.getByRole('button', { name: 'Run now' }).first().click()
  const runs = async () => (await callApi(page.request, `runs?deployment=${deployment.slice(-66)}`)).runs
  await expect.poll(runs).toHaveLength(1)
  await page.goto(`/runs/${(await runs())[0].id}`)

  await main.getByRole('button', { name: 'Archive evidence', exact: true }).click({ timeout: 30_000 })
  await expect(dialog).toContainText('public and permanent')
  await expect(dialog).toContainText('fetched with secrets')
  await dialog.getByRole('button', { name: 'Archive evidence' }).click()
  await expect(main.getByText(/^phat verify ipfs:\/\/bafkrei\w+ --gateway https:\/\/ipfs\.example\.com$/)).toBeVisible()
  const uploads = await messagesAt(`${service}/v3/files`)
  expect(uploads.map(({ body }) => body)).toEqual([expect.stringContaining(page.url().slice(-66))])

  await page.goto(`${deployment}?tab=settings`)
  const everyRun = main.getByRole('switch', { name: 'Archive the evidence of every run' })
  await everyRun.click()
  await dialog.getByRole('button', { name: 'Archive every run' }).click()
  await expect(everyRun).toBeChecked()
  await everyRun.click()
  await expect(everyRun).not.toBeChecked()
})
