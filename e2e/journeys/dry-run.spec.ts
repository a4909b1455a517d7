import { expect } from '@playwright/test'
import { brick, openEmpty, pasteText, savedGraph, waitSaved } from './editor.fixture'
import { test } from './test.fixture'

const NODES = [
  ['start', 'manual', 1, {}],
  ['fetch', 'http-fetch', 7, { url: 'https://market.demo.invalid/weather' }],
  ['rain', 'json-select', 7, { path: '$.rainfall_mm' }],
  ['agree', 'median', 1, {}],
  ['above', 'condition', 3, { right: 'fifty' }],
  ['pay', 'contract-write', 5, { signature: 'payout()' }],
] as const
const WIRES = ['start.run>fetch.run', 'fetch.body>rain.json', 'rain.value>agree.value', 'agree.value>above.left', 'above.true>pay.run']

const endOf = (text = '') => ({ node: text.split('.')[0], port: text.split('.')[1] })
const graph = {
  format: 'phat.graph/1',
  name: 'Rain payout',
  nodes: NODES.map(([id, brick, version, config], at) => ({
    id,
    brick,
    version,
    config,
    position: { x: (at % 3) * 280, y: Math.floor(at / 3) * 320 },
  })),
  wires: WIRES.map((wire) => ({ from: endOf(wire.split('>')[0]), to: endOf(wire.split('>')[1]) })),
  meta: { summary: '', tags: [], targets: {} },
}

test('a dry run stops at an unfinished brick, then states its result and tries another value', async ({ page }) => {
  await openEmpty(page)
  await pasteText(page, JSON.stringify(graph))
  await expect(brick(page, 'Condition')).toBeVisible()
  const result = page.getByRole('region', { name: 'Result of the dry run' })

  await page.getByRole('button', { name: 'Dry run', exact: true }).click()
  await expect(result).toContainText('Stopped at Condition')
  await result.getByRole('button', { name: 'Condition' }).click()
  await page.getByRole('textbox', { name: 'Compared with' }).fill('50')
  await result.getByRole('button', { name: 'Run again' }).click()
  await expect(result).toContainText('12.4 is not above 50, so nothing is called.')
  await waitSaved(page)
  const saved = await savedGraph(page)

  const field = result.getByRole('textbox', { name: 'Try another value' })
  await field.fill('sixty')
  await field.press('Enter')
  await expect(result.getByRole('alert')).toContainText('sixty')
  await field.fill('60')
  await field.press('Enter')
  await expect(result).toContainText('60 is above 50, so it would call payout().')

  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  await expect(page.getByRole('button', { name: 'Dry run: passed' })).toBeVisible()
  await page.keyboard.press('Escape')
  await result.getByRole('button', { name: 'Back to real data' }).click()
  await expect(result).toContainText('12.4 is not above 50, so nothing is called.')
  expect(await savedGraph(page)).toEqual(saved)
})
