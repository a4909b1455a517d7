import { type Address, type Hex, hexToBigInt, type PublicClient } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { Fault } from '../../../bricks/kit/fault'
import { ANCHOR_ADDRESS, POOL_ADDRESS, POOL_BOND_WEI } from '../../contracts/addresses.gen'
import { CREATE2_PROXY } from '../../contracts/create2-proxy'
import { createPoolCall } from '../../protocol/settle/pool'
import { createAnchorCall } from '../../protocol/settle/second-generation'
import { redactApiKeys } from '../json-rpc/node-urls'
import { createDeployClient, type DeployerOptions, type FeeMeter, sendCreation, withChainFaults } from './deploy'
import { isRevert } from './reverts'
import { detectRevive, REVIVE_PROXY_REMEDY } from './revive'
import { readRpcError } from './rpc/rpc'

/** A contract that is created through the deterministic deployment proxy, and so has the same address on every chain. */
export interface ProxiedContract {
  name: string
  address: Address
  call: { to: Address; data: Hex }
}

/** Why a contract cannot be deployed on a chain. Retrying does not help. */
export interface Obstacle {
  problem: string
  remedy: string
}

/** The anchor of the second generation. */
export const secondAnchor = (): ProxiedContract => ({ name: 'the second anchor', address: ANCHOR_ADDRESS, call: createAnchorCall() })

/** The default operator pool contract of a local chain. */
export const defaultPool = (): ProxiedContract => ({ name: 'the pool', address: POOL_ADDRESS, call: createPoolCall(POOL_BOND_WEI) })

/** Matches the errors with which nodes reject a transaction for its gas or its size. */
export const TOO_LARGE = /gas limit|gas cap|gas too high|code ?size|oversized|too (?:large|big)/i

const hasCode = async (client: PublicClient, address: Address) => ((await client.getCode({ address })) ?? '0x') !== '0x'

const tooLargeObstacle = ({ name }: ProxiedContract, why: string): Obstacle => ({
  problem: `Creating ${name} does not fit in a transaction on this chain: ${why.replace(/\.$/, '')}.`,
  remedy: 'Try again once the chain allows larger transactions and has the Cancun upgrade.',
})

/**
 * Estimates the gas of creating a contract, which is 0 if it exists. Returns the obstacle if the chain cannot have it.
 * @throws {Fault} `chain_unreachable`, `chain_refused`.
 */
export function estimateProxied(options: DeployerOptions, contract: ProxiedContract): Promise<bigint | Obstacle> {
  const client = createDeployClient(options)
  return withChainFaults(options, async () => {
    if (await hasCode(client, contract.address)) return 0n
    if (!(await hasCode(client, CREATE2_PROXY)))
      return {
        problem: `This chain lacks the deterministic deployment proxy at ${CREATE2_PROXY}, which creates ${contract.name}.`,
        remedy: (await detectRevive(`eip155:${await client.getChainId()}`, client))
          ? REVIVE_PROXY_REMEDY
          : 'Deploy the proxy as github.com/Arachnid/deterministic-deployment-proxy describes, then try again.',
      }
    const request = { from: privateKeyToAddress(options.deployerKey), ...contract.call }
    try {
      const gas = hexToBigInt(await client.request({ method: 'eth_estimateGas', params: [request] }))
      const limit = (await client.request({ method: 'eth_getBlockByNumber', params: ['latest', false] }))?.gasLimit
      if (!limit || gas <= hexToBigInt(limit)) return gas
      return tooLargeObstacle(
        contract,
        `it needs ${gas.toLocaleString('en-US')} gas, and a block holds ${hexToBigInt(limit).toLocaleString('en-US')}`,
      )
    } catch (error) {
      const refusal = readRpcError(error)
      if (!refusal || !(isRevert(refusal) || TOO_LARGE.test(refusal.message))) throw error
      return tooLargeObstacle(contract, redactApiKeys(refusal.message, [options.rpcUrl]))
    }
  })
}

/**
 * Creates a contract unless its address has code, whoever put it there. Returns null once it exists, or else the obstacle.
 * @throws {Fault} `deploy_failed` when the creation cannot be sent (for example without funds) or is not mined in time;
 * `chain_unreachable`, `chain_refused`, and the faults of `meter`.
 * @example await deployProxied({ rpcUrl, deployerKey }, secondAnchor()) // null
 */
export async function deployProxied(options: DeployerOptions, contract: ProxiedContract, meter?: FeeMeter): Promise<Obstacle | null> {
  const estimate = await estimateProxied(options, contract)
  if (estimate === 0n) return null
  if (typeof estimate !== 'bigint') return estimate
  const client = createDeployClient(options)
  return withChainFaults(options, async () => {
    try {
      const { status, transactionHash } = await sendCreation(client, options, contract.name, contract.call, meter)
      // The proxy also reverts if someone else has just created the contract.
      if (status === '0x1' || (await hasCode(client, contract.address))) return null
      return tooLargeObstacle(contract, `transaction ${transactionHash} reverted`)
    } catch (error) {
      const refusal = error instanceof Fault ? readRpcError(error.cause) : null
      if (!refusal || !TOO_LARGE.test(refusal.message)) throw error
      return tooLargeObstacle(contract, redactApiKeys(refusal.message, [options.rpcUrl]))
    }
  })
}
