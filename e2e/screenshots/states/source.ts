import type { Page } from '@playwright/test'
import { callApi } from '../../api.fixture'
import { expect, open } from '../shared-steps'
import type { State } from '../state'

const SAMPLE = 'Wallet,Balance,Currency\nHot,1200.50,USD\nCold,8000.00,USD\nTotal,9200.50,USD\n'
const CHANGED = 'Wallet,Balance,Currency\nHot,1100.50,USD\nCold,8000.00,USD\nCustody,799.50,USD\nTotal,9900.00,USD\n'

const CONFIRMED = {
  csv: { delimiter: 'comma', headerRow: 1 },
  value: { path: '$[*].Balance', as: 'decimal', type: 'text', unit: 'USD' },
  rows: { take: 'all', labelBy: ['$[*].Wallet'], include: ['Hot', 'Cold'], total: { label: 'Total' } },
}

/** Opens a workflow whose CSV brick was confirmed on a file that has since got another row. */
async function openChangedSource(page: Page): Promise<void> {
  const nodes = [
    { id: 'trigger', brick: 'manual', version: 1, config: {} },
    { id: 'file', brick: 'constant', version: 1, config: { type: 'text', value: CHANGED } },
    { id: 'read', brick: 'csv', version: 6, config: { confirmed: CONFIRMED } },
    { id: 'sum', brick: 'list', version: 1, config: { operation: 'sum' } },
    { id: 'feed', brick: 'feed-write', version: 1, config: {} },
  ].map((node, at) => ({ ...node, position: { x: 280 * at, y: 0 } }))
  const wires = nodes.slice(1).map(({ id }, at) => {
    const port = at === 0 ? 'run' : 'value'
    return { from: { node: nodes[at]?.id, port }, to: { node: id, port } }
  })
  const graph = { format: 'phat.graph/1', name: 'Reserves', nodes, wires, meta: { samples: { read: SAMPLE } } }
  await open(page, `/w/${(await callApi(page.request, 'workflows', { graph })).id}`)
}

async function compareResponses(page: Page): Promise<void> {
  await openChangedSource(page)
  await page.getByRole('button', { name: 'Dry run', exact: true }).click()
  await page.getByRole('region', { name: 'Failed in this run' }).getByRole('button', { name: 'Compare responses' }).click()
  await expect(page.getByRole('status', { name: 'Result' })).toContainText('9,900')
}

/** The step in which a source is confirmed. */
export const sourceStates: readonly State[] = [
  {
    name: 'source-compare',
    steps: ({ page }) => compareResponses(page),
  },
  {
    name: 'source-confirmed-again',
    steps: async ({ page }) => {
      await compareResponses(page)
      await page
        .getByRole('dialog')
        .getByRole('button', { name: /^Confirm/ })
        .click()
      await expect(page.getByText('Source confirmed').first()).toBeVisible()
      await expect(page.getByRole('region', { name: 'Failed in this run' })).toHaveCount(0)
    },
  },
]
