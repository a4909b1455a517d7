import { type Address, type Hex, hexToBigInt, numberToHex, type PublicClient, size } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { Fault } from '../../../bricks/kit/fault'
import { usualUpdateOf } from '../../protocol/settle/funding'
import { creationResources } from '../../protocol/settle/resources'
import { measureSchedule, scaledSchedule } from '../../protocol/settle/schedule-probe'
import { checkWork, FEE_LIMIT_FACTOR, relayerWork } from '../../protocol/settle/setup-work'
import { readSurcharges, type Work } from '../../protocol/settle/surcharges'
import { costWei } from '../../protocol/settle/write-cost'
import { isRateLimitError } from '../json-rpc/node-limits'
import { redactApiKeys } from '../json-rpc/node-urls'
import {
  anchorData,
  createDeployClient,
  type DeployConnection,
  type DeployerOptions,
  type DeployOptions,
  factoryData,
  findContracts,
  withChainFaults,
} from './deploy'
import { checkOpcodes } from './features'
import { readMarket } from './fee-market'
import { offerFees, scale } from './fees'
import { estimateProxied, secondAnchor, TOO_LARGE } from './proxied-contracts'
import { isRevert } from './reverts'
import { readRpcError } from './rpc/rpc'

/** An account that pays for gas on a chain, with the balance it needs before the chain can be used. */
export interface AccountToFund {
  /** The deployer creates the contracts once, and pays for `phat check-chain`. The relayer submits the reports that workers agree on. */
  role: 'deployer' | 'relayer'
  address: Address
  balanceWei: bigint
  /** The required balance at the current gas price, plus a safety margin. It is 0 for a deployer whose contracts already exist. */
  neededWei: bigint
  /** A smaller balance with which the setup starts too, although little is left afterwards. */
  minimumWei?: bigint
}

const ANCHOR_CREATION = creationResources({ gas: 2_221_000, calldataBytes: 11_100, codeBytes: 9_677, codeUploads: 1, slots: 2 })
/** The most gas that Geth gives a simulation by default. */
const MAX_SIMULATED_GAS = 50_000_000n
const SAFETY_MARGIN = 1.25
/** How nodes report an opcode that the chain lacks: Geth and Besu, revm, Nethermind, and Frontier. */
const INVALID_OPCODE = /invalid ?opcode|NotActivated|OpcodeNotFound|bad ?instruction|InvalidCode/i

type WithChain = { chain: NonNullable<DeployConnection['chain']> & { id?: string } }

/**
 * Estimates the balances that the deployer and the relayer need on a chain, for both generations of contracts. It sends no transaction.
 * @throws {Fault} `chain_unsupported` if no funds would get the contracts deployed; `chain_unreachable` or `chain_refused` when an RPC request fails.
 */
export async function accountsToFund(options: DeployOptions & WithChain & { relayer: Address }): Promise<[AccountToFund, AccountToFund]> {
  const { relayer } = options
  const client = createDeployClient(options)
  const deployer = privateKeyToAccount(options.deployerKey).address
  const estimate = (data: Hex) => estimateCreation(client, options, { from: deployer, data })
  await checkOpcodes(client)
  return withChainFaults(options, async () => {
    const [found, deployerWei, relayerWei, costOf, anchorGas] = await Promise.all([
      findContracts(options),
      client.getBalance({ address: deployer }),
      client.getBalance({ address: relayer }),
      readPrices(options, client),
      estimate(anchorData(options)),
    ])
    // The anchor is larger, so its error comes first.
    const factoryGas = await estimate(factoryData(relayer))
    const anchorV2Wei = await anchorV2Cost(options, costOf)
    const anchorWei = found.anchor ? 0n : costOf(creationWork(anchorGas, anchorData(options)))
    const factoryWei = found.feedFactory ? 0n : costOf(creationWork(factoryGas, factoryData(relayer)))
    const { id } = options.chain
    const measured = await measureSchedule((call) => estimateOrNull(client, { ...call, from: deployer }))
    const metering = { id, schedule: measured ?? scaledSchedule(id, ANCHOR_CREATION, anchorGas) }
    // A check starts only if the deployer has its whole fee limit.
    const checkWei =
      found.anchor && found.feedFactory ? 0n : FEE_LIMIT_FACTOR * costOf(checkWork(metering, options.registrars.length, 2).reserved)
    const contractsWei = anchorWei + factoryWei + anchorV2Wei
    return [
      { role: 'deployer', address: deployer, balanceWei: deployerWei, neededWei: contractsWei + checkWei, minimumWei: contractsWei },
      {
        role: 'relayer',
        address: relayer,
        balanceWei: relayerWei,
        neededWei: costOf(relayerWork(metering, options.registrars.length)),
      },
    ]
  })
}

/** Estimates the gas of creating a contract. @throws {Fault} `chain_unsupported` if the creation fails in the EVM or is too large. */
async function estimateCreation(
  client: PublicClient,
  { rpcUrl }: DeployConnection,
  request: { from: Address; data: Hex },
): Promise<bigint> {
  const unsupported = (why: string) =>
    new Fault('chain_unsupported', `The contracts cannot be deployed: ${why}. Do not send funds.`, {
      remedy: `Check that the chain has the Cancun upgrade, allows transactions of 3 million gas (16 million under Glamsterdam), and lets ${request.from} create contracts. Then try again.`,
    })
  const gas = await client.request({ method: 'eth_estimateGas', params: [request] }).catch(async (error: unknown) => {
    const refusal = readRpcError(error)
    if (!refusal || isRateLimitError(refusal)) throw error
    if (!isRevert(refusal) && !TOO_LARGE.test(refusal.message) && !INVALID_OPCODE.test(refusal.message)) throw error
    await checkBlockGasLimit(client, request)
    throw unsupported(`a simulation of their creation failed with “${redactApiKeys(refusal.message, [rpcUrl])}”`)
  })
  return hexToBigInt(gas)
}

/** Runs `eth_estimateGas`, and returns null if the node refuses the call. */
async function estimateOrNull(
  client: PublicClient,
  request: { from: Address; to?: Address; data: Hex; gas?: Hex },
): Promise<number | null> {
  try {
    return Number(await client.request({ method: 'eth_estimateGas', params: [request] }))
  } catch (error) {
    const refusal = readRpcError(error)
    if (!refusal || isRateLimitError(refusal)) throw error
    return null
  }
}

/**
 * Checks whether a creation has failed only because an estimate ends at the block’s gas limit, unless the request has a higher one.
 * @throws {Fault} `chain_unsupported` if so.
 */
async function checkBlockGasLimit(client: PublicClient, request: { from: Address; data: Hex }): Promise<void> {
  const gas = await estimateOrNull(client, { ...request, gas: numberToHex(MAX_SIMULATED_GAS) })
  const limit = (await client.request({ method: 'eth_getBlockByNumber', params: ['latest', false] }))?.gasLimit
  if (gas === null || !limit || gas <= Number(limit)) return
  const amounts = `creating one needs ${gas.toLocaleString('en-US')} gas, and a block holds ${Number(limit).toLocaleString('en-US')}`
  throw new Fault('chain_unsupported', `The contracts cannot be deployed: ${amounts}. Do not send funds.`, {
    remedy: 'Raise the chain’s block gas limit, then try again. For geth --dev, start a new chain with --dev.gaslimit 60000000.',
  })
}

/**
 * Estimates the balance that the deployer needs for the second-generation anchor alone. It is 0 if that anchor exists, or the chain cannot
 * support it.
 * @throws {Fault} `chain_unreachable` or `chain_refused` when an RPC request fails.
 */
export function secondAnchorFunding(options: DeployerOptions & WithChain): Promise<[AccountToFund]> {
  const client = createDeployClient(options)
  const { address } = privateKeyToAccount(options.deployerKey)
  return withChainFaults(options, async () => {
    const [balanceWei, costOf] = await Promise.all([client.getBalance({ address }), readPrices(options, client)])
    return [{ role: 'deployer', address, balanceWei, neededWei: await anchorV2Cost(options, costOf) }]
  })
}

/** Estimates the fee of one feed update at the current prices. */
export async function estimateUpdateFee(options: DeployConnection & WithChain): Promise<bigint> {
  const client = createDeployClient(options)
  const [gasPriceWei, surcharges] = await Promise.all([client.getGasPrice(), readSurcharges((call) => callOrNull(client, call))])
  return costWei(usualUpdateOf({ id: options.chain.id }), gasPriceWei, surcharges)
}

/** Returns the fee of transactions at the current prices, with the safety margin. */
type CostOf = (work: Work) => bigint

const creationWork = (gas: bigint, data: Hex): Work => ({ gas: Number(gas), bytes: size(data), transactions: 1 })

async function readPrices({ chain }: WithChain, client: PublicClient): Promise<CostOf> {
  const [market, surcharges] = await Promise.all([readMarket(chain, client), readSurcharges((call) => callOrNull(client, call))])
  const { maxFeePerGasWei } = offerFees(chain, market)
  return (work) => scale(costWei(work, maxFeePerGasWei, surcharges), SAFETY_MARGIN)
}

async function anchorV2Cost(options: DeployerOptions, costOf: CostOf): Promise<bigint> {
  const contract = secondAnchor()
  const gas = await estimateProxied(options, contract)
  return typeof gas === 'bigint' && gas > 0n ? costOf(creationWork(gas, contract.call.data)) : 0n
}

/** Runs `eth_call`, and returns null if it reverts. */
async function callOrNull(client: PublicClient, call: { to: Address; data: Hex }): Promise<Hex | null> {
  try {
    return await client.request({ method: 'eth_call', params: [call, 'latest'] })
  } catch (error) {
    const refusal = readRpcError(error)
    if (refusal && isRevert(refusal)) return null
    throw error
  }
}

/**
 * Reads the accounts’ balances, in wei. This is the only request that is repeated while waiting for funds to arrive.
 * @throws {Fault} `chain_unreachable` or `chain_refused` when an RPC request fails.
 */
export async function readBalances(connection: DeployConnection, accounts: readonly { address: Address }[]): Promise<bigint[]> {
  const client = createDeployClient(connection)
  return withChainFaults(connection, () => Promise.all(accounts.map(({ address }) => client.getBalance({ address }))))
}
