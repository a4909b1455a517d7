import type { BrowserContext } from '@playwright/test'
import type { Hex, LocalAccount } from 'viem'

/** Gives every page of a browser context an EIP-1193 wallet that shares one account, and signs texts with its real key. */
export async function installEthereumWallet(context: BrowserContext, account: LocalAccount): Promise<void> {
  await context.exposeFunction('requestTestEthereum', async ({ method, params = [] }: { method: string; params?: Hex[] }) => {
    const [raw, address] = params
    if (method === 'eth_requestAccounts') return [account.address]
    if (method === 'personal_sign' && raw?.startsWith('0x') && address === account.address) return account.signMessage({ message: { raw } })
    throw new Error(`The wallet does not support this ${method} request.`)
  })
  await context.addInitScript('window.ethereum = { request: (call) => window.requestTestEthereum(call) }')
}
