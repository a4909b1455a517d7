import { decodeFunctionData, encodeEventTopics, type Hex } from 'viem'
import { Fault } from '../../bricks/kit'
import { oracleAnchorAbi } from '../contracts/abi.gen'
import { epochOf } from '../schedule/due'
import type { Chain, LostSet, SetPlace } from '../world'
import { currentVersion, mayBeLost, registeredSet } from './registered-sets'
import { chainOf, type RuntimeWorld } from './world'

// A chain goes on after a backup, and gets signer sets that the restored database has never seen. Only the newest of them can vouch for another.

const everyVersion = 2 ** 31 - 1

/** The anchor’s newest set where the database does not know it. @throws {Fault} `original_runs`. */
export async function findLostSet(world: RuntimeWorld, at: Omit<SetPlace, 'version'>): Promise<{ version: number; epoch: number } | null> {
  const { restoredMs } = world
  if (restoredMs === undefined) return null
  const newestKnown = async () => (await world.store.signerSets({ ...at, upTo: everyVersion })).at(-1)
  if (((await newestKnown())?.epoch ?? 0) > epochOf(restoredMs)) return null
  const chain = chainOf(world, at.chain)
  const version = await currentVersion(chain, at.anchor, at.deploymentId)
  // Asked after the chain: a set of our own is in the database before it is there.
  if (version <= ((await newestKnown())?.version ?? 0)) return null
  const atMs = (await registeredSet(chain, at.anchor, at.deploymentId, version))?.atMs ?? 0
  if (mayBeLost(atMs, restoredMs)) return { version, epoch: epochOf(atMs) }
  throw new Fault(
    'original_runs',
    `Another copy of this installation has registered a committee on ${chain.settings.name} since the restore.`,
    {
      remedy: 'Stop the other copy, back it up, and restore that backup.',
    },
  )
}

/** Who is in a lost set, from the transaction that registered it. @throws {Fault} `set_unvouched`. */
export async function readLostSet(world: RuntimeWorld, chain: Chain, { anchor, deploymentId, version }: SetPlace): Promise<LostSet> {
  const atMs = (await registeredSet(chain, anchor, deploymentId, version))?.atMs ?? 0
  const { number: head } = await chain.head()
  // Nodes search few blocks at a time, and several may share a second.
  const [from, after] = await Promise.all([firstBlockAt(chain, atMs, head), firstBlockAt(chain, atMs + 1_000, head)])
  const args = { deployment: deploymentId, version: BigInt(version) }
  const topics = encodeEventTopics({ abi: oracleAnchorAbi, eventName: 'SetRegistered', args })
  const data = await chain.callThatLogged({ address: anchor, topics, from, to: after })
  const call = data && decodeFunctionData({ abi: oracleAnchorAbi, data })
  if (call?.functionName !== 'registerSet')
    throw new Fault('set_unvouched', `${chain.settings.name} does not show who is in the committee that was registered after the backup.`, {
      remedy: `Use an RPC URL of a node that keeps the logs and transactions of block ${from}.`,
      retry: true,
    })
  const addresses = (call.args[2].slice(2).match(/.{40}/g) ?? []).map((digits): Hex => `0x${digits}`)
  return { version, members: await findWorkers(world, addresses) }
}

/** At the latest `head`. A block that a node no longer keeps is an older one. */
async function firstBlockAt(chain: Chain, timeMs: number, head: bigint): Promise<bigint> {
  let [low, high] = [0n, head]
  while (low < high) {
    const middle = (low + high) / 2n
    if (((await chain.block(middle))?.timeMs ?? 0) >= timeMs) high = middle
    else low = middle + 1n
  }
  return low
}

const batch = 1_000
/** Workers join the network with ever higher numbers. */
const mostWorkers = 1_000_000

async function findWorkers({ workers }: RuntimeWorld, addresses: readonly Hex[]): Promise<LostSet['members']> {
  const found: LostSet['members'] = []
  for (let first = 0; first < mostWorkers && found.length < addresses.length; first += batch) {
    const some = await workers.addresses(Array.from({ length: batch }, (_, at) => first + at))
    found.push(...some.flatMap((address, at) => (addresses.includes(address) ? [{ index: first + at, address }] : [])))
  }
  return found
}
