import { expect, type Page } from '@playwright/test'
import { createPublicClient, http, parseAbi } from 'viem'
import { SAMPLE_CONSUMERS } from '../../engine/contracts/sample-addresses'
import { readLabels } from '../doc-labels'
import { brick } from './editor.fixture'
import { buildRainPayout } from './first-workflow.fixture'
import { test } from './test.fixture'

const abi = parseAbi(['function payoutCount() view returns (uint64)'])

/** Records every visible element that is drawn in the colour of errors, whenever the page changes. */
function watchForRed(page: Page) {
  return page.evaluateHandle(() => {
    const probe = document.body.appendChild(document.createElement('i'))
    probe.style.color = 'var(--state-bad)'
    const red = getComputedStyle(probe).color
    probe.remove()
    const seen = new Set<string>()
    new MutationObserver(() => {
      for (const element of document.body.querySelectorAll('*')) {
        const { color, borderTopColor, borderTopWidth } = getComputedStyle(element)
        const isRed = color === red || (borderTopColor === red && borderTopWidth !== '0px')
        if (isRed && element.getBoundingClientRect().height > 0) seen.add(element.outerHTML.slice(0, 300))
      }
    }).observe(document.body, { subtree: true, childList: true, attributeFilter: ['class'] })
    return seen
  })
}

test('the manual’s first workflow is built by hand with nothing red, and pays out once in three runs', async ({ page }) => {
  const { label, unusedLabels } = readLabels('docs/editor.md', 'Build your first workflow')
  const button = (name: string) => page.getByRole('button', { name: label(name), exact: true }).first()
  const chain = createPublicClient({ transport: http(process.env.PHAT_E2E_CHAIN) })
  const countPayouts = () => chain.readContract({ address: SAMPLE_CONSUMERS.payout, abi, functionName: 'payoutCount' })
  const threshold = page.getByRole('textbox', { name: 'Compared with' })

  await Promise.all([page.waitForResponse(/\/api\/v1\/workflows\?/), page.goto('/')])
  const red = await watchForRed(page)
  const listRed = () => red.evaluate((seen) => [...seen])
  // The list may show the failing deployments of other tests.
  const forgetList = page.waitForURL(/\/w\//).then(() => red.evaluate((seen) => seen.clear()))
  await Promise.all([buildRainPayout(page, label), forgetList])
  for (const title of ['Interval', 'HTTP fetch', 'Contract write']) await expect(brick(page, title)).toBeInViewport({ ratio: 0.99 })
  await button('Back to real data').click()
  expect(await listRed()).toEqual([])

  await test.step('a wrong entry is red', async () => {
    await brick(page, 'Condition').click({ position: { x: 60, y: 12 } })
    await threshold.fill('ten')
    await threshold.blur()
    await expect.poll(listRed).not.toEqual([])
    await threshold.fill('10')
  })

  const payoutsBefore = await countPayouts()
  for (const name of ['Deploy', 'Use a throwaway key', 'Sign and deploy']) await button(name).click()
  await page.getByRole('link', { name: label('Open the deployment') }).click()
  await page.waitForURL(/\/deployments\/0x/)
  const runsUrl = `/api/v1/runs?deployment=${new URL(page.url()).pathname.split('/').at(-1)}`
  async function countRunsAfterPayout() {
    const { runs } = await (await page.request.get(runsUrl)).json()
    return runs.filter(({ reason }) => reason?.includes('already been done once')).length
  }
  await button('Run now').click()
  await expect(page.getByText(label('Settled'), { exact: true }).first()).toBeVisible()
  for (const count of [1, 2]) {
    await button('Run now').click()
    await expect.poll(countRunsAfterPayout).toBeGreaterThanOrEqual(count)
  }
  await expect(page.getByText(label('Skipped'), { exact: true }).first()).toBeVisible()
  expect(await countPayouts()).toBe(payoutsBefore + 1n)

  for (const name of ['Network', 'Chains']) await page.getByRole('link', { name: label(name), exact: true }).click()
  await button('Show samples').click()
  await expect(page.getByText(/payout\(\) was called/)).toBeVisible()
  expect(unusedLabels()).toEqual([])
})
