import { type Address, encodeEventTopics, type Hex, keccak256, type RpcLog } from 'viem'
import { matchesCode } from '../../../adapters/evm/deploy'
import { anchorAbi, oracleAnchorAbi } from '../../../contracts/abi.gen'
import { ANCHOR_ADDRESS } from '../../../contracts/addresses.gen'
import { anchorDeployed, oracleAnchorDeployed } from '../../../contracts/deployed.gen'
import { maxSigners } from '../../../protocol/settle/signers'
import { type ChainReader, lower, readCode } from './chain-reader'
import { findLog, readCalldata } from './history'
import type { Committee, Committees } from './inspection'

const MAX_EARLIER_VERSIONS = 100

type Place = { anchor: Address; deployment: Hex }

/**
 * Whether an address has a released anchor. The second generation counts only at its own address, which commits to its constructor. A copy
 * elsewhere could have been created with committees in its storage.
 */
export const isReleasedAnchor = async (reader: ChainReader, anchor: Address): Promise<boolean> =>
  matchesCode(await readCode(reader, anchor), anchor === ANCHOR_ADDRESS ? anchorDeployed : oracleAnchorDeployed)

export const readSet = ({ client, blockNumber }: ChainReader, { anchor, deployment }: Place, version: number) =>
  client.readContract({ address: anchor, abi: anchorAbi, blockNumber, functionName: 'setOf', args: [deployment, BigInt(version)] })

/** Reads every committee whose reports an anchor accepts for a deployment. The transaction of `lastWrite` may list the members. */
export async function readCommittees(reader: ChainReader, place: Place, lastWrite?: RpcLog): Promise<Committees> {
  const { client, blockNumber, timeMs, hints } = reader
  const { anchor, deployment } = place
  const at = { address: anchor, abi: anchorAbi, blockNumber }
  const [newest, maxValidityMs, firstGeneration] = await Promise.all([
    client.readContract({ ...at, functionName: 'currentVersion', args: [deployment] }).then(Number),
    client.readContract({ ...at, functionName: 'MAX_VALIDITY_MS' }),
    anchor === ANCHOR_ADDRESS ? null : readFirstGeneration(reader, place),
  ])

  // Committees have different validities, so one that has expired may follow one that has not.
  const accepted = []
  let isComplete = newest === 0
  for (let version = newest; !isComplete && newest - version <= MAX_EARLIER_VERSIONS; version--) {
    const set = await readSet(reader, place, version)
    if (version === newest || set.expiresAtMs === 0n || set.expiresAtMs >= timeMs) accepted.push({ version, ...set })
    isComplete = version === 1 || set.registeredAtMs + maxValidityMs < timeMs
  }

  const committees: Committee[] = []
  for (const { version, signersHash: hash, registeredAtMs, expiresAtMs } of isComplete ? accepted : accepted.slice(0, 1)) {
    if (hash === committees[0]?.hash) continue
    const topics = encodeEventTopics({ abi: anchorAbi, eventName: 'SetRegistered', args: { deployment, version: BigInt(version) } })
    const findIn = async (log: RpcLog | undefined) => findMembers(listsIn((await readCalldata(reader, log)) ?? '0x'), hash)
    const members =
      findMembers(hints.committees, hash) ??
      (await findIn(lastWrite)) ??
      (await findIn(await findLog(reader, { address: anchor, topics, fromMs: Number(registeredAtMs) })))
    committees.push({ version, hash, members: members ?? null, expiresAtMs: Number(expiresAtMs) || null })
  }
  const [current = null, ...earlier] = committees
  return { current, earlier: isComplete ? earlier : null, firstGeneration }
}

const unpack = (digits: string): Address[] => (digits.match(/.{40}/g) ?? []).map((address) => lower(`0x${address}`))

const findMembers = (lists: readonly (readonly Address[])[], hash: Hex): Address[] | undefined =>
  lists.map((list) => list.toSorted()).find((list) => keccak256(`0x${list.map((member) => member.slice(2)).join('')}`) === hash)

/**
 * Returns every ABI-encoded byte string in calldata that could be a list of signers. It looks at any offset, because the call to the anchor
 * may be nested in a call to a multicall contract or a smart account.
 */
const listsIn = (calldata: Hex): Address[][] =>
  [...calldata.matchAll(/(?=0{61}(?!000)([0-9a-f]{3}))/gi)].flatMap(({ index, 1: digits }) => {
    const bytes = Number(`0x${digits}`)
    return bytes % 20 === 0 && bytes <= 20 * maxSigners ? [unpack(calldata.slice(index + 64, index + 64 + 2 * bytes))] : []
  })

async function readFirstGeneration({ client, blockNumber }: ChainReader, place: Place): Promise<Committees['firstGeneration']> {
  const at = { address: place.anchor, abi: oracleAnchorAbi, blockNumber }
  const [registrars, delayS, { signersHash, effectiveAt }, pauser, isPaused] = await Promise.all([
    client.readContract({ ...at, functionName: 'registrars' }),
    client.readContract({ ...at, functionName: 'recoveryDelayS' }),
    client.readContract({ ...at, functionName: 'recoveryOf', args: [place.deployment] }),
    client.readContract({ ...at, functionName: 'pauser' }),
    client.readContract({ ...at, functionName: 'paused' }),
  ])
  const recovery = effectiveAt === 0n ? null : { hash: signersHash, fromMs: Number(effectiveAt) * 1000 }
  return { registrars: unpack(registrars.slice(2)), recoveryDelayS: Number(delayS), recovery, pauser: lower(pauser), isPaused }
}
