import type { Hex } from 'viem'
import type { CaseWorld } from './world'

/** An account that pays gas; `balanceWei` is null while its chain does not answer. */
export interface RelayerView {
  chain: string
  name: string
  address: Hex
  balanceWei: bigint | null
}

/** The account that pays on each chain, with its balance. */
export async function viewRelayers(world: Pick<CaseWorld, 'store' | 'chains'>): Promise<RelayerView[]> {
  const accounts = await world.store.accounts()
  return Promise.all(
    accounts.flatMap(({ chain: id, address, isFormer }) => {
      const chain = world.chains.get(id)
      if (!chain || isFormer) return []
      const balance = chain.balanceWei(address).catch(() => null)
      return [balance.then((balanceWei) => ({ chain: id, name: chain.settings.name, address, balanceWei }))]
    }),
  )
}
