import { concat, getCreate2Address, type Hex, zeroHash } from 'viem'
import { CREATE2_PROXY } from '../../../contracts/create2-proxy'
import { SAMPLE_CONSUMERS_CHAIN } from '../../../contracts/sample-addresses'
import { demoMarketBytecode, sampleConsumersBytecode, samplePayoutBytecode } from '../../../contracts/samples/bytecode.gen'
import { createRandomnessCall, randomnessAddress } from '../../../protocol/settle/answers/answer-contracts'
import { createDeployClient, type DeployerOptions, withChainFaults } from '../deploy'
import { deployProxied, type Obstacle, type ProxiedContract } from '../proxied-contracts'

const proxied = (name: string, bytecode: Hex): ProxiedContract => ({
  name,
  address: getCreate2Address({ from: CREATE2_PROXY, salt: zeroHash, bytecode }),
  call: { to: CREATE2_PROXY, data: concat([zeroHash, bytecode]) },
})

/** The contract whose constructor creates all sample consumers except the payout, in one transaction. */
export const sampleConsumers = (): ProxiedContract => proxied('the sample consumers', sampleConsumersBytecode)

/** The factory whose constructor creates the demo token, its pools and the demo vault, in one transaction. */
export const demoMarket = (): ProxiedContract => proxied('the demo token', demoMarketBytecode)

const localRandomness = (): ProxiedContract => ({
  name: 'the randomness contract',
  address: randomnessAddress(SAMPLE_CONSUMERS_CHAIN),
  call: createRandomnessCall(SAMPLE_CONSUMERS_CHAIN),
})

/**
 * Deploys the sample consumers, the demo beacon’s `Randomness` contract and the demo token, unless they exist. Does nothing unless the chain
 * has the local chain’s id. Returns an `Obstacle` if they cannot be deployed there.
 * @throws {Fault} `deploy_failed`, `chain_unreachable`, `chain_refused`.
 */
export async function deploySampleConsumers(options: DeployerOptions): Promise<Obstacle | null> {
  const chainId = await withChainFaults(options, () => createDeployClient(options).getChainId())
  if (`eip155:${chainId}` !== SAMPLE_CONSUMERS_CHAIN) return null
  return (
    (await deployProxied(options, sampleConsumers())) ??
    (await deployProxied(options, localRandomness())) ??
    (await deployProxied(options, demoMarket())) ??
    deployProxied(options, proxied('the sample payout', samplePayoutBytecode))
  )
}
