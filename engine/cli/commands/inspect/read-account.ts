import { type Address, BaseError, HttpRequestError, keccak256, pad, parseAbi, slice, TimeoutError, zeroAddress } from 'viem'
import { isRevert } from '../../../adapters/evm/reverts'
import { readRpcError } from '../../../adapters/evm/rpc/rpc'
import { type ChainReader, lower, readCode } from './chain-reader'
import type { Account } from './inspection'

const safeAbi = parseAbi([
  'function getThreshold() view returns (uint256)',
  'function getOwners() view returns (address[])',
  'function getModulesPaginated(address start, uint256 pageSize) view returns (address[], address)',
])
/** The head of a Safe’s linked list of modules. */
const SENTINEL = pad('0x01', { size: 20 })
const MAX_MODULES = 100n
/** The code of a key that has delegated to a contract (EIP-7702). The key can still act alone, whatever that contract reports. */
const DELEGATION_PREFIX = '0xef0100'

/** Says what kind of account an address is. */
export async function readAccount(reader: ChainReader, address: Address): Promise<Account> {
  const { client, blockNumber } = reader
  if (address === zeroAddress) return { kind: 'nobody', address }
  const code = await readCode(reader, address)
  if (code === '0x') return { kind: (await client.getTransactionCount({ address, blockNumber })) > 0 ? 'key' : 'unused', address }
  const codeHash = keccak256(code)
  if (code.startsWith(DELEGATION_PREFIX)) return { kind: 'delegated_key', address, codeHash }
  return (await readSafe(reader, address).catch(rethrowNodeError)) ?? { kind: 'contract', address, codeHash }
}

async function readSafe({ client, blockNumber }: ChainReader, address: Address): Promise<Account | undefined> {
  const at = { address, abi: safeAbi, blockNumber }
  const threshold = await client.readContract({ ...at, functionName: 'getThreshold' })
  const [owners, [modules], firstSlot] = await Promise.all([
    client.readContract({ ...at, functionName: 'getOwners' }),
    client.readContract({ ...at, functionName: 'getModulesPaginated', args: [SENTINEL, MAX_MODULES] }),
    client.getStorageAt({ address, slot: '0x0', blockNumber }),
  ])
  if (threshold < 1n || threshold > owners.length) return undefined
  const singleton = slice(pad(firstSlot ?? '0x'), 12)
  return {
    kind: 'safe',
    address,
    threshold: Number(threshold),
    owners: owners.map(lower).sort(),
    modules: modules.map(lower).sort(),
    singleton,
  }
}

/** A revert or a result that cannot be decoded means that a contract is not a Safe. A failure of the node says nothing about it. */
function rethrowNodeError(error: unknown): undefined {
  const refusal = readRpcError(error)
  const isNetworkError =
    error instanceof BaseError && error.walk((cause) => cause instanceof HttpRequestError || cause instanceof TimeoutError)
  if (refusal ? !isRevert(refusal) : isNetworkError) throw error
  return undefined
}
