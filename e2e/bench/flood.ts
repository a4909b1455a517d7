// How quickly pages open while messages arrive, 50 a second for one webhook: with the limit that a webhook begins with, where nearly all are refused,
// and with one under which ten a second start runs.
import type { Page } from '@playwright/test'
import { messageGraph, signedMessage } from '../../engine/runtime/testing/webhook.fixture'
import { installTestWallet } from '../wallet/install-test-wallet'
import { signIn } from '../wallet/sign-in'
import { withBrowser } from './launch'
import { created, withProduct } from './product'

const A_SECOND = 50
const VISITS = 20
const LIMITS = [60, 600]

const nameOf = (perMinute: number) => `Flooded, ${perMinute} a minute`

/** Deploys the workflow and gives the address that its messages go to. */
async function deploy(page: Page, url: string, perMinute: number): Promise<string> {
  await page.goto(await created(url, { ...messageGraph({ perMinute }), name: nameOf(perMinute) }))
  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  const sheet = page.getByRole('dialog')
  await sheet.getByRole('button', { name: 'Sign and deploy' }).click()
  await sheet.getByRole('link', { name: 'Open the deployment' }).click()
  await page.waitForURL(/\/deployments\/0x/)
  return `${url}/api/v1/deployments/${new URL(page.url()).pathname.split('/').at(-1)}/hook`
}

/** Of many times, the middle one and that which a tenth exceeds. */
function inWords(tookMs: readonly number[]): string {
  const sorted = tookMs.toSorted((a, b) => a - b)
  const at = (part: number) => `${(sorted[Math.floor(part * (sorted.length - 1))] ?? 0).toFixed(0)} ms`
  return `p50 ${at(0.5)}, p90 ${at(0.9)}`
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const from = performance.now()
  await work()
  return performance.now() - from
}

/** Opens the deployments again and again until they are listed; prints how long it took, and how long the server alone. */
async function visit(page: Page, url: string, when: string): Promise<void> {
  const shownMs: number[] = []
  const answeredMs: number[] = []
  const [name = ''] = LIMITS.map(nameOf)
  for (let n = 0; n < VISITS; n++) {
    shownMs.push(await timed(() => page.goto(`${url}/deployments`).then(() => page.getByRole('link', { name }).first().waitFor())))
    await page.waitForTimeout(500)
    for (const part of ['/deployments', '/api/v1/deployments'])
      answeredMs.push(await timed(() => fetch(url + part).then((reply) => reply.text())))
  }
  console.log(`deployments, ${when}`.padEnd(42), `shown: ${inWords(shownMs)}; answered: ${inWords(answeredMs)}`)
}

/** Sends messages while pages are visited; prints what was answered. */
async function flood(page: Page, url: string, hook: string, perMinute: number): Promise<void> {
  const answers = new Map<number, number>()
  const sent: Promise<void>[] = []
  const timer = setInterval(() => {
    const { headers, body } = signedMessage(`{"price":"${sent.length}"}`)
    sent.push(fetch(hook, { method: 'POST', headers, body }).then(({ status }) => void answers.set(status, (answers.get(status) ?? 0) + 1)))
  }, 1_000 / A_SECOND)
  const from = performance.now()
  await visit(page, url, `messages, ${perMinute} a minute taken`)
  clearInterval(timer)
  const seconds = (performance.now() - from) / 1_000
  await Promise.all(sent)
  console.log(
    `  ${(sent.length / seconds).toFixed(0)} a second were sent; answers:`,
    [...answers].map(([status, count]) => `${count} × ${status}`).join(', '),
  )
}

await withProduct((url) =>
  withBrowser(async (browser) => {
    const context = await browser.newContext()
    await installTestWallet(context)
    const page = await context.newPage()
    await signIn(page, url)
    const hooks: string[] = []
    for (const limit of LIMITS) hooks.push(await deploy(page, url, limit))
    await visit(page, url, 'no message yet')
    for (const [i, limit] of LIMITS.entries()) {
      await flood(page, url, hooks[i] ?? '', limit)
      // With as many runs to list, so that only the messages differ.
      await visit(page, url, 'no message any more')
    }
  }),
)
