import { execFileSync } from 'node:child_process'
import path from 'node:path'
import { type Browser, expect, type Page } from '@playwright/test'
import { parseSiweMessage } from 'viem/siwe'
import { findSeriousViolations } from '../accessibility'
import { test } from '../csp-test.fixture'
import { type Instance, PHAT, startInstance } from '../instance'
import { brick, waitSaved } from '../journeys/editor.fixture'
import { installEthereumWallet } from '../wallet/install-ethereum-wallet'
import { installTestWallet } from '../wallet/install-test-wallet'

const TOKEN = 'schlüssel-für-das-ganze-team'
const root = path.resolve(import.meta.dirname, '../..')
// These tests need their own instance, because the shared one has no access token and no accounts.
let instance: Instance
let ada: Page
let vic: Page
let ed: Page
let workflow: string

test.describe.configure({ mode: 'serial' })

async function browserOf(browser: Browser, wallet?: string): Promise<Page> {
  const context = await browser.newContext({ baseURL: instance.url })
  if (wallet) await installTestWallet(context, { uris: [wallet] })
  return context.newPage()
}

test.beforeAll(async ({ browser }) => {
  instance = await startInstance({ log: path.join(root, 'test-results/team.log'), env: { PHAT_ACCESS_TOKEN: TOKEN } })
  ;[ada, vic, ed] = [await browserOf(browser, '//Ada'), await browserOf(browser), await browserOf(browser, '//Ed')]
})
test.afterAll(async () => {
  for (const page of [ada, vic, ed]) await page?.context().close()
  await instance?.stop()
})

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()
const signedInAs = (page: Page, name: string) => page.getByRole('button', { name: `Signed in as ${name}` })
const linkShown = (page: Page) => page.getByRole('dialog').last().getByRole('textbox', { name: 'Link' }).inputValue()

async function choose(page: Page, field: string, option: string) {
  await page.getByRole('combobox', { name: field, exact: true }).click()
  await page.getByRole('option', { name: option }).click()
}

async function invite(guest: Page, name: string, role: string) {
  await press(ada, 'Invite')
  await ada.getByRole('dialog').getByRole('textbox', { name: 'Name' }).fill(name)
  await choose(ada, 'Role', role)
  await press(ada, 'Create link')
  await guest.goto(await linkShown(ada))
  await press(ada, 'Done')
  await expect(guest.getByText(new RegExp(`^Ada invites you as an? ${role}`, 'i'))).toBeVisible()
  await press(guest, 'Join')
  await press(guest, 'Not now')
  await expect(signedInAs(guest, name)).toBeVisible()
}

test('who has the access token makes an account, and invites a viewer and an editor', async () => {
  await ada.goto('/team')
  await ada.getByLabel('Access token').fill(TOKEN)
  expect(await findSeriousViolations(ada)).toEqual([])
  await press(ada, 'Sign in')
  await ada.getByRole('textbox', { name: 'Your name' }).fill('Ada')
  for (const button of ['Create your account', 'Join', 'Connect wallet', 'Link wallet']) await press(ada, button)
  await signedInAs(ada, 'Ada').click()
  await ada.getByRole('menuitem', { name: 'Team' }).click()
  await invite(vic, 'Vic', 'Viewer')
  await invite(ed, 'Ed', 'Editor')
  await ada.reload()
  await expect(ada.getByRole('combobox', { name: 'Role of Vic' })).toHaveText('Viewer')
  expect(await findSeriousViolations(ada)).toEqual([])
})

test('an Ethereum wallet signs in as a member and as an owner, with texts that name the page’s site', async ({ browser }) => {
  const eth = await browserOf(browser)
  const wallet = await installEthereumWallet(eth.context(), { keys: [`0x${'e7'.repeat(32)}`], chainId: 8453 })
  const invitation = await ada.request.post('/api/v1/invitations', { data: { name: 'Eth', role: 'editor' } })
  await eth.goto(`/join#${(await invitation.json()).secret}`)
  for (const button of ['Join', 'Connect wallet', 'Link wallet']) await press(eth, button)
  await signedInAs(eth, 'Eth').click()
  await eth.getByRole('menuitem', { name: 'Sign out' }).click()
  await press(eth, 'Sign in with wallet')
  await expect(signedInAs(eth, 'Eth')).toBeVisible()
  await eth.goto('/settings')
  await press(eth, 'Sign in')
  await expect(eth.getByRole('button', { name: 'Add a secret' }).first()).toBeVisible()

  const fields = { domain: new URL(instance.url).host, chainId: 8453 }
  expect(wallet.shown.map(parseSiweMessage)).toMatchObject([fields, fields, fields])
  await eth.context().close()
})

test('a stranger reads a shared workflow on a phone, gets no data, and keeps it through signing in', async ({ browser }) => {
  await ed.goto('/w/new?template=eth-usd-demo')
  await press(ed, 'Share')
  await expect(ed.getByText('only on this computer')).toBeVisible()
  const link = await ed.getByRole('textbox', { name: 'Link' }).inputValue()
  const stranger = await browserOf(browser)
  await stranger.setViewportSize({ width: 390, height: 844 })
  const served = new Set<string>()
  stranger.on('response', (response) => void (response.ok() && served.add(new URL(response.url()).pathname)))
  await stranger.goto(link)
  await expect(stranger.getByText('paste its link into the home page')).toBeVisible()
  await stranger
    .getByRole('region', { name: 'List' })
    .getByRole('button', { name: /^Feed write/ })
    .click()
  await expect(stranger.getByRole('complementary')).toBeVisible()
  await press(stranger, 'Close the settings')
  await expect(stranger.getByRole('button', { name: 'Open a copy' })).toBeHidden()
  expect([...served].filter((path) => path.startsWith('/api/'))).toEqual(['/api/v1/session'])
  await stranger.getByRole('link', { name: 'Sign in' }).click()
  await stranger.getByLabel('Access token').fill(TOKEN)
  await press(stranger, 'Sign in')
  await expect(stranger.getByRole('button', { name: 'Open a copy' })).toBeVisible()
  await stranger.context().close()
})

test('the editor changes a workflow, the viewer cannot by page or API, and the log shows both', async () => {
  // As curl sends it.
  const headers = { authorization: `Bearer ${Buffer.from(TOKEN).toString('latin1')}`, 'content-type': 'application/json' }
  const made = await fetch(`${instance.url}/api/v1/workflows`, { method: 'POST', headers, body: '{"template":"eth-usd-demo"}' })
  expect(made.status).toBe(201)
  workflow = (await made.json()).id
  const address = `/api/v1/workflows/${workflow}`

  await vic.goto(`/w/${workflow}`)
  await expect(vic.getByText('View only')).toBeVisible()
  await brick(vic, 'Median').click()
  await expect(vic.getByRole('complementary').getByRole('textbox').first()).toBeDisabled()
  await vic.keyboard.press('Delete')
  await expect(brick(vic, 'Median')).toBeVisible()
  const { graph, revision } = await (await vic.request.get(address)).json()
  expect((await vic.request.put(address, { data: { revision, graph: { ...graph, name: 'Mine' } } })).status()).toBe(403)
  await vic.goto('/')
  await expect(signedInAs(vic, 'Vic')).toBeVisible()
  await vic.getByRole('button', { name: /^More about/ }).click()
  await expect(vic.getByRole('menuitem')).toHaveText([/Export/])

  await ed.goto(`/w/${workflow}`)
  await brick(ed, 'Median').click()
  await ed.keyboard.press('ControlOrMeta+D')
  await expect.poll(async () => (await (await vic.request.get(address)).json()).revision).toBe(2)
  await ed.keyboard.press('ControlOrMeta+Z')
  await waitSaved(ed)

  await ada.getByRole('tab', { name: 'Audit log' }).click()
  await expect(ada.getByRole('row', { name: /Vic .* Denied Edit workflow ETH\/USD/ })).toBeVisible()
  await expect(ada.getByRole('row', { name: /Ed .* Edit workflow ETH\/USD .* up to revision/ }).first()).toBeVisible()
})

test('a read-only link shows a deployment and its runs to somebody without an account, until it is revoked', async ({ browser }) => {
  await press(ed, 'Deploy')
  await ed.getByRole('dialog').getByRole('button', { name: 'Connect wallet' }).click()
  await press(ed, 'Sign and deploy')
  await ed.getByRole('link', { name: 'Open the deployment' }).click()
  await press(ed, 'Run now')
  await press(ed, 'Access')
  await press(ed, 'Create a read-only link')
  const guest = await browserOf(browser)
  await guest.goto(await linkShown(ed))
  await expect(guest.getByText('Read-only', { exact: true })).toBeVisible()
  await expect(guest.getByRole('heading', { name: /ETH\/USD/, level: 1 })).toBeVisible()
  await expect(guest.getByRole('button', { name: 'Pause' })).toBeHidden()
  await guest.getByRole('tab', { name: 'Settings' }).click()
  await expect(guest.getByText('Balance', { exact: true })).toBeVisible()
  await guest.getByRole('tab', { name: 'Runs' }).click()
  // The newest run has no evidence if the schedule skipped it because the manual run was still active. The first run is never skipped.
  await guest.locator('main table').getByRole('link', { name: '1', exact: true }).click()
  await expect(guest.getByRole('link', { name: /Evidence/ })).toBeVisible()
  expect((await guest.request.get('/api/v1/workflows')).status()).toBe(403)
  await ed.getByRole('button', { name: /^Revoke:/ }).click()
  await press(ed, 'Revoke')
  await expect(ed.getByText('No read-only links.')).toBeVisible()
  await guest.reload()
  await expect(guest).toHaveURL(/\/login/)
  await guest.context().close()
})

test('a workflow is hidden from others, deleted and restored', async () => {
  await ada.goto('/')
  const act = async (name: string) => {
    await ada.getByRole('button', { name: /^More about/ }).click()
    await ada.getByRole('menuitem', { name }).click()
  }
  await act('Access')
  await choose(ada, 'Add a member', 'Ed')
  await choose(ada, 'Everybody else', 'No access')
  await expect(ada.getByRole('combobox', { name: 'Everybody else' })).toHaveText('No access')
  await ada.keyboard.press('Escape')
  const page = await vic.goto(`/w/${workflow}`)
  await expect(vic.getByText('This workflow is not shared with you.')).toBeVisible()
  expect(await page?.text()).not.toContain('demo feed')
  await act('Delete')
  await expect(ada.getByRole('button', { name: 'Undo' })).toBeVisible()
  await ada.getByRole('link', { name: 'Deleted' }).click()
  await ada.getByRole('button', { name: /^Restore ETH/ }).click()
  await expect(ada.getByText('Nothing was deleted')).toBeVisible()
  expect((await ed.request.get(`/api/v1/workflows/${workflow}`)).status()).toBe(200)
})

test('a session that was ended opens nothing; a wallet and the machine itself sign in again', async () => {
  await ada.goto('/team?tab=access')
  const session = ada.getByRole('row', { name: / Vic / })
  await session.getByRole('button', { name: /^End/ }).click()
  await expect(session).toBeHidden()
  expect((await vic.request.get('/api/v1/workflows')).status()).toBe(401)
  await vic.goto('/runs')
  await expect(vic).toHaveURL(/\/login/)

  await ada.getByRole('tab', { name: 'Your account' }).click()
  await press(ada, 'New token')
  await ada.getByRole('dialog').getByRole('textbox', { name: 'Name' }).fill('Nightly')
  await press(ada, 'Create token')
  const authorization = `Bearer ${await ada.getByRole('textbox', { name: 'API token' }).inputValue()}`
  expect((await fetch(`${instance.url}/api/v1/audit`, { headers: { authorization } })).status).toBe(200)
  await press(ada, 'Done')
  await signedInAs(ada, 'Ada').click()
  await ada.getByRole('menuitem', { name: 'Sign out' }).click()
  await press(ada, 'Sign in with wallet')
  await expect(signedInAs(ada, 'Ada')).toBeVisible()

  const env = { ...process.env, PHAT_DIR: instance.home, DATABASE_URL: '' }
  const said = execFileSync(process.execPath, [PHAT, 'admin', 'Ada', '--reset'], { env, encoding: 'utf8' })
  expect((await ada.request.get('/api/v1/workflows')).status()).toBe(401)
  await ada.goto(said.split('\n')[0] ?? '')
  await press(ada, 'Sign in')
  await press(ada, 'Not now')
  await expect(signedInAs(ada, 'Ada')).toBeVisible()
})
