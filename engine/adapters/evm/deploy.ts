import { setTimeout as sleep } from 'node:timers/promises'
import {
  type Address,
  BaseError,
  createPublicClient,
  createWalletClient,
  encodeDeployData,
  getAddress,
  getContractAddress,
  type Hex,
  http,
  type PublicClient,
  parseEther,
  size,
} from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { Fault } from '../../../bricks/kit/fault'
import { feedFactoryAbi, oracleAnchorAbi } from '../../contracts/abi.gen'
import { feedFactoryBytecode, oracleAnchorBytecode } from '../../contracts/bytecode.gen'
import { feedFactoryDeployed, oracleAnchorDeployed } from '../../contracts/deployed.gen'
import { packSigners } from '../../settle/signers'
import type { ChainSettings } from '../../world/chain'
import { readMarket } from './fee-market'
import { offerFees } from './fees'
import { readRefusal, toChainFault, withoutKeys } from './rpc'

/** Where the contracts of one chain are. */
export interface DeployedContracts {
  anchor: Address
  feedFactory: Address
}

/** How a chain is reached that contracts are created on. */
export interface DeployPlace {
  rpcUrl: string
  /** Replaces the global `fetch`. */
  fetch?: typeof fetch
  /** How its gas is paid; when absent, as on a local chain. */
  chain?: Pick<ChainSettings, 'name' | 'blockTimeMs' | 'fees' | 'local'>
}

/** What the contracts are deployed with. */
export interface DeployOptions extends DeployPlace {
  deployerKey: Hex
  /** Keys that attest first sets and recoveries; a majority of them signs. */
  registrars: readonly Address[]
  pauser: Address
  recoveryDelayS: number
  /** Where they were found before; used only when the right code is still there. */
  known?: DeployedContracts
}

const localChain: NonNullable<DeployPlace['chain']> = {
  name: 'The chain',
  blockTimeMs: 200,
  fees: { kind: 'eip1559', multiplier: 2, capWei: 500_000_000_000n },
  local: true,
}

/** Asks a chain’s node, and looks for what is awaited once a block. */
export const clientOf = ({ rpcUrl, fetch, chain: { blockTimeMs, local } = localChain }: DeployPlace): PublicClient =>
  createPublicClient({
    transport: http(rpcUrl, fetch ? { fetchFn: fetch } : {}),
    pollingInterval: local ? 50 : Math.max(blockTimeMs, 1_000),
    cacheTime: 0,
  })

/** A deployer with more transactions than this is searched no further back. */
const searchedNonces = 32
const minedWithinMs = 600_000
const later = 'Start again in a while: what was mined by then is found.'

/**
 * Deploys the anchor and the feed factory, or finds the ones that an earlier call of this deployer left, even half done.
 * @throws a Fault `deploy_failed` when a creation cannot be sent, as without funds, or is mined but reverted; `chain_unreachable`, `chain_refused`.
 */
export async function deployContracts(options: DeployOptions): Promise<DeployedContracts> {
  const client = clientOf(options)
  const found = await findContracts(options)
  return asking(options, async () => {
    const anchor = found.anchor ?? (await create(client, options, 'OracleAnchor', anchorData(options)))
    return { anchor, feedFactory: found.feedFactory ?? (await create(client, options, 'FeedFactory', factoryData(anchor))) }
  })
}

/** Those of the contracts that stand already: where they were found before, or where this deployer created something. */
export function findContracts(options: DeployOptions): Promise<Partial<DeployedContracts>> {
  const client = clientOf(options)
  return asking(options, async () => {
    const earlier = await listCreated(client, privateKeyToAccount(options.deployerKey).address)
    const anchor = await findFirst([options.known?.anchor, ...earlier], (address) => matchesAnchor(client, address, options))
    if (!anchor) return {}
    const feedFactory = await findFirst([options.known?.feedFactory, ...earlier], (address) => matchesFactory(client, address, anchor))
    return feedFactory ? { anchor, feedFactory } : { anchor }
  })
}

/** Turns what fails into a Fault: the library’s errors repeat the RPC address with its key. */
export const asking = <T>({ rpcUrl, chain: { name } = localChain }: DeployPlace, ask: () => Promise<T>): Promise<T> =>
  ask().catch((error: unknown) => {
    throw toChainFault({ name, rpcUrls: [rpcUrl] }, error)
  })

/** What creates the anchor. */
export const anchorData = ({ registrars, pauser, recoveryDelayS }: Pick<DeployOptions, 'registrars' | 'pauser' | 'recoveryDelayS'>): Hex =>
  encodeDeployData({
    abi: oracleAnchorAbi,
    bytecode: oracleAnchorBytecode,
    args: [inOrder(registrars), pauser, BigInt(recoveryDelayS)],
  })

/** What creates the feed factory of an anchor. */
export const factoryData = (anchor: Address): Hex =>
  encodeDeployData({ abi: feedFactoryAbi, bytecode: feedFactoryBytecode, args: [anchor] })

/** Gives an account of a local chain test money. Works on anvil only. */
export async function fundLocal(rpcUrl: string, address: Address, wei: bigint = parseEther('10000')): Promise<void> {
  const client = createPublicClient({ transport: http(rpcUrl) })
  await client.request<{ Method: 'anvil_setBalance'; Parameters: [Address, Hex]; ReturnType: null }>({
    method: 'anvil_setBalance',
    params: [address, `0x${wei.toString(16)}`],
  })
}

/** Whether `code` is what the compiler made, whatever the constructor put in place of the immutables. */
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

/** Addresses that the deployer’s first transactions created, if they created anything. */
export async function listCreated(client: PublicClient, from: Address): Promise<Address[]> {
  const sent = Math.min(await client.getTransactionCount({ address: from }), searchedNonces)
  return Array.from({ length: sent }, (_, nonce) => getContractAddress({ from, nonce: BigInt(nonce) }))
}

/** The first of several addresses where the right contract stands. */
export async function findFirst(candidates: (Address | undefined)[], matches: (address: Address) => Promise<boolean>) {
  for (const address of candidates) if (address && (await matches(address))) return address
  return undefined
}

/** Creates a contract. @throws a Fault `deploy_failed`. */
export async function create(
  client: PublicClient,
  { deployerKey, rpcUrl, fetch, chain = localChain }: Pick<DeployOptions, 'rpcUrl' | 'fetch' | 'chain' | 'deployerKey'>,
  name: string,
  data: Hex,
): Promise<Address> {
  const account = privateKeyToAccount(deployerKey)
  const wallet = createWalletClient({ account, transport: http(rpcUrl, fetch ? { fetchFn: fetch } : {}) })
  const { maxFeePerGasWei: maxFeePerGas, maxPriorityFeePerGasWei: maxPriorityFeePerGas } = offerFees(chain, await readMarket(chain, client))
  const fees = chain.fees.kind === 'legacy' ? { gasPrice: maxFeePerGas } : { maxFeePerGas, maxPriorityFeePerGas }
  // Not behind one that waits: an earlier attempt’s would be paid for as well.
  const nonce = await client.getTransactionCount({ address: account.address, blockTag: 'latest' })
  const hash = await wallet.sendTransaction({ data, nonce, chain: null, ...fees }).catch(async (cause) => {
    const balanceWei = await client.getBalance({ address: account.address })
    const why = withoutKeys(String(cause instanceof BaseError ? cause.details : cause), [rpcUrl])
    throw new Fault('deploy_failed', `The deployer ${account.address}, who has ${balanceWei} wei, could not create ${name}: ${why}`, {
      remedy: /already|underpriced|nonce/i.test(why) ? later : 'Send it funds on this chain, and start again.',
      cause,
    })
  })
  const receipt = await awaitReceipt(client, hash)
  if (!receipt)
    throw new Fault('deploy_failed', `Creating ${name} was sent as ${hash}, and ${chain.name} has not mined it yet.`, { remedy: later })
  if (receipt.status === '0x1' && receipt.contractAddress) return getAddress(receipt.contractAddress)
  throw new Fault('deploy_failed', `Creating ${name} was mined in ${hash} but reverted.`, {
    remedy: 'Check that the chain runs the Prague rules and that the registrars are different addresses.',
  })
}

/** Null when none has come in time. */
async function awaitReceipt(client: PublicClient, hash: Hex) {
  for (const fromMs = performance.now(); performance.now() - fromMs < minedWithinMs; await sleep(client.pollingInterval)) {
    const receipt = await client.request({ method: 'eth_getTransactionReceipt', params: [hash] }).catch((error: unknown) => {
      // Geth refuses while it builds its index.
      if (readRefusal(error)) return null
      throw error
    })
    if (receipt) return receipt
  }
  return null
}

/** The constructor wants registrars ascending. */
function inOrder(addresses: readonly Address[]): Address[] {
  return [...addresses].sort((a, b) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1))
}
