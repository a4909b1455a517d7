import { expect, open, openChanged, withReply } from '../shared-steps'
import type { State } from '../state'

const bothApis = 'operator/(usage|reasons)'
const stop = (status: 'paused' | 'closed') => ({
  status,
  operatorStop: { status, reason: 'Its owner has left, and nobody reads this feed.', atMs: Date.now() - 3_600_000, ownerPaused: false },
})

/** The Admin page, and what an owner sees of a stop. */
export const operatorStates: readonly State[] = [
  { name: 'operator-usage', steps: ({ page }) => open(page, '/operator') },
  {
    name: 'operator-owners',
    steps: async ({ page }) => {
      await open(page, '/operator')
      await page.getByRole('radio', { name: 'Owners' }).click()
      await expect(page.getByRole('table', { name: 'Usage' }).getByText('Running', { exact: true }).first()).toBeVisible()
    },
  },
  {
    name: 'operator-many',
    steps: ({ page }) =>
      openChanged(page, '/operator', 'operator/usage', (reply) => ({
        ...reply,
        total: 10_000,
        isCounted: false,
        rows: (reply.rows as { deployment: object }[]).map((row, at) => ({
          ...row,
          deployment: { ...row.deployment, ...[stop('paused'), stop('closed')][at] },
        })),
      })),
  },
  {
    name: 'operator-close',
    steps: async ({ page }) => {
      await open(page, '/operator')
      await page
        .getByRole('button', { name: /^Close: / })
        .first()
        .click()
      await expect(page.getByLabel('Reason')).toBeFocused()
    },
  },
  { name: 'operator-empty', steps: withReply('/operator', bothApis, { rows: [], total: 0, reasons: [] }) },
  { name: 'operator-loading', steps: withReply('/operator', bothApis, 'waits') },
  { name: 'operator-failed', steps: withReply('/operator', bothApis, 'fails') },
  {
    name: 'deployment-paused-by-operator',
    as: 'owner',
    steps: async ({ page, fixtures }) => {
      await openChanged(page, `/deployments/${fixtures.deployment}?tab=settings`, 'deployments/0x[0-9a-f]{64}', (reply) => ({
        ...reply,
        ...stop('paused'),
      }))
      await page.getByRole('button', { name: /^Price oracle/ }).click()
    },
  },
]
