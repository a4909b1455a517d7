import { type Address, createPublicClient, type Hex, http, type PublicClient } from 'viem'
import { Fault } from '../../../../bricks/kit/fault'
import { readRpcError } from '../../../adapters/evm/rpc/rpc'
import { describeNetworkError } from '../../../adapters/json-rpc/network-errors'
import { UsageError } from '../../command'
import { oneLine } from '../../terminal/safe-console'

/** Candidates from evidence or an earlier result, which save searching the history. One is used only if its hash matches the chain’s state. */
export interface Hints {
  deployments: readonly { anchor: Address; deployment: Hex }[]
  committees: readonly (readonly Address[])[]
}

/** A connection to a chain. All state is read at `blockNumber`, so that the results are consistent. */
export interface ChainReader {
  client: PublicClient
  chain: string
  blockNumber: bigint
  timeMs: number
  hints: Hints
}

const MIN_SECRET_LENGTH = 4

export const lower = (hex: Hex): Hex => `0x${hex.slice(2).toLowerCase()}`

export const readCode = async ({ client, blockNumber }: ChainReader, address: Address): Promise<Hex> =>
  lower((await client.getCode({ address, blockNumber })) ?? '0x')

/** Runs `work` at the latest block of a node. @throws {Fault} `chain_refused` or `chain_unreachable`, without any part of the URL. */
export async function withChainReader<Result>(url: string, hints: Hints, work: (reader: ChainReader) => Promise<Result>): Promise<Result> {
  if (!/^https?:\/\//i.test(url) || !URL.canParse(url)) throw new UsageError('--rpc takes the http:// or https:// URL of an EVM node.')
  // With CCIP Read, an inspected contract could make this machine request any URL.
  const client = createPublicClient({ transport: http(url, { retryCount: 2, retryDelay: 400 }), ccipRead: false })
  try {
    const [id, head] = await Promise.all([client.getChainId(), client.getBlock()])
    return await work({ client, hints, chain: `eip155:${id}`, blockNumber: head.number, timeMs: Number(head.timestamp) * 1000 })
  } catch (error) {
    const refusal = readRpcError(error)
    const remedy = 'Nothing was checked. Try again, or give --rpc another node of this chain.'
    if (refusal)
      throw new Fault('chain_refused', `The RPC node refused a request: ${redact(refusal.message, url)}`, { remedy, retry: true })
    throw new Fault('chain_unreachable', `The RPC node ${redact(describeNetworkError(error), url)}.`, { remedy, retry: true })
  }
}

/** The output ends up in public CI logs, so short passwords and the host, in which some providers put the key, are removed too. */
function redact(text: string, url: string): string {
  const parts = url.split(/[/?&=:@#.]/).filter((part) => part.length >= MIN_SECRET_LENGTH)
  return oneLine(parts.toSorted((a, b) => b.length - a.length).reduce((rest, part) => rest.replaceAll(part, '…'), text))
}
