import type { Page } from '@playwright/test'
import { expect, open, openChanged } from '../shared-steps'
import type { State } from '../state'

const cid = 'bafkreigh2akiscaildcqabsyg3dfr6chu3fgpregiymsck7e7aqa4s52zy'
const gateway = 'https://ipfs.example.com'
const common = () => ({ version: 1, subject: cid, tries: 1, updatedMs: Date.now() - 120_000 })
const published = () => ({
  ...common(),
  status: 'published',
  uri: `ipfs://${cid}`,
  link: `${gateway}/ipfs/${cid}`,
  gateway,
  isOutdated: false,
})
const problem = {
  code: 'http_unauthorised',
  message: 'uploads.pinata.cloud responded with 401: “Not Authorized”.',
  remedy: 'Save the store under Settings → Archive with a key that may upload, then try again.',
}
const store = () => ({ to: 'ipfs', service: 'pinata', host: 'uploads.pinata.cloud', gateway, updatedMs: Date.now() - 3_600_000 })

const withPublications = (page: Page, publications: object[]) =>
  page.route(/\/runs\/\w+\/publications$/, (route) => route.fulfill({ json: { hasStore: true, publications } }))

/** An owner’s store, and published bundles and evidence. */
export const publishingStates: readonly State[] = [
  {
    name: 'publishing-store',
    as: 'owner',
    steps: async ({ page }) => {
      await openChanged(page, '/settings', 'publishing/store', (reply) => ({ ...reply, store: store() }))
      await expect(page.getByRole('button', { name: 'Change store' })).toBeVisible()
    },
  },
  {
    name: 'publishing-store-dialog',
    as: 'owner',
    steps: async ({ page }) => {
      await open(page, '/settings')
      await page.getByRole('button', { name: 'Add store' }).click()
      await expect(page.getByRole('dialog')).toBeVisible()
    },
  },
  {
    name: 'publishing-confirm',
    as: 'owner',
    steps: async ({ page, fixtures }) => {
      await withPublications(page, [])
      await openChanged(page, `/runs/${fixtures.settled}`, 'publishing/store', (reply) => ({ ...reply, store: store() }))
      await page.getByRole('button', { name: 'Archive evidence', exact: true }).click()
      await expect(page.getByRole('dialog').getByText('uploads.pinata.cloud')).toBeVisible()
    },
  },
  {
    name: 'publishing-run',
    as: 'owner',
    steps: async ({ page, fixtures }) => {
      const retrying = { ...common(), status: 'pending', nextMs: Date.now() + 60_000, tries: 3 }
      const outage = { code: 'http_server', message: 'uploads.pinata.cloud responded with 503.', remedy: 'Check the service’s status.' }
      await withPublications(page, [
        { ...retrying, problem: outage },
        { ...published(), isOutdated: true },
      ])
      await open(page, `/runs/${fixtures.settled}`)
      await expect(page.getByText('phat verify ipfs://')).toBeVisible()
    },
  },
  {
    name: 'publishing-run-pruned',
    steps: async ({ page, fixtures }) => {
      await withPublications(page, [published()])
      await openChanged(page, `/runs/${fixtures.settled}`, 'runs/0x[0-9a-f]{64}', (reply) => ({ ...reply, clearedMs: Date.now() }))
      await expect(page.getByText('phat verify ipfs://')).toBeVisible()
    },
  },
  {
    name: 'publishing-deployment',
    as: 'owner',
    steps: async ({ page, fixtures }) => {
      await openChanged(page, `/deployments/${fixtures.deployment}?tab=settings`, 'deployments/0x[0-9a-f]{64}/publishing', (reply) => ({
        ...reply,
        hasStore: true,
        everyRun: true,
        bundles: [published()],
        pending: 1,
        failed: 12,
        lastProblem: { ...problem, run: { id: fixtures.settled, number: 14 } },
      }))
      await expect(page.getByText('12 uploads to the archive failed')).toBeVisible()
    },
  },
]
