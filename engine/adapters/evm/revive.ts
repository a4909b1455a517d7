import { numberToHex, type PublicClient } from 'viem'
import * as z from 'zod'
import type { Chain } from '../../interfaces/chain'
import { type RpcSettings, toChainFault } from './rpc/rpc'

/** Polkadot Hub, Kusama Hub and their testnet, which are recognised without a request. */
const KNOWN_CHAINS: ReadonlySet<string> = new Set(['eip155:420420417', 'eip155:420420418', 'eip155:420420419'])
/** pallet-revive has no RANDAO, and puts this constant into every header. A provider may hide its client’s name, but cannot change this. */
const headerSchema = z.object({ mixHash: z.literal(numberToHex(2_500_000_000_000_000n, { size: 32 })) })

/** Whether pallet-revive runs a chain’s contracts, by the chain’s id or else by the header that `readHead` returns. */
export const isReviveChain = async (id: string, readHead: () => Promise<unknown>): Promise<boolean> =>
  KNOWN_CHAINS.has(id) || headerSchema.safeParse(await readHead()).success

/** Asks a node whether pallet-revive runs its chain. The client’s name covers a runtime whose headers lack the constant. */
export async function detectRevive(id: string, rpc: Pick<PublicClient, 'request'>): Promise<boolean> {
  if (await isReviveChain(id, () => rpc.request({ method: 'eth_getBlockByNumber', params: ['latest', false] }))) return true
  // Many providers refuse this method.
  return /^eth-rpc\//.test(await rpc.request({ method: 'web3_clientVersion' }).catch(() => ''))
}

/** Creates `Chain.isRevive`. It needs no stored setting, so it also works on operators’ nodes, and for a chain that an earlier release added. */
export function createReviveCheck(settings: RpcSettings & { local?: boolean }, rpc: PublicClient): Chain['isRevive'] {
  let result = settings.local ? Promise.resolve(false) : undefined
  return () => {
    result ??= detectRevive(settings.id, rpc).catch((error: unknown) => {
      result = undefined
      throw toChainFault(settings, error)
    })
    return result
  }
}

/** What an admin or an owner must know before relying on such a chain. */
export const REVIVE_WARNING = {
  message:
    'The contracts have not been run on a public chain with pallet-revive, only on a development chain. Feeds and calls worked there, and randomness cannot. Each new contract costs a storage deposit that is not returned.',
  remedy: 'Try the workflow on Polkadot Hub TestNet first. For an event trigger, use an RPC node in archive mode, or events can be missed.',
}

/** The proxy’s keyless transaction offers at most 0.01 of the chain’s coin, which is less than the deposit for any contract’s code. */
export const REVIVE_PROXY_REMEDY =
  'Do not fund the proxy’s keyless transaction: it cannot pay pallet-revive’s storage deposit. Only the chain’s governance can add the proxy.'
