import { onTestFinished, vi } from 'vitest'
import type { WalletAccount } from './account'
import { throwawayAccount } from './throwaway'
import { useWallet } from './wallet-store'

/** Gives the page an empty local storage, and resets its wallet when the test ends. */
export function openEmptyProfile(): void {
  const items = new Map<string, string>()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
    removeItem: (key: string) => items.delete(key),
  })
  onTestFinished(() => {
    useWallet.getState().disconnect()
    useWallet.setState(useWallet.getInitialState())
  })
}

/** Selects a new throwaway key, which signs without a prompt. */
export async function selectNewKey(): Promise<WalletAccount> {
  openEmptyProfile()
  await useWallet.getState().selectThrowawayKey()
  return throwawayAccount()
}
