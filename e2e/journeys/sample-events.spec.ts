import { randomBytes } from 'node:crypto'
import { expect } from '@playwright/test'
import { findSeriousViolations } from '../accessibility'
import { deployOnToken } from './sample-events.fixture'
import { test } from './test.fixture'

test('a button has the sample token emit an event, whose run shows what triggered it', async ({ page }) => {
  // Other journeys use the token too.
  const to = `0x${randomBytes(20).toString('hex')}`
  const { id, act } = await deployOnToken(page, 'chain-event', { where: { to } })
  await page.goto(`/deployments/${id}`)
  await expect(page.getByText(/on Local chain emits Transfer/)).toBeVisible()
  await expect(page.getByText(/Run now|Next run|manually/)).toHaveCount(0)

  const form = page.getByRole('form', { name: 'Sample token' })
  await form.getByLabel('Recipient').fill(to)
  await form.getByLabel('Tokens to mint').fill('much')
  await form.getByRole('button', { name: 'Emit Transfer' }).click()
  await expect(form.getByRole('alert')).toContainText('Enter an amount')
  expect(await findSeriousViolations(page)).toEqual([])
  await form.getByLabel('Tokens to mint').fill('0.125')
  await form.getByRole('button', { name: 'Emit Transfer' }).click()

  const row = page.getByRole('row').filter({ hasText: /Transfer .* in block/ })
  await expect(row).toContainText('Settled')
  await row.getByRole('link').click()
  const trigger = page.locator('section', { has: page.getByRole('heading', { name: 'Triggered by' }) })
  await expect(trigger).toContainText(`${to}value0.125`, { ignoreCase: true })
  await expect(page.getByText(/\d+ valid signatures/)).toBeVisible()
  await expect(page.getByText('The recomputed reports match')).toBeVisible()
  await expect(page.getByText(/INVALID|no value|Not agreed yet/)).toHaveCount(0)
  await trigger.getByRole('button', { name: /^0x/ }).click()
  await expect(page.getByRole('dialog')).toContainText('mint')

  await act('pause')
  await page.goto(`/deployments/${id}`)
  await expect(page.getByText('Resuming can catch up on missed events')).toBeVisible()
  await act('close')
})
