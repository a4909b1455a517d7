'use client'
import { useEffect } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { POLKADOT, walletIdOf } from './account'
import { walletTexts } from './texts'
import { useWallet, type Wallet } from './wallet-store'

const hasPolkadotWallet = (): boolean => Object.keys(globalThis.window?.injectedWeb3 ?? {}).length > 0

/** Whether the browser has a wallet, connected or not. */
export const hasWallet = ({ evmWallets }: Wallet): boolean => evmWallets.length > 0 || hasPolkadotWallet()

/** Lists the wallets that show no account yet. It is empty in a browser with only one, which Connect wallet reaches. */
export function otherWalletsOf({ evmWallets, accounts }: Wallet): { id: string; label: string }[] {
  if (evmWallets.length === 0) return []
  const polkadot = hasPolkadotWallet() ? [{ source: POLKADOT, title: walletTexts.polkadot }] : []
  const all = [...polkadot, ...evmWallets]
  const others = all.length > 1 ? all.filter(({ source }) => !accounts.some((account) => walletIdOf(account) === source)) : []
  return others.map(({ source, title }) => ({ id: source, label: walletTexts.use(title) }))
}

/** A button for each of several wallets, which opens only that wallet’s popup and selects its account. */
export function OtherWallets() {
  const wallet = useWallet()
  useEffect(() => wallet.restore(), [wallet.restore])
  const others = otherWalletsOf(wallet)
  if (others.length === 0) return null
  return (
    <div className="flex flex-wrap items-center gap-2">
      {others.map(({ id, label }) => (
        <Button key={id} size="sm" onClick={() => void wallet.switchTo(id)}>
          {label}
        </Button>
      ))}
    </div>
  )
}
