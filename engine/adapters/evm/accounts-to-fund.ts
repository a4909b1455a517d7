import { type Address, type Hex, hexToBigInt, type PublicClient, size } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { dataPriceCall, dataWei } from '../../settle/data-fee'
import { firstBytes, firstGas, settleGas } from '../../settle/gas'
import {
  anchorData,
  createDeployClient,
  type DeployConnection,
  type DeployOptions,
  factoryData,
  findContracts,
  withChainFaults,
} from './deploy'
import { readMarket } from './fee-market'
import { offerFees, scale } from './fees'
import { isRevert } from './reverts'
import { readRpcError } from './rpc'

/** An account that pays for gas on a chain, with the balance it needs before the chain can be used. */
export interface AccountToFund {
  /** The deployer creates the contracts once. The relayer submits the reports that workers agree on. */
  role: 'deployer' | 'relayer'
  address: Address
  balanceWei: bigint
  /** The required balance at the current gas price, plus a safety margin. It is 0 for a deployer whose contracts already exist. */
  neededWei: bigint
}

/** The number of feed updates, after the first value, that the relayer’s suggested balance pays for. */
export const fundedUpdates = 20
const ASSUMED_COMMITTEE_SIZE = 7
/**
 * Gas used to deploy the anchor on Ethereum. Comparing a chain’s own estimate with this figure converts gas amounts to that chain’s unit.
 */
const ANCHOR_DEPLOY_GAS = 2_221_000
const SAFETY_MARGIN = 1.25

/**
 * Estimates the balances that the deployer and the relayer need on a chain. It only reads from the node and sends no transaction.
 * @throws {Fault} `chain_unreachable` or `chain_refused` when an RPC request fails.
 */
export async function accountsToFund(
  options: DeployOptions & { chain: NonNullable<DeployConnection['chain']>; relayer: Address },
): Promise<[AccountToFund, AccountToFund]> {
  const { chain, relayer } = options
  const client = createDeployClient(options)
  const deployer = privateKeyToAccount(options.deployerKey).address
  const estimate = async (data: Hex) => hexToBigInt(await client.request({ method: 'eth_estimateGas', params: [{ from: deployer, data }] }))
  return withChainFaults(options, async () => {
    const [found, deployerWei, relayerWei, market, forAnchor, forFactory, priceWei] = await Promise.all([
      findContracts(options),
      client.getBalance({ address: deployer }),
      client.getBalance({ address: relayer }),
      readMarket(chain, client),
      estimate(anchorData(options)),
      estimate(factoryData(relayer)),
      readDataPrice(client),
    ])
    const { maxFeePerGasWei } = offerFees(chain, market)
    const costOf = (gas: bigint, bytes: number) => scale(gas * maxFeePerGasWei + dataWei(priceWei, bytes), SAFETY_MARGIN)
    const anchorWei = found.anchor ? 0n : costOf(forAnchor, size(anchorData(options)))
    const factoryWei = found.feedFactory ? 0n : costOf(forFactory, size(factoryData(relayer)))
    const bytes = firstBytes(ASSUMED_COMMITTEE_SIZE)
    const written = bytes.feed + bytes.signerSet + (1 + fundedUpdates) * bytes.settlement
    const { feed, signerSet, settlement } = firstGas(ASSUMED_COMMITTEE_SIZE)
    const writes = BigInt(feed + signerSet + settlement + fundedUpdates * settleGas(ASSUMED_COMMITTEE_SIZE))
    const writesInChainGas = (writes * forAnchor) / BigInt(ANCHOR_DEPLOY_GAS)
    return [
      { role: 'deployer', address: deployer, balanceWei: deployerWei, neededWei: anchorWei + factoryWei },
      { role: 'relayer', address: relayer, balanceWei: relayerWei, neededWei: costOf(writesInChainGas, written) },
    ]
  })
}

async function readDataPrice(client: PublicClient): Promise<bigint> {
  try {
    const result = await client.request({ method: 'eth_call', params: [dataPriceCall, 'latest'] })
    return result === '0x' ? 0n : hexToBigInt(result)
  } catch (error) {
    const refusal = readRpcError(error)
    if (refusal && isRevert(refusal)) return 0n
    throw error
  }
}

/**
 * Reads the accounts’ balances, in wei. This is the only request that is repeated while waiting for funds to arrive.
 * @throws {Fault} `chain_unreachable` or `chain_refused` when an RPC request fails.
 */
export async function readBalances(place: DeployConnection, accounts: readonly { address: Address }[]): Promise<bigint[]> {
  const client = createDeployClient(place)
  return withChainFaults(place, () => Promise.all(accounts.map(({ address }) => client.getBalance({ address }))))
}
