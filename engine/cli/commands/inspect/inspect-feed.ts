import { type Address, encodeEventTopics, formatLog, type Hex, parseEventLogs, type RpcLog, slice } from 'viem'
import { matchesCode } from '../../../adapters/evm/deploy'
import { anchorAbi, feedAbi } from '../../../contracts/abi.gen'
import { ANCHOR_ADDRESS } from '../../../contracts/addresses.gen'
import { forwarderDeployed } from '../../../contracts/deployed.gen'
import { forwarderAddress } from '../../../protocol/settle/addresses'
import { type ChainReader, lower, readCode } from './chain-reader'
import { findLog, readLogsAfter } from './history'
import type { Inspection, Writer } from './inspection'
import { readAccount } from './read-account'
import { isReleasedAnchor, readCommittees } from './read-committees'
import { type FeedState, readContracts } from './read-contracts'

/** The log of a feed’s latest value, and the deliveries that follow it in its transaction, if the node has the receipt. */
interface LastWrite {
  log: RpcLog
  deliveries: { anchor: Address; deployment: Hex; receiver: Address }[] | undefined
}

/** Reads everything that the chain shows about whom the reader of an address trusts. */
export async function inspectFeed(reader: ChainReader, address: Address): Promise<Inspection> {
  const { code, feed } = await readContracts(reader, address)
  const common = { chain: reader.chain, address, block: { number: Number(reader.blockNumber), timeMs: reader.timeMs }, code, terms: null }
  if (!feed) return { ...common, feed }
  const lastWrite = await findLastWrite(reader, address, feed)
  const writer = await readWriter(reader, feed.writer, lastWrite)
  const receivers = [address, feed.group?.address]
  const isByWriter =
    writer.kind === 'deployment' && lastWrite?.deliveries
      ? lastWrite.deliveries.some((one) => lower(forwarderAddress(one)) === writer.address && receivers.includes(one.receiver))
      : null
  return { ...common, feed: { ...feed, writer, value: feed.value && { ...feed.value, isByWriter } } }
}

async function findLastWrite(reader: ChainReader, address: Address, { value }: FeedState): Promise<LastWrite | undefined> {
  if (!value) return undefined
  const topics = encodeEventTopics({ abi: feedAbi, eventName: 'AnswerUpdated', args: { roundId: BigInt(value.round) } })
  const log = await findLog(reader, { address, topics, fromMs: value.updatedAtMs })
  if (!log) return undefined
  const logs = (await readLogsAfter(reader, log))?.map((one) => formatLog(one))
  const deliveries = (logs && parseEventLogs({ abi: anchorAbi, eventName: ['Settled', 'Redelivered'], logs }))
    ?.filter(({ args }) => !('delivered' in args) || args.delivered)
    .map(({ address: anchor, args }) => ({ anchor: lower(anchor), deployment: args.deployment, receiver: lower(args.receiver) }))
  return { log, deliveries }
}

/** A writer belongs to a deployment only if its address derives from that deployment and a released anchor. Any contract can emit events. */
async function readWriter(reader: ChainReader, address: Address, lastWrite: LastWrite | undefined): Promise<Writer> {
  const code = await readCode(reader, address)
  const account = matchesCode(code, forwarderDeployed) ? undefined : await readAccount(reader, address)
  // A forwarder has no code until its deployment’s first report.
  if (account && account.kind !== 'unused') return account
  const derives = (place: { anchor: Address; deployment: Hex }) => lower(forwarderAddress(place)) === address
  const known = [...reader.hints.deployments, ...(lastWrite?.deliveries ?? [])].find(derives)
  const [{ start, length }] = forwarderDeployed.immutables
  const anchor = known?.anchor ?? (account ? ANCHOR_ADDRESS : slice(code, start + length - 20, start + length))
  if (!(await isReleasedAnchor(reader, anchor))) return account ?? { kind: 'foreign_anchor', address, anchor }

  async function findBy(eventName: 'SetRegistered' | 'Settled') {
    const search = { address: anchor, topics: encodeEventTopics({ abi: anchorAbi, eventName }) }
    return (await findLog(reader, search, ({ topics: [, id] }) => id !== undefined && derives({ anchor, deployment: id })))?.topics[1]
  }
  const deployment = known?.deployment ?? (await findBy('SetRegistered')) ?? (account ? undefined : await findBy('Settled'))
  if (!deployment) return account ?? { kind: 'unknown_deployment', address, anchor }
  return {
    kind: 'deployment',
    address,
    anchor,
    deployment,
    committees: await readCommittees(reader, { anchor, deployment }, lastWrite?.log),
  }
}
