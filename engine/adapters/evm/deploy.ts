import { setTimeout as sleep } from 'node:timers/promises'
import {
  type Address,
  createPublicClient,
  encodeDeployData,
  getAddress,
  getContractAddress,
  type Hex,
  http,
  type PublicClient,
  parseEther,
  type RpcTransactionReceipt,
  size,
} from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { Fault } from '../../../bricks/kit/fault'
import { feedFactoryAbi, oracleAnchorAbi } from '../../contracts/abi.gen'
import { feedFactoryBytecode, oracleAnchorBytecode } from '../../contracts/bytecode.gen'
import { feedFactoryDeployed, oracleAnchorDeployed } from '../../contracts/deployed.gen'
import type { ChainSettings, SignedTransaction } from '../../interfaces/chain'
import { broadcastToFit } from '../../protocol/settle/rejections/broadcast-to-fit'
import { TransactionRejected } from '../../protocol/settle/rejections/rejected'
import { packSigners } from '../../protocol/settle/signers'
import { toNodeRejection } from './broadcast'
import { payerOf } from './payer'
import { readRpcError, toChainFault } from './rpc/rpc'
import { createSender } from './transactions'

/** The addresses of the anchor and the feed factory on one chain. */
export interface DeployedContracts {
  anchor: Address
  feedFactory: Address
}

/** How to connect to the chain on which contracts are deployed. */
export interface DeployConnection {
  rpcUrl: string
  /** Replaces the global `fetch`. */
  fetch?: typeof fetch
  /** The chain’s name, block time and fee settings. Defaults to those of a local chain. */
  chain?: Pick<ChainSettings, 'name' | 'blockTimeMs' | 'fees' | 'local'>
}

/** Accounts for the fee of one transaction. */
export interface FeeMeter {
  /** Called before the transaction is sent, with the most that it can cost. A rejection prevents the sending. */
  reserve(nonce: number, maxFeeWei: bigint): Promise<void>
  /** Called once the transaction is mined, with its actual fee. */
  record(nonce: number, feeWei: bigint): Promise<void>
}

/** The deployer’s key and the anchor’s constructor arguments. */
export interface DeployOptions extends DeployConnection {
  deployerKey: Hex
  /** Addresses that attest a deployment’s first signer set and any recovery. A majority of them must sign. */
  registrars: readonly Address[]
  pauser: Address
  recoveryDelayS: number
  /** Contract addresses from an earlier start. They are reused only if the expected code is still there. */
  known?: DeployedContracts
  /** Returns the meter that limits what the creation of a contract may spend. */
  meterFor?: (contract: 'anchor' | 'factory') => FeeMeter
}

const localChain: NonNullable<DeployConnection['chain']> = {
  name: 'The chain',
  blockTimeMs: 200,
  fees: { kind: 'eip1559', multiplier: 2, capWei: 500_000_000_000n },
  local: true,
}

/** Creates an uncached viem client. It polls once per block but at most once a second, or every 50 ms on a local chain. */
export const createDeployClient = ({ rpcUrl, fetch, chain: { blockTimeMs, local } = localChain }: DeployConnection): PublicClient =>
  createPublicClient({
    transport: http(rpcUrl, fetch ? { fetchFn: fetch } : {}),
    pollingInterval: local ? 50 : Math.max(blockTimeMs, 1_000),
    cacheTime: 0,
  })

/** Existing contracts are searched for only among this many of the deployer’s first transactions. */
const MAX_SEARCHED_NONCES = 32
const RECEIPT_TIMEOUT_MS = 600_000
const RETRY_LATER_REMEDY = 'Start again later. Contracts that have been mined by then are reused.'

/**
 * Deploys the anchor and the feed factory. It is idempotent: contracts that this deployer already created are reused, even if an earlier
 * call was interrupted between the two.
 * @throws {Fault} `deploy_failed` when a creation cannot be sent (for example without funds), is not mined in time or reverts;
 * `chain_unreachable`, `chain_refused`.
 */
export async function deployContracts(options: DeployOptions): Promise<DeployedContracts> {
  const client = createDeployClient(options)
  const found = await findContracts(options)
  return withChainFaults(options, async () => {
    const { meterFor } = options
    const anchor = found.anchor ?? (await createContract(client, options, 'OracleAnchor', anchorData(options), meterFor?.('anchor')))
    const feedFactory =
      found.feedFactory ?? (await createContract(client, options, 'FeedFactory', factoryData(anchor), meterFor?.('factory')))
    return { anchor, feedFactory }
  })
}

/** Finds the contracts that are already deployed, checking first the `known` addresses and then those that the deployer created. */
export function findContracts(options: DeployOptions): Promise<Partial<DeployedContracts>> {
  const client = createDeployClient(options)
  return withChainFaults(options, async () => {
    const earlier = await listCreated(client, privateKeyToAccount(options.deployerKey).address)
    const anchor = await findFirst([options.known?.anchor, ...earlier], (address) => matchesAnchor(client, address, options))
    if (!anchor) return {}
    const feedFactory = await findFirst([options.known?.feedFactory, ...earlier], (address) => matchesFactory(client, address, anchor))
    return feedFactory ? { anchor, feedFactory } : { anchor }
  })
}

/** Runs RPC requests and converts any error to a Fault, because viem’s error messages contain the RPC URL with its API key. */
export const withChainFaults = <T>({ rpcUrl, chain: { name } = localChain }: DeployConnection, request: () => Promise<T>): Promise<T> =>
  request().catch((error: unknown) => {
    throw toChainFault({ name, rpcUrls: [rpcUrl] }, error)
  })

/** Encodes the transaction data that deploys the anchor. */
export const anchorData = ({ registrars, pauser, recoveryDelayS }: Pick<DeployOptions, 'registrars' | 'pauser' | 'recoveryDelayS'>): Hex =>
  encodeDeployData({
    abi: oracleAnchorAbi,
    bytecode: oracleAnchorBytecode,
    args: [sortAddresses(registrars), pauser, BigInt(recoveryDelayS)],
  })

/** Encodes the transaction data that deploys the feed factory for an anchor. */
export const factoryData = (anchor: Address): Hex =>
  encodeDeployData({ abi: feedFactoryAbi, bytecode: feedFactoryBytecode, args: [anchor] })

/** Sets an account’s balance on a local chain. Works only on anvil. */
export async function fundLocal(rpcUrl: string, address: Address, wei: bigint = parseEther('10000')): Promise<void> {
  const client = createPublicClient({ transport: http(rpcUrl) })
  await client.request<{ Method: 'anvil_setBalance'; Parameters: [Address, Hex]; ReturnType: null }>({
    method: 'anvil_setBalance',
    params: [address, `0x${wei.toString(16)}`],
  })
}

/** Whether on-chain `code` equals the compiled runtime bytecode, ignoring the immutables that the constructor filled in. */
export function matchesCode(
  code: Hex | undefined,
  deployed: { code: Hex; immutables: readonly { start: number; length: number }[] },
): boolean {
  if (code === undefined || size(code) !== size(deployed.code)) return false
  const masked = deployed.immutables.reduce((text, { start, length }) => {
    const from = 2 + start * 2
    return text.slice(0, from) + '0'.repeat(length * 2) + text.slice(from + length * 2)
  }, code.toLowerCase())
  return masked === deployed.code
}

async function matchesAnchor(client: PublicClient, address: Address, options: DeployOptions): Promise<boolean> {
  if (!matchesCode(await client.getCode({ address }), oracleAnchorDeployed)) return false
  const at = { address, abi: oracleAnchorAbi } as const
  const [registrars, pauser, delayS] = await Promise.all([
    client.readContract({ ...at, functionName: 'registrars' }),
    client.readContract({ ...at, functionName: 'pauser' }),
    client.readContract({ ...at, functionName: 'recoveryDelayS' }),
  ])
  const samePauser = pauser.toLowerCase() === options.pauser.toLowerCase()
  return registrars === packSigners(options.registrars) && samePauser && delayS === BigInt(options.recoveryDelayS)
}

async function matchesFactory(client: PublicClient, address: Address, anchor: Address): Promise<boolean> {
  if (!matchesCode(await client.getCode({ address }), feedFactoryDeployed)) return false
  const used = await client.readContract({ address, abi: feedFactoryAbi, functionName: 'anchor' })
  return used.toLowerCase() === anchor.toLowerCase()
}

/** Computes the CREATE address for each of the deployer’s first nonces. An address has no code if its transaction created no contract. */
export async function listCreated(client: PublicClient, from: Address): Promise<Address[]> {
  const sent = Math.min(await client.getTransactionCount({ address: from }), MAX_SEARCHED_NONCES)
  return Array.from({ length: sent }, (_, nonce) => getContractAddress({ from, nonce: BigInt(nonce) }))
}

/** Returns the first candidate address for which `matches` is true. Undefined candidates are skipped. */
export async function findFirst(candidates: (Address | undefined)[], matches: (address: Address) => Promise<boolean>) {
  for (const address of candidates) if (address && (await matches(address))) return address
  return undefined
}

/** The deployer’s key, and the chain on which it sends transactions. */
export type DeployerOptions = Pick<DeployOptions, 'rpcUrl' | 'fetch' | 'chain' | 'deployerKey'>

/** Deploys one contract, waits until it is mined and returns its address. @throws {Fault} `deploy_failed`. */
export async function createContract(
  client: PublicClient,
  options: DeployerOptions,
  name: string,
  data: Hex,
  meter?: FeeMeter,
): Promise<Address> {
  const receipt = await sendCreation(client, options, name, { data }, meter)
  if (receipt.status === '0x1' && receipt.contractAddress) return getAddress(receipt.contractAddress)
  throw new Fault('deploy_failed', `Creating ${name} was mined in ${receipt.transactionHash} but reverted.`, {
    remedy: 'Check that the chain has the Cancun upgrade and that the registrars are different addresses.',
  })
}

/** Sends a transaction that creates a contract, directly or through a factory at `to`, and returns its receipt. @throws {Fault} `deploy_failed`. */
export async function sendCreation(
  client: PublicClient,
  { deployerKey, rpcUrl, chain = localChain }: DeployerOptions,
  name: string,
  call: { to?: Address; data: Hex },
  meter?: FeeMeter,
): Promise<RpcTransactionReceipt> {
  const payer = payerOf(deployerKey)
  const settings = { ...chain, id: `eip155:${await client.getChainId()}`, rpcUrls: [rpcUrl], gas: { estimateMultiplier: 1 } }
  const sender = createSender(settings, client, payer)
  // Use the mined nonce, not the pending one. Queueing behind an earlier attempt that is still pending would pay for both.
  const nonce = await sender.nonce(payer.address, 'latest')
  const refuse = async (error: unknown): Promise<never> => {
    const said = readRpcError(error)?.message
    const rejection = said === undefined ? undefined : toNodeRejection(said, [rpcUrl])
    const fault = rejection ? new TransactionRejected({ chain: chain.name, account: payer.address }, [rejection], error) : error
    if (!(fault instanceof TransactionRejected)) throw fault
    throw creationRejected(`${payer.address}, who has ${await client.getBalance({ address: payer.address })} wei,`, name, fault)
  }
  const gas = await client.estimateGas({ account: payer.address, ...call }).catch(refuse)
  const hashes: Hex[] = []
  async function record(tx: SignedTransaction) {
    await meter?.reserve(nonce, tx.gas * tx.maxFeePerGasWei)
    hashes.push(tx.hash)
  }
  const signed = await sender.sign({ ...call, gas }, nonce)
  await record(signed)
  const { hash } = await broadcastToFit(sender, signed, record).catch(refuse)
  const receipt = await awaitReceipt(client, hashes)
  if (!receipt)
    throw new Fault('deploy_failed', `Creating ${name} was sent as ${hash}, and ${chain.name} has not mined it yet.`, {
      remedy: RETRY_LATER_REMEDY,
    })
  await meter?.record(nonce, BigInt(receipt.gasUsed) * BigInt(receipt.effectiveGasPrice))
  return receipt
}

function creationRejected(deployer: string, name: string, { rejection, message, remedy, cause }: TransactionRejected): Fault {
  const isPending = rejection.class === 'nonce_used' || rejection.class === 'replacement_underpriced'
  const why = rejection.class === 'unfunded' ? 'has insufficient funds to' : 'could not'
  return new Fault('deploy_failed', `The deployer ${deployer} ${why} create ${name}. ${message}`, {
    remedy: isPending ? RETRY_LATER_REMEDY : remedy,
    cause,
  })
}

/** Polls for the receipt of one of a nonce’s transactions. Returns null if there is none after `RECEIPT_TIMEOUT_MS`. */
async function awaitReceipt(client: PublicClient, hashes: readonly Hex[]) {
  for (const fromMs = performance.now(); performance.now() - fromMs < RECEIPT_TIMEOUT_MS; await sleep(client.pollingInterval))
    for (const hash of hashes) {
      const receipt = await client.request({ method: 'eth_getTransactionReceipt', params: [hash] }).catch((error: unknown) => {
        // Geth responds with an error while it is still indexing transactions.
        if (readRpcError(error)) return null
        throw error
      })
      if (receipt) return receipt
    }
  return null
}

/** Sorts addresses in ascending order, which the anchor’s constructor requires of the registrars. */
function sortAddresses(addresses: readonly Address[]): Address[] {
  return [...addresses].sort((a, b) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1))
}
