import { expect, type Page } from '@playwright/test'
import { findSeriousViolations } from '../accessibility'
import { brick } from './editor.fixture'
import { test } from './test.fixture'

const press = (keys: string) => (page: Page) => page.keyboard.press(keys)
const dialog = (page: Page) => page.getByRole('dialog')

/** States of the editor, in order: `go` leads there from the previous state, and `shows` is visible once it is reached. */
const states: readonly { name: string; go: (page: Page) => Promise<unknown>; shows: (page: Page) => ReturnType<Page['locator']> }[] = [
  {
    name: 'a brick’s settings',
    go: (page) => brick(page, 'Price oracle').click(),
    shows: (page) => page.getByRole('group', { name: 'Markets', exact: true }),
  },
  { name: 'connect to', go: press('c'), shows: dialog },
  {
    name: 'a brick for a wire',
    go: async (page) => {
      await page.keyboard.press('Escape')
      // The closing dialog returns the focus to the brick, which selects it again.
      await expect(dialog(page)).toHaveCount(0)
      await expect(brick(page, 'Price oracle')).toBeFocused()
      await page.locator('.react-flow__edge[aria-label^="Wire from Median"]').dispatchEvent('click')
      await page.keyboard.press('i')
    },
    shows: dialog,
  },
  { name: 'commands', go: after('Control+k'), shows: dialog },
  { name: 'shortcuts', go: after('Shift+?'), shows: (page) => page.getByRole('dialog', { name: 'Shortcuts' }) },
  { name: 'find', go: after('Control+f'), shows: (page) => page.getByRole('combobox', { name: 'Find in this workflow' }) },
  { name: 'versions', go: after('h'), shows: (page) => page.getByRole('dialog', { name: 'Versions' }) },
  {
    name: 'deploy',
    go: async (page) => {
      await page.keyboard.press('Escape')
      await page.getByRole('button', { name: 'Deploy', exact: true }).click()
    },
    shows: (page) => dialog(page).getByText('Created by the first write'),
  },
  {
    name: 'a dry run with faulty workers',
    go: async (page) => {
      await after('Control+Enter')(page)
      await page.getByRole('button', { name: 'Per worker', exact: true }).click()
      await page.getByText('Accepted').first().waitFor()
      await page.getByRole('button', { name: 'Faults', exact: true }).click()
      await page.getByRole('slider', { name: 'Wrong value' }).focus()
      await page.keyboard.press('ArrowRight')
      await page.keyboard.press('ArrowRight')
      await page.keyboard.press('Control+Enter')
    },
    shows: (page) => page.getByText('Outlier, excluded').first(),
  },
  {
    name: 'code, and problems',
    go: async (page) => {
      await page.getByRole('button', { name: 'Exit dry run' }).click()
      await page.keyboard.press('/')
      await page.keyboard.type('script')
      await page.keyboard.press('Enter')
      await page.getByRole('button', { name: /problems?$|^To do$/ }).click()
    },
    shows: (page) => page.locator('[data-code] .cm-content'),
  },
  {
    name: 'a phone',
    go: (page) => page.setViewportSize({ width: 390, height: 844 }),
    shows: (page) => page.getByRole('region', { name: 'List' }),
  },
]

/** Returns a step that closes the open dialog and then presses `keys`. */
function after(keys: string) {
  return async (page: Page) => {
    await page.keyboard.press('Escape')
    await expect(dialog(page)).toHaveCount(0)
    await page.keyboard.press(keys)
  }
}

test('no state of the editor has a serious accessibility fault', async ({ page }) => {
  await page.goto('/w/new?template=eth-usd-demo')
  for (const { name, go, shows } of states)
    await test.step(name, async () => {
      await go(page)
      await expect(shows(page)).toBeVisible()
      expect.soft(await findSeriousViolations(page), name).toEqual([])
    })
})
