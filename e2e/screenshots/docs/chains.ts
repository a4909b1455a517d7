import type { Example } from '../reader'
import { openChanged } from '../shared-steps'

const account = (role: string, digits: string, neededWei: string) => ({
  role,
  address: `0x${digits.repeat(10)}`,
  neededWei,
  balanceWei: '0',
})

/** Sepolia while its setup waits for funds. The reply is mocked, so that no public RPC node is contacted. */
const sepolia = {
  id: 'eip155:11155111',
  name: 'Sepolia',
  symbol: 'ETH',
  blockTimeMs: 12_000,
  gasPriceWei: '1000000000',
  finality: { tag: 'finalized', confirmations: 0, timeoutMs: 1_200_000 },
  state: 'adding',
  isFirst: false,
  settings: null,
  nodes: [],
  setup: {
    step: 'fund',
    accounts: [account('deployer', '5a1c', '20000000000000000'), account('relayer', '9e07', '30000000000000000')],
    problem: null,
    remedy: null,
    trial: null,
  },
}

export const follow: Example = async ({ page, label, button, save }) => {
  // At this width, a page is about as wide as the manual shows it.
  await page.setViewportSize({ width: 1024, height: 800 })
  await page.goto('/chain')
  await button('Add a chain').click()
  const dialog = page.getByRole('dialog')
  await dialog.getByText(label('Test networks'), { exact: true }).click()
  await dialog.getByLabel(label('RPC URLs')).fill('https://sepolia.example.com/YOUR-KEY')
  await button('Check connection').waitFor()
  await save('public/docs/chains-add.png', dialog)

  await openChanged(page, '/chain', 'chain-settings', () => ({ chains: [sepolia] }))
  const card = page.locator('section').filter({ has: page.getByRole('heading', { name: /^Adding Sepolia/ }) })
  await card.getByRole('img', { name: 'Payment to the relayer' }).waitFor()
  await save('public/docs/chains-funding.png', card)
}
