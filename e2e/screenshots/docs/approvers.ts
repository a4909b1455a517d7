import { Keyring } from '@polkadot/keyring'
import { cryptoWaitReady } from '@polkadot/util-crypto'
import { brick, waitSaved } from '../../journeys/editor.fixture'
import { installTestWallet } from '../../wallet/install-test-wallet'
import type { Example } from '../reader'

const APPROVERS = ['//FirstApprover', '//SecondApprover', '//ThirdApprover']

export const follow: Example = async ({ page, label, button, save }) => {
  const sheet = page.getByRole('dialog')
  await cryptoWaitReady()
  const addresses = APPROVERS.map((uri) => new Keyring({ type: 'sr25519' }).addFromUri(uri).address)
  await installTestWallet(page.context(), { uris: ['//Proposer', ...APPROVERS] })
  const { id } = await (await page.request.post('/api/v1/workflows', { data: { template: 'eth-usd-demo' } })).json()

  await page.goto(`/w/${id}`)
  await button('Deploy').click()
  await sheet.getByRole('button', { name: 'Connect wallet' }).click()
  await sheet.getByRole('heading', { name: label('Advanced') }).click()
  await sheet.getByRole('textbox', { name: label('Approvers’ addresses') }).fill(addresses.join('\n'))

  const links = sheet.getByRole('list', { name: 'Confirmations' }).getByRole('link')
  await links.nth(APPROVERS.length - 1).waitFor()
  const hrefs = await Promise.all((await links.all()).map((link) => link.getAttribute('href')))
  const approver = await page.context().newPage()
  for (const href of hrefs) {
    await approver.goto(href ?? '')
    await approver.getByRole('button', { name: 'Confirm with a Polkadot wallet' }).click()
    await approver.getByText('Your key is confirmed').waitFor()
  }
  await approver.close()
  await button('Sign and deploy').click()
  await sheet.getByRole('link', { name: 'Open the deployment' }).waitFor()
  await page.keyboard.press('Escape')

  await brick(page, 'Deviation').click()
  await page.getByRole('textbox', { name: new RegExp(`^${label('Deviation threshold')}`) }).fill('1')
  await waitSaved(page)
  await button('Deploy').click()
  await button('Sign and propose').click()
  await page.goto(await sheet.getByRole('region', { name: 'Link for the approvers' }).innerText())
  await page.getByRole('list', { name: 'Bricks, settings and wires' }).waitFor()
  // The window ends below the changes.
  await page.setViewportSize({ width: 1440, height: 760 })
  await save('public/docs/approvers-proposal.png')
}
