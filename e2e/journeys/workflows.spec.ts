import { expect, type Page } from '@playwright/test'
import { brick, waitSaved } from './editor.fixture'
import { test } from './test.fixture'

/** The workflows whose names begin so, as the server lists them. */
async function namesLike(page: Page, begin: string): Promise<string[]> {
  const reply = await page.request.get(`/api/v1/workflows?search=${encodeURIComponent(begin)}`)
  const { workflows }: { workflows: { name: string }[] } = await reply.json()
  return workflows.map(({ name }) => name).filter((name) => name.startsWith(begin))
}

test('a workflow is found, renamed and tagged in the list', async ({ page }) => {
  const name = `Tide ${Date.now()}`
  const graph = { format: 'phat.graph/1', name, nodes: [], wires: [], meta: { summary: 'Height of the sea', tags: [], targets: {} } }
  await page.request.post('/api/v1/workflows', { data: { graph } })
  await page.goto('/')
  await page.getByRole('searchbox', { name: 'Search workflows' }).fill(`sea ${name.slice(5)}`)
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
  await page.request.post('/api/v1/workflows', { data: { template: 'eth-usd-demo' } })
  const before = await namesLike(page, 'ETH/USD demo feed')
  await page.goto('/w/new?template=eth-usd-demo')
  await expect(brick(page, 'Median')).toBeVisible()
  await expect(page.getByText('Nothing to save yet')).toBeVisible()
  expect(await namesLike(page, 'ETH/USD demo feed')).toHaveLength(before.length)
  await brick(page, 'Median').click()
  await page.keyboard.press('ControlOrMeta+D')
  await waitSaved(page)
  const after = await namesLike(page, 'ETH/USD demo feed')
  expect(after).toHaveLength(before.length + 1)
  expect(after.filter((name) => !before.includes(name))).toEqual([expect.stringMatching(/^ETH\/USD demo feed \d+$/)])
})
