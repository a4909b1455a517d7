import type { PublicClient } from 'viem'
import { Fault } from '../../../bricks/kit/fault'
import { feedFactoryDeployed, oracleAnchorDeployed } from '../../contracts/deployed.gen'
import type { ChainSettings } from '../../interfaces/chain'
import { matchesCode } from './deploy'
import { createRpc, type RpcOptions, readRpcError, toChainFault } from './rpc/rpc'

/**
 * Checks at start-up that a chain matches its settings: the chain id, the finality tag and the code of the contracts.
 * @throws {Fault} `chain_id_mismatch`, `finality_tag_unsupported`, `contract_mismatch`, `chain_unreachable`.
 */
export async function probeChain(settings: ChainSettings, options: RpcOptions = {}): Promise<void> {
  const rpc = createRpc(settings, options)
  try {
    await checkNodes(settings, options)
    await checkContracts(settings, rpc)
    await checkTag(settings, rpc)
  } catch (error) {
    throw toChainFault(settings, error)
  }
}

/** Asks each of a chain’s nodes for its client version. The result is null for a node that does not give one. */
export const readClientVersions = (settings: ChainSettings, options: RpcOptions = {}): Promise<(string | null)[]> =>
  Promise.all(
    settings.rpcUrls.map((url) =>
      createRpc({ ...settings, rpcUrls: [url] }, options)
        .request({ method: 'web3_clientVersion' })
        .then(
          (version) => (typeof version === 'string' ? version : null),
          () => null,
        ),
    ),
  )

/** Checks the chain id of every reachable node. Otherwise a misconfigured fallback node would only be noticed during a failover. */
async function checkNodes(settings: ChainSettings, options: RpcOptions): Promise<void> {
  const checks = settings.rpcUrls.map(async (url) => {
    const node = { ...settings, rpcUrls: [url] }
    await createRpc(node, { timeoutMs: 3_000, ...options })
      .request({ method: 'eth_chainId' })
      .catch((error) => {
        const fault = toChainFault(node, error)
        if (fault.code === 'chain_id_mismatch') throw fault
      })
  })
  await Promise.all(checks)
}

async function checkTag({ name, finality }: ChainSettings, rpc: PublicClient): Promise<void> {
  try {
    if (await rpc.request({ method: 'eth_getBlockByNumber', params: [finality.tag, false] })) return
  } catch (error) {
    const refusal = readRpcError(error)
    if (!refusal) throw error
    // Geth says this after a crash, until its consensus client names a block. An engine that starts meanwhile must keep the chain.
    if (refusal.message.includes(`${finality.tag} block not found`))
      throw new Fault('finality_tag_unsupported', `${name} has no “${finality.tag}” block.`, {
        remedy:
          'Wait for the node to catch up. If the chain never has one, set the finality tag to latest, with a number of confirmations.',
        retry: true,
      })
  }
  throw new Fault('finality_tag_unsupported', `${name} does not know the block tag “${finality.tag}”.`, {
    remedy: 'Set the finality tag to latest, with a number of confirmations.',
  })
}

async function checkContracts({ name, anchor, feedFactory }: ChainSettings, rpc: PublicClient): Promise<void> {
  for (const [what, address, deployed] of [
    ['anchor', anchor, oracleAnchorDeployed],
    ['feed factory', feedFactory, feedFactoryDeployed],
  ] as const) {
    const code = await rpc.request({ method: 'eth_getCode', params: [address, 'latest'] })
    if (matchesCode(code, deployed)) continue
    throw new Fault('contract_mismatch', `${name} has no ${what} of this version at ${address}.`, {
      remedy: 'Deploy the contracts to this chain and set their addresses.',
    })
  }
}
