import { expect } from '@playwright/test'
import { brick, bricksCalled, openEmpty } from './editor.fixture'
import { add, savedWith } from './guide.fixture'
import { test } from './test.fixture'

test('three bricks from the palette get a trigger and one Median, and the user’s trigger takes over', async ({ page }) => {
  await openEmpty(page)
  await add(page, 'Price oracle')
  await expect(page.getByText(/^Added Interval/)).toBeVisible()
  await add(page, 'Condition')
  await test.step('the Condition waits for its value, in its field, and nothing is red', async () => {
    const value = page.getByRole('textbox', { name: 'Compared with' })
    await expect(value).toBeFocused()
    await expect(value).toHaveAccessibleDescription('Enter the value to compare with.')
    await expect(brick(page, 'Condition').getByRole('img', { name: 'Unfinished' })).toBeVisible()
    await expect(page.getByRole('img', { name: 'Has a problem' })).toHaveCount(0)
    await value.blur()
    await page.getByRole('button', { name: /^Next, in Condition/ }).click()
    await expect(value).toBeFocused()
    await page.keyboard.type('50')
    await expect(brick(page, 'Condition')).toContainText('is above 50')
  })
  await add(page, 'Feed write')
  await expect(page.getByText(/^Added Median/)).toBeVisible()
  await savedWith(page, [
    'auto-trigger.run → price-oracle.run',
    'price-oracle.price → auto-agree.value',
    'auto-agree.value → condition.left',
    'auto-agree.value → feed-write.value',
    'condition.true → feed-write.run',
  ])

  await brick(page, 'Feed write').focus()
  await page.keyboard.press('ControlOrMeta+z')
  await expect(bricksCalled(page, 'Feed write')).toHaveCount(0)
  await expect(bricksCalled(page, 'Median')).toHaveCount(0)

  await add(page, 'Cron')
  await savedWith(page, ['cron.run → price-oracle.run'])
  await expect(bricksCalled(page, 'Interval')).toHaveCount(0)
})
