import { getAddress, isAddress, stringToHex } from 'viem'
import * as z from 'zod'
import { Fault } from '@/bricks/kit'
import { walletChainIdSchema } from '@/engine/core'
import type { WalletAccount } from '../account'
import { accountOf } from '../account-of'
import { refusedByWallet } from '../connection-fault'
import type { Connection } from '../extension'
import { type EvmWallet, type FoundEvmWallet, injectedEvmWallets, watchEvmWallets } from '../find-evm-wallet'
import { EVM_CODES, evmCodeOf, evmFault, unverifiableSignature } from './evm-fault'

/** How long to wait for a wallet of an earlier visit, which may announce itself after the page has loaded. */
const APPEAR_WITHIN_MS = 1_000
const POLL_INTERVAL_MS = 50
/** A locked wallet may leave a request unanswered until the user opens it. */
const CHAIN_ID_TIMEOUT_MS = 2_000

/** Lists the wallets that answer an EIP-6963 request at once, with the browser’s default wallet first, or else `window.ethereum`. */
export function listEvmWallets(): FoundEvmWallet[] {
  let announced: FoundEvmWallet[] = []
  const stop = watchEvmWallets(window, (wallets) => {
    announced = wallets
  })
  stop()
  const injected = injectedEvmWallets()
  const rank = ({ provider }: FoundEvmWallet) => (provider === injected[0]?.provider ? 0 : 1)
  return announced.length > 0 ? announced.toSorted((a, b) => rank(a) - rank(b)) : injected
}

async function findEvmWallet(source: string): Promise<FoundEvmWallet> {
  let wallets = injectedEvmWallets()
  const stop = watchEvmWallets(window, (announced) => {
    wallets = [...announced, ...injectedEvmWallets()]
  })
  try {
    for (let waitedMs = 0; waitedMs <= APPEAR_WITHIN_MS; waitedMs += POLL_INTERVAL_MS) {
      const wallet = wallets.find((one) => one.source === source)
      if (wallet) return wallet
      await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS))
    }
  } finally {
    stop()
  }
  throw new Fault('wallet_missing', 'This account’s Ethereum wallet was not found in this browser.', {
    remedy: 'Enable the wallet and reload the page, or choose another account.',
    retry: true,
  })
}

const accountsOf = ({ source, title }: FoundEvmWallet, addresses: unknown): WalletAccount[] =>
  (z.array(z.string()).safeParse(addresses).data ?? []).flatMap((given) =>
    isAddress(given, { strict: false }) ? (accountOf(getAddress(given), title, source, given) ?? []) : [],
  )

/**
 * Connects to an Ethereum wallet, and calls back whenever its accounts change. With `eth_accounts`, the wallet opens no popup, and lists only
 * accounts that it already shares. @throws {Fault} `wallet_missing`, `wallet_refused`, `wallet_locked`, `wallet_failed`.
 */
export async function connectEvmWallet(
  source: string,
  onAccounts: (accounts: WalletAccount[]) => void,
  method: 'eth_requestAccounts' | 'eth_accounts',
): Promise<Connection> {
  const wallet = await findEvmWallet(source)
  const addresses = await wallet.provider.request({ method }).catch((error: unknown) => {
    throw evmCodeOf(error) === EVM_CODES.rejected ? refusedByWallet() : evmFault(error)
  })
  const listener = (changed: unknown) => onAccounts(accountsOf(wallet, changed))
  wallet.provider.on?.('accountsChanged', listener)
  return { accounts: accountsOf(wallet, addresses), leave: () => void wallet.provider.removeListener?.('accountsChanged', listener) }
}

/** Requests a signature with `personal_sign` (EIP-191), which takes the text as hex and shows it as text. @throws {Fault} of the wallet. */
export async function personalSign(wallet: EvmWallet, address: string, text: string): Promise<string> {
  try {
    const signature = String(await wallet.request({ method: 'personal_sign', params: [stringToHex(text), address] }))
    // A key’s signature has 65 bytes. Only a contract can verify any other (ERC-1271, ERC-6492).
    if (signature.length !== 132) throw unverifiableSignature()
    return signature
  } catch (error) {
    throw evmFault(error)
  }
}

/** Returns the wallet’s current chain, or undefined if it does not say. A wallet that fails here reports why when it is asked to sign. */
export async function readEvmChainId(source: string): Promise<number | undefined> {
  const { provider } = await findEvmWallet(source)
  const timeout = new Promise((resolve) => setTimeout(resolve, CHAIN_ID_TIMEOUT_MS))
  const reply = await Promise.race([provider.request({ method: 'eth_chainId' }), timeout]).catch(() => undefined)
  return walletChainIdSchema.safeParse(Number(reply)).data
}

/** Requests a signature from the account’s Ethereum wallet. */
export async function signWithEvmWallet({ source, given }: WalletAccount, text: string, signal: AbortSignal): Promise<string> {
  const { provider } = await findEvmWallet(source)
  signal.throwIfAborted()
  return personalSign(provider, given, text)
}
