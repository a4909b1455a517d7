import { importOnDemand } from '@/app/_client/import-on-demand'
import { toast } from '@/app/_ui/overlays/toast'
import { isSameSite } from '@/engine/core'
import { isEvmSource, type WalletAccount } from './account'
import { walletTexts } from './texts'

const WARNING_MS = 60_000

/** Returns the current chain of an Ethereum wallet, which its sign-in text names. Other wallets have none. */
export async function signInChain({ source }: WalletAccount): Promise<{ chainId?: number }> {
  if (!isEvmSource(source)) return {}
  const { readEvmChainId } = await importOnDemand(() => import('./ethereum/evm-accounts'))
  const chainId = await readEvmChainId(source)
  return chainId === undefined ? {} : { chainId }
}

/** Says what to do if a sign-in names another site than this page’s, because an Ethereum wallet then warns or refuses to sign. */
export function warnOfOtherSite(site: string): void {
  if (isSameSite(site, location.origin)) return
  toast.warn(walletTexts.otherSite(site), { id: 'sign-in-site', text: walletTexts.otherSiteText, durationMs: WARNING_MS })
}
