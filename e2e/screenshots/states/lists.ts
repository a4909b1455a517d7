import { expect, open, openWorkflowMenu, withReply } from '../shared-steps'
import type { State } from '../state'

const lists = [
  { name: 'workflows', path: '/', api: 'workflows', empty: { workflows: [], total: 0, tags: [] } },
  { name: 'templates', path: '/templates', api: 'templates', empty: { templates: [] } },
  { name: 'deployments', path: '/deployments', api: 'deployments', empty: { deployments: [] } },
  { name: 'runs', path: '/runs', api: 'runs', empty: { runs: [], cursor: null } },
]

/** Workflows, templates, deployments and runs, as lists. */
export const listStates: readonly State[] = [
  ...lists.flatMap(({ name, path, api, empty }): State[] => [
    { name: `${name}-filled`, as: 'owner', steps: ({ page }) => open(page, path) },
    { name: `${name}-empty`, steps: withReply(path, api, empty) },
    { name: `${name}-loading`, steps: withReply(path, api, 'waits') },
    { name: `${name}-failed`, steps: withReply(path, api, 'fails') },
  ]),
  {
    name: 'templates-filtered',
    steps: async ({ page }) => {
      await open(page, '/templates?reads=price-oracle&tag=Finance')
    },
  },
  {
    name: 'templates-none-found',
    steps: async ({ page }) => {
      await open(page, '/templates')
      await page.getByRole('searchbox', { name: 'Search templates' }).fill('xylophone')
      await expect(page.getByRole('heading', { name: 'No template matches' })).toBeVisible()
    },
  },
  {
    name: 'template-form',
    steps: async ({ page }) => {
      await open(page, '/templates/eth-usd-demo')
      await expect(page.getByText('The dry run passed')).toBeVisible()
    },
  },
  {
    name: 'template-form-link',
    steps: async ({ page }) => {
      await open(page, '/templates/http-json-feed?url=https://other.invalid/price&min=low')
      await expect(page.getByRole('button', { name: 'Allow and dry run' })).toBeVisible()
    },
  },
  { name: 'template-form-failed', steps: withReply('/templates/eth-usd-demo', 'templates/eth-usd-demo', 'fails') },
  {
    name: 'template-publish',
    steps: async ({ page }) => {
      await open(page, '/w/new?template=eth-usd-demo&form=')
      await openWorkflowMenu(page)
      await page.getByRole('menuitem', { name: /^Add to templates/ }).click()
      await expect(page.getByRole('region', { name: 'Form fields' })).toBeVisible()
    },
  },
  {
    name: 'workflows-demo',
    steps: async ({ page }) => {
      await open(page, '/w/new?demo=1')
      await expect(page.getByTestId('agreed-value').last()).toBeVisible()
    },
  },
  {
    name: 'workflows-import-invalid',
    steps: async ({ page }) => {
      await open(page, '/')
      // A phone shows the field on request.
      const showField = page.getByRole('button', { name: 'Describe or import a workflow' })
      if (await showField.isVisible()) await showField.click()
      await page.getByRole('textbox', { name: 'Say what you want' }).fill('{ "nodes": NaN }')
      await page.getByRole('button', { name: 'Import', exact: true }).click()
      await expect(page.locator('main').getByRole('alert')).toBeVisible()
    },
  },
  {
    name: 'workflows-none-found',
    as: 'owner',
    steps: async ({ page }) => {
      await open(page, '/')
      await page.getByRole('searchbox', { name: 'Search workflows' }).fill('xylophone')
      await expect(page.getByRole('heading', { name: 'No workflow matches' })).toBeVisible()
    },
  },
  {
    name: 'workflows-name-and-tags',
    as: 'owner',
    steps: async ({ page }) => {
      await open(page, '/')
      await page
        .getByRole('button', { name: /^More about/ })
        .first()
        .click()
      await page.getByRole('menuitem', { name: 'Name and tags…' }).click()
      await expect(page.getByRole('dialog', { name: 'Name and tags' })).toBeVisible()
    },
  },
  {
    name: 'workflows-menu',
    as: 'owner',
    steps: async ({ page }) => {
      await open(page, '/')
      await page
        .getByRole('button', { name: /^More about/ })
        .first()
        .click()
      await expect(page.getByRole('menu')).toBeVisible()
    },
  },
]
