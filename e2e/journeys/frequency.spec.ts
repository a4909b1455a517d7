import { expect } from '@playwright/test'
import { brick, bricksCalled, paletteRow, savedGraph, waitSaved, wireWords } from './editor.fixture'
import { test } from './test.fixture'

const node = (id: string, brick: string, version: number, config: object, x: number, y = 160) => ({
  id,
  brick,
  version,
  config,
  position: { x, y },
})
const wire = (from: string, fromPort: string, to: string, toPort: string) => ({
  from: { node: from, port: fromPort },
  to: { node: to, port: toPort },
})

const RAIN = {
  format: 'phat.graph/1',
  name: 'Rain alert',
  nodes: [
    node('start', 'interval', 1, {}, 0, 0),
    node('fetch', 'http-fetch', 7, { url: 'https://weather.example.com/station' }, 0),
    node('rain', 'json-select', 7, { path: '$.rainfall_mm', as: 'decimal' }, 280),
    node('agree', 'median', 1, {}, 560),
    node('above', 'condition', 3, { operator: 'gt', right: '50' }, 840),
  ],
  wires: [
    wire('start', 'run', 'fetch', 'run'),
    wire('fetch', 'body', 'rain', 'json'),
    wire('rain', 'value', 'agree', 'value'),
    wire('agree', 'value', 'above', 'left'),
  ],
  meta: { summary: '', tags: [], targets: {} },
}

test('a new message under a schedule is asked how often it happens, also after a reload, and the answer is built', async ({ page }) => {
  const { id } = await (await page.request.post('/api/v1/workflows', { data: { graph: RAIN } })).json()
  await page.goto(`/w/${id}`)
  await page.getByRole('button', { name: 'Fit to view' }).click()
  await brick(page, 'Condition').click({ position: { x: 70, y: 12 } })
  await (await paletteRow(page, 'Notify')).click()
  await page.locator('[data-field="url"] input').fill('https://hooks.example.com/rain')
  await expect.poll(async () => JSON.stringify(await savedGraph(page))).toContain('hooks.example.com')
  await waitSaved(page)
  await page.reload()

  await expect(brick(page, 'Notify')).toContainText('not chosen yet')
  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  const question = page.getByRole('radiogroup', { name: 'How often?' })
  await expect(question.getByRole('radio')).toHaveCount(4)
  await expect(question.getByRole('radio', { checked: true })).toHaveCount(0)
  await question.getByRole('radio', { name: 'Each time the condition becomes true' }).click()
  await expect(bricksCalled(page, 'Only once')).toHaveCount(1)
  const wires = async () => savedGraph(page).then((graph) => graph && wireWords(graph))
  await expect.poll(wires).toEqual(expect.arrayContaining(['above.true → once.run', 'once.pass → notify.run']))

  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  await expect(page.getByRole('dialog').getByRole('list', { name: 'How often' })).toContainText('each time its condition becomes true')
})
