import { type Address, type Hex, hexToBigInt, type PublicClient, size } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { dataPriceCall, dataWei } from '../../settle/data-fee'
import { firstBytes, firstGas, settleGas } from '../../settle/gas'
import { anchorData, asking, clientOf, type DeployOptions, type DeployPlace, factoryData, findContracts } from './deploy'
import { readMarket } from './fee-market'
import { offerFees, scale } from './fees'
import { isRevert } from './reverts'
import { readRefusal } from './rpc'

/** An account that pays for gas on a chain, with what it should have before the chain is used. */
export interface AccountToFund {
  /** The deployer creates the contracts, once; the relayer writes what workers agree on. */
  role: 'deployer' | 'relayer'
  address: Address
  balanceWei: bigint
  /** Enough at today’s price of gas, with room for it to rise; 0 when the account has nothing to pay for any more. */
  neededWei: bigint
}

/** Updates that the relayer’s sum pays for, beside a first value. */
export const fundedUpdates = 20
const committee = 7
/** Gas that creating the anchor takes where gas is Ethereum’s; other chains count in a unit of their own. */
const anchorGas = 2_221_000
const margin = 1.25

/** What the two accounts of an installation need on a chain: asked of its node, which nothing is sent to. @throws what the node says. */
export async function accountsToFund(
  options: DeployOptions & { chain: NonNullable<DeployPlace['chain']>; relayer: Address },
): Promise<[AccountToFund, AccountToFund]> {
  const { chain, relayer } = options
  const client = clientOf(options)
  const deployer = privateKeyToAccount(options.deployerKey).address
  const estimate = async (data: Hex) => hexToBigInt(await client.request({ method: 'eth_estimateGas', params: [{ from: deployer, data }] }))
  return asking(options, async () => {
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
    const costOf = (gas: bigint, bytes: number) => scale(gas * maxFeePerGasWei + dataWei(priceWei, bytes), margin)
    const anchorWei = found.anchor ? 0n : costOf(forAnchor, size(anchorData(options)))
    const factoryWei = found.feedFactory ? 0n : costOf(forFactory, size(factoryData(relayer)))
    const bytes = firstBytes(committee)
    const written = bytes.feed + bytes.signerSet + (1 + fundedUpdates) * bytes.settlement
    const { feed, signerSet, settlement } = firstGas(committee)
    const writes = BigInt(feed + signerSet + settlement + fundedUpdates * settleGas(committee))
    const inItsUnit = (writes * forAnchor) / BigInt(anchorGas)
    return [
      { role: 'deployer', address: deployer, balanceWei: deployerWei, neededWei: anchorWei + factoryWei },
      { role: 'relayer', address: relayer, balanceWei: relayerWei, neededWei: costOf(inItsUnit, written) },
    ]
  })
}

async function readDataPrice(client: PublicClient): Promise<bigint> {
  try {
    const answer = await client.request({ method: 'eth_call', params: [dataPriceCall, 'latest'] })
    return answer === '0x' ? 0n : hexToBigInt(answer)
  } catch (error) {
    const refusal = readRefusal(error)
    if (refusal && isRevert(refusal)) return 0n
    throw error
  }
}

/** What accounts have: all that is asked while their funds are awaited. @throws what the node says. */
export async function readBalances(place: DeployPlace, accounts: readonly { address: Address }[]): Promise<bigint[]> {
  const client = clientOf(place)
  return asking(place, () => Promise.all(accounts.map(({ address }) => client.getBalance({ address }))))
}
