// From a local trial to an empty checklist on geth, with four nodes, 2 of 3 approvers and a Safe as the controller.
import { type Browser, expect as baseExpect, type Locator, type Page } from '@playwright/test'
import { createPublicClient, type Hex, http, parseAbi, parseEther } from 'viem'
import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts'
import { findSeriousViolations } from '../accessibility'
import { test } from '../csp-test.fixture'
import { installEthereumWallet } from '../wallet/install-ethereum-wallet'
import { changeWallet, installTestWallet } from '../wallet/install-test-wallet'
import { CHAIN_ID, SECRET, startWorld, type World } from './go-live.fixture'

const expect = baseExpect.configure({ timeout: 150_000 })
const FEED = parseAbi(['function latestAnswer() view returns (int256)'])

let world: World
test.describe.configure({ mode: 'serial', timeout: 1_200_000 })
test.beforeEach(async () => {
  world = await startWorld()
})
test.afterEach(() => world?.stop())

const read = async (page: Page, route: string) => (await page.request.get(`${world.instance.url}/api/v1/${route}`)).json()

/** Stores the key for a throwaway owner, deploys the feed locally, and opens its page. */
async function deployTrial(page: Page) {
  const { url } = world.instance
  const { id } = await (await page.request.post(`${url}/api/v1/workflows`, { data: { graph: await world.goldFeed() } })).json()
  const dialog = page.getByRole('dialog')
  await page.goto(`${url}/w/${id}?deploy=1`)
  await dialog.getByRole('button', { name: 'Use a throwaway key' }).click()
  await expect(dialog.getByRole('button', { name: 'Sign and deploy' })).toBeVisible()
  await page.goto(`${url}/settings`)
  await page.locator('main').getByRole('button', { name: 'Sign in', exact: true }).click()
  await expect(page.getByRole('button', { name: 'Add a secret' }).first()).toBeVisible()
  await expect(await page.request.put(`${url}/api/v1/secrets/API_KEY`, { data: { value: SECRET, hosts: [world.keyedHost] } })).toBeOK()
  await page.goto(`${url}/w/${id}?deploy=1`)
  await dialog.getByRole('button', { name: 'Sign and deploy', disabled: false }).click()
  await dialog.getByRole('link', { name: 'Open the deployment' }).click()
  await page.waitForURL(/\/deployments\//)
}

async function confirmKey(browser: Browser, key: Hex, link: string) {
  const context = await browser.newContext()
  await installEthereumWallet(context, { keys: [key] })
  const page = await context.newPage()
  const errors: Error[] = []
  page.on('pageerror', (error) => errors.push(error))
  await page.goto(link)
  await page.getByRole('button', { name: /^Confirm with (an Ethereum|Test) wallet/ }).click()
  await expect(page.getByText('Your key is confirmed')).toBeVisible()
  expect(errors).toEqual([])
  await context.close()
}

for (const kind of ['Ethereum', 'Polkadot'])
  test(`an owner with ${kind === 'Ethereum' ? 'an' : 'a'} ${kind} wallet goes live with one version`, async ({
    page,
    context,
    browser,
  }) => {
    const isEthereum = kind === 'Ethereum'
    const keys = [await world.fundedKey(), generatePrivateKey()]
    const ethereum = await installEthereumWallet(context, { keys, networks: { [CHAIN_ID]: world.geth.url } })
    if (!isEthereum) await installTestWallet(context, { uris: ['//Owner', '//Other'] })
    await context.grantPermissions(['clipboard-read', 'clipboard-write'])
    await deployTrial(page)
    const trialUrl = page.url()

    // An action is a click, a filled field or a confirmation in the wallet. Recoveries from mishaps are not counted.
    let actions = 0
    const act = (action: Promise<unknown>, prompts = 0) => action.then(() => (actions += 1 + prompts))
    const sheet = page.getByRole('dialog').last()
    const button = (name: string | RegExp, within: Locator = sheet) => within.getByRole('button', { name, exact: true, disabled: false })
    const click = (name: string | RegExp, prompts = 0) => act(button(name).first().click(), prompts)
    const fill = (name: string | RegExp, text: string) => act(sheet.getByRole('textbox', { name }).fill(text))
    const shot = (name: string) => page.screenshot({ path: test.info().outputPath(`${name}.png`) })

    await test.step('owner and chain', async () => {
      await act(page.getByRole('link', { name: 'Go live' }).click())
      await click('Connect wallet', 1)
      await shot('owner')
      // With one wallet and one account, connecting leads straight to the wallet’s prompt to sign in.
      if (isEthereum) actions++
      else await click('Sign in and go on', 1)
      await click('Add a chain')
      await fill('RPC URLs', world.geth.url)
      await click('Check connection')
      await click('Add this chain')
      await expect(button(/^Send \d/)).toHaveCount(2)
      await shot('chain')
      for (const sent of [1, 2]) {
        await click(/^Send \d/, 1)
        await expect.poll(() => ethereum.sent.length).toBe(sent)
      }
      await button('Next').waitFor({ timeout: 400_000 })
      await click('Next')
      expect((await read(page, 'secrets')).secrets).toMatchObject([{ name: 'API_KEY', hosts: [world.keyedHost] }])
    })

    await test.step('consumer and operators', async () => {
      await act(sheet.getByRole('radio', { name: 'Aave v3' }).click())
      await shot('consumer')
      await click('Next')
      await click('Invite 4 operators')
      const commands = sheet.getByRole('region', { name: /^Command of invitation/ })
      await expect(commands).toHaveCount(4)
      await click('Copy all commands')
      const owner = await sheet.getByRole('region', { name: 'Owner’s address' }).innerText()
      const texts = await commands.allInnerTexts()
      await shot('invitations')
      // The owner leaves while the operators act.
      await page.goto(trialUrl)
      const nodes = await Promise.all(texts.map((command, at) => world.join(command.trim(), `Operator ${at + 1}`, owner.trim())))
      await page.getByRole('link', { name: 'Continue going live' }).click()
      await sheet.getByRole('button', { name: 'Close' }).click()
      await page.getByRole('button', { name: 'Deploy', exact: true }).click()
      await button('Continue going live').click()
      await expect(sheet.getByText('4 of 4 joined')).toBeVisible()
      for (const { address } of nodes) await expect(sheet.getByRole('list', { name: 'Operators' })).toContainText(address)
      expect(await findSeriousViolations(page)).toEqual([])
      await shot('operators')
      await click('The addresses match: name all 4')
    })

    await test.step('approvers and controller', async () => {
      const controller = sheet.getByRole('textbox', { name: /^Controller/ })
      await expect(controller).toHaveValue(isEthereum ? ethereum.addresses[0] : '')
      const approvers = [1, 2, 3].map(() => generatePrivateKey())
      await fill(/^Approvers’ addresses/, approvers.map(privateKeyToAddress).join('\n'))
      await expect(controller).toHaveValue('')
      await fill(/^Controller/, world.safe)
      await page.reload()
      await expect(controller).toHaveValue(world.safe)
      const links = sheet.getByRole('list', { name: 'Confirmations' }).getByRole('link')
      await expect(links).toHaveCount(3)
      await click(/^Copy all/)
      await shot('approvers')
      for (const [at, link] of (await links.evaluateAll((all: HTMLAnchorElement[]) => all.map(({ href }) => href))).entries())
        await confirmKey(browser, approvers[at], link)
      await click('Next')
    })

    await test.step('alerts and gas', async () => {
      await fill('Webhook URL', world.urlOf('alerts'))
      await fill('Outside monitor', world.urlOf('ping'))
      await shot('alerts')
      await click('Save and go on')
      await expect(sheet.getByRole('textbox', { name: /^Daily gas budget/ })).toHaveValue(/[1-9]/)
      await shot('gas')
      // An idle geth’s base fee keeps falling, so what the setup left over may be enough.
      const funded = sheet.getByText('Funded', { exact: true })
      await funded.or(button(/^Send \d/)).waitFor()
      if (!(await funded.isVisible())) await click(/^Send \d/, 1)
      await expect(funded).toBeVisible()
      // The wallet began on the wrong network.
      expect(new Set(ethereum.sent.map(({ chainId }) => chainId))).toEqual(new Set([CHAIN_ID]))
      await click('Save and go on')
    })

    await test.step('a rejected signature and another account lose nothing', async () => {
      if (isEthereum) ethereum.rejectNext('personal_sign')
      else await changeWallet(page, { policy: 'reject-sign' })
      await button('Sign and deploy').click()
      await expect(sheet.getByRole('alert').filter({ hasText: 'rejected' })).toBeVisible()
      if (isEthereum) await ethereum.switchAccount(1)
      else await changeWallet(page, { policy: 'approve' })
      const chooseAccount = async (name: RegExp) => {
        await sheet.getByRole('button', { name: /^Signing account/ }).click()
        await page.getByRole('menuitem', { name }).click()
      }
      await chooseAccount(isEthereum ? new RegExp(ethereum.addresses[1].slice(-4), 'i') : /^Other/)
      await expect(sheet.getByText(/^You began with/)).toBeVisible()
      if (isEthereum) {
        await ethereum.switchAccount(0)
        await expect(sheet.getByText(/^You began with/)).toBeHidden()
        await button('Sign in and go on').click()
      } else {
        await sheet.getByRole('combobox', { name: 'Owner' }).click()
        await page.getByRole('option', { name: /^Owner/ }).click()
      }
      await expect(sheet.getByRole('list', { name: 'What you sign' })).toContainText('2 of 3 approvers')
      await expect(sheet.getByRole('heading', { name: 'Who runs it' })).toBeHidden()
      await expect(async () => {
        const count = await sheet.getByRole('list', { name: 'Still at risk' }).getByRole('listitem').count()
        const [badge = '0'] = await sheet.getByText(/^\d+ warnings?$/).allTextContents()
        expect(Number.parseInt(badge, 10)).toBe(count)
      }).toPass()
      await shot('sign')
      await click('Sign and deploy', 1)
    })

    await test.step('the trial runs until its throwaway key closes it, and the live deployment stays', async () => {
      const statusOf = async (url: string | null) => (await read(page, `deployments/${url?.split('/').at(-1)}`)).status
      const trial = sheet.getByRole('region', { name: 'Trial' })
      const live = sheet.getByRole('link', { name: 'Open the deployment' })
      await expect(trial).toContainText('sending its messages until you close it')
      expect(await statusOf(trialUrl)).toBe('running')
      expect(await findSeriousViolations(page)).toEqual([])
      await shot('trial')
      // Closing the trial is optional, so it does not count as an action of going live.
      await button('Close the trial', trial).click()
      await expect(trial).toContainText('The trial is closed')
      expect([await statusOf(trialUrl), await statusOf(await live.getAttribute('href'))]).toEqual(['closed', 'running'])
      await act(live.click())
    })

    await test.step('the backup’s command empties the checklist', async () => {
      const checklist = page.getByRole('list', { name: 'Go-live checklist' })
      await expect(checklist).toBeVisible()
      const id = page.url().split('/').at(-1)
      const open = async () => (await read(page, `deployments/${id}/checklist`)).items.filter(({ state }) => state !== 'done')
      await expect.poll(open, { timeout: 400_000 }).toMatchObject([{ id: 'backup' }])
      await expect(checklist).toContainText('No backup is recorded')
      await world.paste((await page.getByRole('region', { name: 'Command that makes a backup' }).innerText()).trim())
      await expect(page.getByText('Nothing is open')).toBeVisible()
      await shot('live')
      const { versions, targets } = await read(page, `deployments/${id}`)
      expect(versions).toHaveLength(1)
      const answer = () => world.client.readContract({ address: targets[0].address, abi: FEED, functionName: 'latestAnswer' })
      await expect.poll(() => answer().catch(() => 0n)).toBe(265_010_000_000n)
      expect(actions).toBeLessThanOrEqual(35)
    })

    await test.step('the same wallet pays a list on the local chain', async () => {
      const payee = privateKeyToAddress(generatePrivateKey())
      await page.goto(`${world.instance.url}/w/new`)
      actions = 0
      await act(page.getByRole('button', { name: 'Build step by step' }).click())
      await act(page.getByRole('button', { name: /^Pay a list/ }).click())
      await fill(/^URL$/, await world.serve(0, { payouts: [{ invoice: 'inv-1', wallet: payee, due: '0.25' }] }))
      for (const name of ['Load', 'Use as id: invoice', 'Use as recipient: wallet', 'Use as amount: due']) await click(name)
      await act(sheet.getByRole('radio', { name: 'Coins' }).click())
      await shot('list')
      await click('Confirm')
      await act(page.getByRole('button', { name: 'Deploy', exact: true }).click())
      await click('Sign and deploy', 1)
      await click('Use a test Safe')
      await click('Start the first run', 1)
      expect(actions).toBeLessThanOrEqual(15)
      const local = createPublicClient({ transport: http(world.instance.chainRpcUrl), cacheTime: 0 })
      await expect.poll(() => local.getBalance({ address: payee })).toBe(parseEther('0.25'))
      await sheet.getByRole('link', { name: 'Open the deployment' }).click()
    })

    await test.step('going live asks for the real Safe and a new allowance', async () => {
      await page.getByRole('link', { name: 'Go live' }).click()
      await click('Sign in and go on')
      await expect(sheet.getByRole('button', { name: 'Next' })).toBeDisabled()
      await fill(/^Safe on/, world.safe)
      await fill(/^Allowance/, '2')
      await sheet.getByRole('checkbox', { name: /^The list’s amounts are in ETH/ }).click()
      await shot('safe')
      await click('Use this Safe')
      await click('Next')
      await click('The addresses match: name all 4')
      await click('Sign')
      await expect(sheet.getByRole('list', { name: /^Targets/ })).toContainText(`Chain ${CHAIN_ID}`)
      await expect(sheet.getByRole('list', { name: /^Targets/ })).toContainText(world.safe, { ignoreCase: true })
      await shot('safe-sign')
    })
  })
