import * as z from 'zod'
import type { EvmWallet } from '@/app/_features/wallet/find-evm-wallet'
import { controlTexts } from './control-texts'
import type { MoveCall } from './move-calls'
import { isSameAccount } from './writers'

const texts = controlTexts.move

/** Sends a call through a wallet, on the call’s chain and, if `sender` is given, only from that account. It never rejects. */
export async function sendWithWallet(wallet: EvmWallet, call: MoveCall, sender?: string): Promise<{ hash: string } | { error: string }> {
  const chainId = `0x${BigInt(call.chainId).toString(16)}`
  const isOnChain = async () => BigInt(z.string().parse(await wallet.request({ method: 'eth_chainId' }))) === BigInt(chainId)
  try {
    const accounts = z.array(z.string()).parse(await wallet.request({ method: 'eth_requestAccounts' }))
    const from = accounts.find((account) => sender === undefined || isSameAccount(account, sender))
    if (from === undefined) return { error: sender === undefined ? texts.noAccount : texts.otherAccount(sender) }
    if (!(await isOnChain())) {
      await wallet.request({ method: 'wallet_switchEthereumChain', params: [{ chainId }] })
      // On another chain the address has no code, so the transaction would succeed and do nothing.
      if (!(await isOnChain())) return { error: texts.otherChain(call.chainId) }
    }
    const hash = await wallet.request({ method: 'eth_sendTransaction', params: [{ from, to: call.to, data: call.data, chainId }] })
    return { hash: z.string().parse(hash) }
  } catch (error) {
    // Wallets reject with plain objects as well as with errors.
    return { error: z.object({ message: z.string().min(1) }).safeParse(error).data?.message ?? texts.walletError }
  }
}
