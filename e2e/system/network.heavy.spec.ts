import { expect } from '@playwright/test'
import { findSeriousViolations } from '../accessibility'
import { test } from '../journeys/test.fixture'

test('a region that is cut off goes dark, is noticed, and comes back', async ({ page }) => {
  await page.goto('/network')
  await expect(page.getByText('Simulated', { exact: true })).toBeVisible()
  await expect(page.getByText('7,200', { exact: true }).first()).toBeVisible()
  const numberOf = async (mark: string) => {
    const text = await page.getByRole('listitem').filter({ hasText: mark }).innerText()
    return Number(/[\d,]+$/.exec(text.trim())?.[0].replaceAll(',', ''))
  }
  expect(await numberOf('Unresponsive')).toBeLessThan(200)

  await page.getByRole('button', { name: 'Change faults' }).click()
  await page.getByRole('button', { name: 'Cut off' }).click()
  await expect(page.getByText('Europe cut off')).toBeVisible()
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'One block' }).click()
  await expect.poll(() => numberOf('Crashed, undetected')).toBeGreaterThan(5000)

  // The outage passes by itself. The page checks on every frame, because polling from the test could miss it on a busy machine.
  const noticed = page.waitForFunction(
    (item) => Number(/[\d,]+$/.exec(item?.textContent?.trim() ?? '')?.[0].replaceAll(',', '')) > 5000,
    await page.getByRole('listitem').filter({ hasText: 'Unresponsive' }).elementHandle(),
  )
  await Promise.all([noticed, page.getByRole('button', { name: 'Run', exact: true }).click()])
  await expect.poll(() => numberOf('Unresponsive')).toBeLessThan(200)
  await expect(page.getByText('Europe cut off')).toBeHidden()
  await page.getByRole('button', { name: 'Pause' }).click()

  const worker = page.getByRole('slider', { name: 'Workers', exact: true })
  await worker.press('ArrowRight')
  await expect(worker).toHaveAttribute('aria-valuetext', /^\d{5} Amsterdam/)
  expect(await findSeriousViolations(page)).toEqual([])
  await page.getByRole('radio', { name: 'Numbers' }).click()
  await expect(page.getByRole('table', { name: 'History' })).toContainText('7,200')
  expect(await findSeriousViolations(page)).toEqual([])
})

test('whoever watches votes on a rule, which comes into force, and proposes another', async ({ page }) => {
  // A decision takes a simulated day, and drawing the frames costs more than simulating the blocks. The speed is set on the overview.
  await page.goto('/network')
  await expect(page.getByText('7,200', { exact: true }).first()).toBeVisible()
  const speed = page.getByRole('slider', { name: 'Speed' })
  for (let steps = 0; steps < 3; steps++) await speed.press('ArrowRight')
  await page.locator('a[href="/network/governance"]').first().click()
  await expect(page.getByText('Block 7,200')).toBeVisible()
  await page.getByLabel('Your stake').fill('20000000')
  const vote = page.getByRole('listitem').filter({ hasText: 'Min stake factor, k' })
  await vote.getByRole('button', { name: 'For', exact: true }).click()
  await expect(vote.getByText('You: for, 20,000,000 PHA')).toBeVisible()

  await page.getByRole('button', { name: 'Propose a change: Treasury’s part' }).click()
  await page.getByLabel('New value').fill('70')
  await page.keyboard.press('Enter')
  await expect(page.getByText('The value must be between 0 and 50.')).toBeVisible()
  await page.getByLabel('New value').fill('12')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('listitem').filter({ hasText: 'Treasury’s part' })).toContainText('20 → 12')
  expect(await findSeriousViolations(page)).toEqual([])

  await page.getByRole('button', { name: 'Run', exact: true }).click()
  const decided = page.getByRole('table', { name: 'Decided' }).getByRole('row').filter({ hasText: 'Min stake factor, k' })
  await expect(decided).toContainText('In force')
  await page.getByRole('button', { name: 'Pause' }).click()
  await expect(page.getByRole('table', { name: 'Rules in force' })).toContainText('88.2')
})

test('a worker’s page opens with a whole day behind it', async ({ page }) => {
  await page.goto('/network/workers/13208')
  const states = page.getByRole('listitem').filter({ hasText: /^block [\d,]+:/ })
  await states.first().waitFor()
  expect(await states.last().textContent()).toContain('block 7,200')
})

test('an experiment plays what its address says, and its figures can be kept', async ({ page }) => {
  await page.goto('/network/experiment?vary=crash&from=0&to=90&steps=3&seeds=3&workers=300&show=online')
  await expect(page.getByText(/^9 networks/)).toBeVisible()
  const cells = page.getByRole('table', { name: 'Means' }).getByRole('row').nth(3).getByRole('cell')
  await expect(cells.first()).toHaveText(/^90/)
  const coming = page.waitForEvent('download')
  await page.getByRole('button', { name: 'CSV' }).click()
  const file = await coming
  expect(file.suggestedFilename()).toBe('network-crash.csv')

  await page.getByLabel('To', { exact: true }).fill('900')
  await expect(page.getByText('0 to 100')).toBeVisible()
  await page.getByLabel('To', { exact: true }).fill('50')
  await expect(page).toHaveURL(/to=50/)
  await page.reload()
  await expect(page.getByLabel('To', { exact: true })).toHaveValue('50')
})
