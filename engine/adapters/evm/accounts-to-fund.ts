import { type Address, type Hex, hexToBigInt } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { firstGas, settleGas } from '../../settle/gas'
import { anchorData, asking, clientOf, type DeployOptions, type DeployPlace, factoryData, findContracts } from './deploy'
import { readMarket } from './fee-market'
import { offerFees, scale } from './fees'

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
    const [found, deployerWei, relayerWei, market, forAnchor, forFactory] = await Promise.all([
      findContracts(options),
      client.getBalance({ address: deployer }),
      client.getBalance({ address: relayer }),
      readMarket(chain, client),
      estimate(anchorData(options)),
      estimate(factoryData(relayer)),
    ])
    const { maxFeePerGasWei } = offerFees(chain, market)
    const missing = (found.anchor ? 0n : forAnchor) + (found.feedFactory ? 0n : forFactory)
    const { feed, signerSet, settlement } = firstGas(committee)
    const writes = BigInt(feed + signerSet + settlement + fundedUpdates * settleGas(committee))
    const inItsUnit = (writes * forAnchor) / BigInt(anchorGas)
    return [
      { role: 'deployer', address: deployer, balanceWei: deployerWei, neededWei: scale(missing * maxFeePerGasWei, margin) },
      { role: 'relayer', address: relayer, balanceWei: relayerWei, neededWei: scale(inItsUnit * maxFeePerGasWei, margin) },
    ]
  })
}

/** What accounts have: all that is asked while their funds are awaited. @throws what the node says. */
export async function readBalances(place: DeployPlace, accounts: readonly { address: Address }[]): Promise<bigint[]> {
  const client = clientOf(place)
  return asking(place, () => Promise.all(accounts.map(({ address }) => client.getBalance({ address }))))
}
