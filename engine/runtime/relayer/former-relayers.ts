import { Fault } from '../../../bricks/kit'
import type { Chain } from '../../interfaces'
import type { RuntimeDeps } from '../deps'
import { lowerAddress } from './relay'

/**
 * Records `chain.relayer` as the chain’s current relayer, and returns one `Chain` for each former relayer account. The transaction monitor
 * uses these to track transactions that the former accounts signed. They cannot sign, so their fees cannot be raised.
 */
export async function registerRelayer({ store }: Pick<RuntimeDeps, 'store'>, chain: Chain): Promise<Chain[]> {
  const { id, name } = chain.settings
  await store.setActiveRelayer(id, lowerAddress(chain.relayer))
  const accounts = (await store.accounts()).filter((account) => account.chain === id)
  const currentAccount = accounts.find(({ isFormer }) => !isFormer)
  // An account with a different genesis hash belongs to an earlier chain that this one has replaced.
  const former = accounts.filter(({ isFormer, genesis }) => isFormer && genesis === currentAccount?.genesis)
  return former.map(({ address }) => ({
    ...chain,
    relayer: address,
    signToFit: async () => null,
    async sign() {
      throw new Fault('relayer_former', `${name} has not mined a transaction of ${address}, which is no longer the relayer.`, {
        remedy: 'Wait until gas is cheaper, or start the engine with that account once more: only it can raise the fee.',
        retry: true,
      })
    },
  }))
}
