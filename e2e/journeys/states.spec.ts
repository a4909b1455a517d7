import { randomUUID } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { expect, type Page, type Route } from '@playwright/test'
import { findSeriousViolations } from '../accessibility'
import { settleDemoRun } from '../api.fixture'
import { unfold } from '../run-page'
import { searchWorkflows } from './editor.fixture'
import { test } from './test.fixture'

/** The list pages, each with its API route, an empty reply, and the heading and action of its empty state. */
const lists = [
  {
    path: '/',
    api: 'workflows',
    empty: { workflows: [], total: 0, tags: [] },
    says: 'What should the chain know?',
    offers: 'New workflow',
  },
  { path: '/templates', api: 'templates', empty: { templates: [] }, says: 'This installation has no templates', offers: 'New workflow' },
  { path: '/deployments', api: 'deployments', empty: { deployments: [] }, says: 'No deployments yet', offers: 'Open workflows' },
  { path: '/runs', api: 'runs', empty: { runs: [], cursor: null }, says: 'No runs yet', offers: 'Open deployments' },
] as const

const problem = {
  type: '/docs/errors#database_down',
  title: 'The database is not responding.',
  status: 503,
  detail: 'The database is not responding.',
  code: 'database_down',
  remedy: 'Start Phat Bricks again.',
  retry: true,
}

/** Matches one list of the API with any query, and nothing below it. */
const apiOf = (name: string) => new RegExp(`/api/v1/${name}(\\?.*)?$`)

let demoRun: ReturnType<typeof settleDemoRun> | undefined

/** Returns a settled run of a feed that only this file knows. The tests only read it, so those of one worker share it. */
async function settledRun(page: Page): Promise<{ id: string; reply: string; evidence: string }> {
  demoRun ??= settleDemoRun(page.request)
  const { runId: id } = await demoRun
  const reply = await (await page.request.get(`/api/v1/runs/${id}`)).text()
  const evidence = await (await page.request.get(`/api/v1/runs/${id}/evidence`)).text()
  return { id, reply, evidence }
}

/** Changes the first digit after the match of `place`. */
function alterAfter(text: string, place: RegExp): string {
  const from = text.search(place)
  expect(from).toBeGreaterThan(0)
  const at = from + (text.slice(from).match(place)?.[0].length ?? 0)
  const digit = text[at] === '1' ? '2' : '1'
  return text.slice(0, at) + digit + text.slice(at + 1)
}

// One page load goes through all states of a list.
for (const { path, api, empty, says, offers } of lists)
  test(`${path} shows when it is loading, has failed, is empty and is out of date`, async ({ page }) => {
    const main = page.locator('main')
    let release: () => void = () => {}
    const held = new Promise<void>((resolve) => {
      release = resolve
    })
    let respond = (route: Route) => held.then(() => route.fulfill({ status: 503, contentType: 'application/problem+json', json: problem }))
    await page.route(apiOf(api), (route) => respond(route))
    await page.goto(path)

    await test.step('it shows its shape while it loads', async () => {
      await expect(main.getByRole('status', { name: 'Loading' }).first()).toBeVisible()
      release()
    })

    await test.step('it names a problem with its remedy, and comes back by a retry', async () => {
      const alert = main.getByRole('alert').filter({ hasText: problem.detail })
      await expect(alert).toContainText(problem.remedy)
      await expect(alert.getByRole('link', { name: problem.code })).toHaveAttribute('href', '/docs/errors#database_down')
      respond = (route) => route.fulfill({ json: empty })
      await alert.getByRole('button', { name: 'Try again' }).click()
      await expect(alert).toBeHidden()
    })

    await test.step('it says what to do where nothing is yet', async () => {
      await expect(page.getByRole('heading', { name: says })).toBeVisible()
      const offer = main.getByRole('link', { name: offers }).or(main.getByRole('button', { name: offers }))
      await expect(offer.first()).toBeEnabled()
    })

    await test.step('it keeps what it knew, and says that it is old, when the server goes away', async () => {
      respond = (route) => route.abort()
      // A page refetches when it becomes visible again.
      await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')))
      await expect(page.getByText('This may be out of date.')).toBeVisible()
      await expect(page.getByText(says)).toBeVisible()
      respond = (route) => route.fallback()
      await page.getByRole('button', { name: 'Try again' }).click()
      await expect(page.getByText('This may be out of date.')).toBeHidden()
    })
  })

test('a run is checked by the browser, and one altered byte of a reply shows', async ({ page }) => {
  const { id, reply, evidence } = await settledRun(page)
  const panel = page.getByRole('region', { name: 'Proof' })
  const serve = async (shownReply: string, shownEvidence: string) => {
    await page.unrouteAll()
    await page.route(apiOf(`runs/${id}`), (route) => route.fulfill({ contentType: 'application/json', body: shownReply }))
    await page.route(new RegExp(`/api/v1/runs/${id}/evidence$`), (route) =>
      route.fulfill({ contentType: 'application/json', body: shownEvidence }),
    )
    await page.goto(`/runs/${id}`)
  }

  await test.step('as it is, all is valid', async () => {
    await serve(reply, evidence)
    await expect(panel.getByText('The bundle matches its id')).toBeVisible()
    await expect(page.getByText(/\d+ valid signatures/)).toBeVisible()
    await expect(page.getByText('INVALID')).toHaveCount(0)
    expect(await findSeriousViolations(page)).toEqual([])
  })

  await test.step('large evidence is loaded on request', async () => {
    await serve(JSON.stringify({ ...JSON.parse(reply), largeEvidence: true }), evidence)
    await panel.getByRole('button', { name: 'Load and verify' }).click()
    await expect(panel.getByText('The bundle matches its id')).toBeVisible()
  })

  for (const name of ['made-on-node-20', 'made-on-node-26', 'domain-and-dots-on-node-20'])
    await test.step(`the evidence ${name} does not fail`, async () => {
      await serve(
        reply,
        await readFile(new URL(`../../engine/analysis/dry-run/verify/host-evidence/${name}.json`, import.meta.url), 'utf8'),
      )
      // The page compares the evidence with its run only after every check of the file has passed.
      await expect(panel.getByText('The evidence belongs to another run.')).toBeVisible()
    })

  await test.step('a signature in the evidence', async () => {
    await serve(reply, alterAfter(evidence, /"attestations"[\s\S]*?"signature": ?"0x/))
    await expect(panel.getByText('INVALID').first()).toBeVisible()
    await expect(panel.getByText(/has an invalid signature/)).toBeVisible()
  })

  await test.step('a signature in the run', async () => {
    await serve(alterAfter(reply, /"attestations":\[\{[^}]*?"signature":"0x/), evidence)
    await expect(page.getByRole('rowheader', { name: /INVALID/ })).toBeVisible()
    await unfold(page, 'Signatures')
    await expect(page.getByRole('cell', { name: /INVALID/ }).first()).toBeVisible()
  })

  await test.step('a value that the page would show', async () => {
    await serve(alterAfter(reply, /"type":"agreement\.reached".*?"amount":"/), evidence)
    await expect(panel.getByText('The agreed value shown is not the one that was verified.')).toBeVisible()
  })
})

test('a run under way says when its stream is lost and goes on when it is back', async ({ page }) => {
  const { id, reply } = await settledRun(page)
  const whole = JSON.parse(reply)
  const begun = { ...whole, status: 'observing', endedMs: null, events: whole.events.slice(0, 3), lastSeq: 3 }
  await page.route(apiOf(`runs/${id}`), (route) => route.fulfill({ json: begun }))
  await page.route(new RegExp(`/api/v1/runs/${id}/events`), (route) => route.abort())
  await page.goto(`/runs/${id}`)
  await unfold(page, 'Event log')
  await expect(page.getByText('Reconnecting', { exact: true })).toBeVisible()
  await expect(page.getByText('The live connection was lost. Reconnecting…')).toBeVisible()
  await page.unroute(new RegExp(`/api/v1/runs/${id}/events`))
  await expect(page.getByText('Complete', { exact: true })).toBeVisible()
  await expect(page.getByText('Run settled')).toBeVisible()
})

test('a deployment says why each run settled and how to use its feed, and the chain lists transactions', async ({ page }) => {
  const { reply } = await settledRun(page)
  const { deploymentId } = JSON.parse(reply)
  await page.goto(`/deployments/${deploymentId}`)
  await expect(page.getByRole('table', { name: 'Runs' })).toContainText(/first write|moved/i)
  const amount = page.locator('[data-feed-value]')
  await expect(amount).toHaveText(/^[\d,]+(\.\d*[1-9])?$/)
  expect(await findSeriousViolations(page)).toEqual([])
  await amount.getByRole('button').click()
  await expect(amount).toContainText(/Exact value \d+\.\d{8}/)
  await page.getByRole('tab', { name: 'Integration' }).click()
  await expect(page).toHaveURL(/\?tab=integration$/)
  await page.reload()
  await expect(page.getByRole('region', { name: 'Solidity to read this feed' })).toContainText('latestRoundData')
  await page.getByRole('tab', { name: 'viem' }).click()
  await expect(page.getByRole('region', { name: 'viem to read this feed' })).toContainText('formatUnits')

  await page.goto('/chain')
  await expect(page.getByRole('table', { name: 'Transactions' })).toBeVisible()
  await page.locator('summary', { hasText: /^Blocks$/ }).click()
  await expect(page.getByRole('list', { name: 'Blocks' })).toBeVisible()
  // The budgets of other journeys make the page scroll, and axe reports a link that is half behind the header as too small.
  await page.getByRole('link', { name: 'How to withdraw' }).evaluate((link) => link.scrollIntoView({ block: 'end' }))
  expect(await findSeriousViolations(page)).toEqual([])
})

test('a workflow is deleted from the list, and undo brings it back', async ({ page }) => {
  const name = `Kept ${randomUUID()}`
  await page.request.post('/api/v1/workflows', { data: { name } })
  await searchWorkflows(page, name)
  const card = page.getByRole('link', { name })
  await expect(card).toBeVisible()
  await page.getByRole('button', { name: `More about ${name}` }).click()
  await page.getByRole('menuitem', { name: 'Delete' }).click()
  await expect(card).toBeHidden()
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(card).toBeVisible()
})
