import { brick } from '../journeys/editor.fixture'
import { waitUntilIdle } from './product'
import type { Reader } from './reader'

/** Chooses the guide’s answers in order. A button’s name continues with its explanation, so only its start is compared. */
export async function answerGuide({ page, label }: Reader, ...names: string[]): Promise<void> {
  for (const name of names) await page.getByRole('button', { name: new RegExp(`^${label(name)}`) }).click()
}

/** Opens the guide in a new workflow, and chooses its first answers. */
export async function startGuide(reader: Reader, ...names: string[]): Promise<void> {
  await reader.page.goto('/workflows')
  await waitUntilIdle(reader.page)
  await reader.button('New workflow').click()
  await reader.page.waitForURL(/\/w\//)
  await answerGuide(reader, 'Build step by step', ...names)
}

/** Opens the template of the demo feed in the editor. */
export async function openDemoFeed({ page, label, button }: Reader): Promise<void> {
  await page.goto('/templates')
  await page
    .getByRole('link', { name: label('ETH/USD demo feed'), exact: true })
    .first()
    .click()
  await button('Open in editor').click()
  await page.getByText('Compiles', { exact: true }).waitFor()
}

/** Inserts a Bound between the demo feed’s Price oracle and its Median, and selects it. */
export async function insertBound({ page, label }: Reader): Promise<void> {
  await page.locator('.react-flow__edge[data-id*="oracle"][data-id*="agree"]').click({ button: 'right' })
  await page.getByRole('menuitem', { name: label('Insert a brick here…') }).click()
  await page.getByRole('combobox').last().fill('bound')
  await page.getByRole('option', { name: /^Bound/ }).waitFor()
  await page.keyboard.press('Enter')
  await brick(page, label('Bound')).click({ position: { x: 60, y: 12 } })
}
