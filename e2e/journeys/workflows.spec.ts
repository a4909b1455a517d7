import { randomUUID } from 'node:crypto'
import { expect, type Page } from '@playwright/test'
import { brick, searchWorkflows, waitSaved } from './editor.fixture'
import { test } from './test.fixture'

/** Returns the names of the workflows that start with `prefix`. */
async function namesLike(page: Page, prefix: string): Promise<string[]> {
  const reply = await page.request.get(`/api/v1/workflows?search=${encodeURIComponent(prefix)}`)
  const { workflows }: { workflows: { name: string }[] } = await reply.json()
  return workflows.map(({ name }) => name).filter((name) => name.startsWith(prefix))
}

test('a workflow is found, renamed and tagged in the list', async ({ page }) => {
  const name = `Tide ${randomUUID()}`
  const graph = { format: 'phat.graph/4', name, nodes: [], wires: [], meta: { summary: 'Height of the sea', tags: [], targets: {} } }
  await page.request.post('/api/v1/workflows', { data: { graph } })
  await searchWorkflows(page, `sea ${name.slice(5)}`)
  const cards = page.getByRole('list', { name: 'Workflows' }).getByRole('listitem')
  await expect(cards).toHaveCount(1)
  await page.getByRole('button', { name: `More about ${name}` }).click()
  await page.getByRole('menuitem', { name: 'Name and tags…' }).click()
  const window = page.getByRole('dialog', { name: 'Name and tags' })
  await window.getByRole('textbox', { name: 'Name' }).fill(`${name}, harbour`)
  await window.getByRole('textbox', { name: 'Tags' }).fill('sea, harbour')
  await window.getByRole('button', { name: 'Save' }).click()
  await expect(page.getByRole('link', { name: `${name}, harbour` })).toBeVisible()
  await expect(page.getByRole('button', { name: /^harbour/i })).toBeVisible()
})

test('a template that is looked at leaves no workflow; the first change saves it, under a name of its own', async ({ page }) => {
  // Other tests create workflows from this template too, so this page receives it under a unique name.
  const name = `Feed ${randomUUID()}`
  const template = await (await page.request.get('/api/v1/templates/eth-usd-demo')).json()
  const graph = { ...template.graph, name }
  await page.route('**/api/v1/templates/eth-usd-demo', (route) => route.fulfill({ json: { ...template, graph } }))
  await page.request.post('/api/v1/workflows', { data: { graph } })
  await page.goto('/w/new?template=eth-usd-demo')
  await expect(brick(page, 'Median')).toBeVisible()
  await expect(page.getByText('Nothing to save yet')).toBeVisible()
  expect(await namesLike(page, name)).toEqual([name])
  await brick(page, 'Median').click()
  await page.keyboard.press('ControlOrMeta+D')
  await waitSaved(page)
  expect((await namesLike(page, name)).sort()).toEqual([name, `${name} 2`])
})
