import { useEffect, useState } from 'react'
import { type EvmWallet, useEvmWallets } from '@/app/_features/wallet/find-evm-wallet'
import { findThrowawayKey } from '@/app/_features/wallet/throwaway'
import type { OwnerKey } from '@/engine/core'
import { keyTexts } from './texts'

/** A way in which an approver can sign in this browser. */
export interface ApproverWallet {
  id: string
  kind: 'throwaway' | 'polkadot' | 'ethereum'
  /** Completes “Approve with …”. */
  name: string
  /** Absent for `ethereum` if the browser has no such wallet. */
  provider?: EvmWallet
}

const walletOfKind = (kind: ApproverWallet['kind']): ApproverWallet => ({ id: kind, kind, name: keyTexts.wallets[kind] })

/** Lists the wallets that could hold one of these keys. */
export function useApproverWallets(keys: readonly OwnerKey[]): ApproverWallet[] {
  const found = useEvmWallets().map((wallet) => ({ ...walletOfKind('ethereum'), ...wallet }))
  const ethereum = found.length > 0 ? found : [walletOfKind('ethereum')]
  const [throwaway, setThrowaway] = useState<OwnerKey>()
  // A browser that blocks storage has no throwaway key.
  useEffect(() => void findThrowawayKey().then(setThrowaway, () => setThrowaway(undefined)), [])
  return [
    ...(keys.some((key) => key === throwaway) ? [walletOfKind('throwaway')] : []),
    ...(keys.some((key) => key.length !== 42 && key !== throwaway) ? [walletOfKind('polkadot')] : []),
    ...(keys.some((key) => key.length === 42) ? ethereum : []),
  ]
}
