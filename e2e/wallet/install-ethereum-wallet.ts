import type { BrowserContext } from '@playwright/test'
import type { Hex, LocalAccount } from 'viem'

/** Gives every page of a browser context two EIP-6963 wallets: “Test wallet” signs with a real key, and an empty one has `window.ethereum`. */
export async function installEthereumWallet(context: BrowserContext, account: LocalAccount): Promise<void> {
  await context.exposeFunction('requestTestEthereum', async ({ method, params = [] }: { method: string; params?: Hex[] }) => {
    const [raw, address] = params
    if (method === 'eth_requestAccounts') return [account.address]
    if (method === 'personal_sign' && raw?.startsWith('0x') && address === account.address) return account.signMessage({ message: { raw } })
    throw new Error(`The wallet does not support this ${method} request.`)
  })
  await context.addInitScript(`
    window.ethereum = { request: async () => [] }
    for (const [name, provider] of [['Empty wallet', window.ethereum], ['Test wallet', { request: (call) => window.requestTestEthereum(call) }]]) {
      const detail = { info: { uuid: name, name }, provider }
      addEventListener('eip6963:requestProvider', () => dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail })))
    }`)
}
