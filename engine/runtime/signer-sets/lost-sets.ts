import { encodeEventTopics, type Hex, keccak256 } from 'viem'
import { Fault } from '../../../bricks/kit'
import { oracleAnchorAbi } from '../../contracts/abi.gen'
import { epochOf } from '../../schedule/due'
import type { Chain, LostSet, SetPlace } from '../../world'
import { chainOf, type RuntimeWorld } from '../world'
import { currentVersion, gapAt, hashOf, registeredSet } from './registered-sets'

// A chain goes on after a backup, and gets signer sets that the restored database has never seen. Only the newest of them can vouch for another.

const everyVersion = 2 ** 31 - 1

/** The anchor has a set that is not ours, and no restore explains it. */
export const originalRuns = (chain: Chain, version: number): Fault =>
  new Fault('original_runs', `Another copy of this installation has registered committee ${version} on ${chain.settings.name}.`, {
    remedy: 'Stop both. Restore a new backup of the other copy, or once more the backup that the copy was made from.',
  })

/** The anchor’s newest set where the database does not know it, for a run by the terms of this nonce. @throws {Fault} `original_runs`, `set_unvouched`. */
export async function findLostSet(
  world: RuntimeWorld,
  at: Omit<SetPlace, 'version'>,
  termsNonce: number,
): Promise<{ version: number; epoch: number } | null> {
  const last = world.gaps?.at(-1)
  if (!last) return null
  const newestKnown = async () => (await world.store.signerSets({ ...at, upTo: everyVersion })).at(-1)
  if (((await newestKnown())?.epoch ?? 0) > epochOf(last.toMs)) return null
  const chain = chainOf(world, at.chain)
  const version = await currentVersion(chain, at.anchor, at.deploymentId)
  // Asked after the chain: a set of our own is in the database before it is there.
  const known = await newestKnown()
  if (version < (known?.version ?? 1)) return null
  const { atMs, signersHash } = await shownSet(chain, { ...at, version })
  if (known?.version === version && hashOf(known) === signersHash) return null
  const gap = gapAt(atMs, world.gaps)
  if (!gap) throw originalRuns(chain, version)
  // Nobody would vouch for its set, and every later one would wait behind that.
  if (termsNonce < (gap.terms[at.deploymentId] ?? 0))
    throw new Fault('set_unvouched', 'The owner replaced this run’s terms before the backup.', { remedy: 'The next run has the new ones.' })
  return { version, epoch: epochOf(atMs) }
}

/** A set that the anchor is known to have; the node that answers now may be behind. @throws {Fault} `not_mined_yet`. */
export async function shownSet(chain: Chain, { anchor, deploymentId, version }: SetPlace): Promise<{ signersHash: Hex; atMs: number }> {
  const set = await registeredSet(chain, anchor, deploymentId, version)
  if (set?.atMs) return set
  throw new Fault('not_mined_yet', `${chain.settings.name} does not show committee ${version} yet.`, {
    remedy: 'The report follows once it does.',
    retry: true,
  })
}

/** Who is in a lost set, from the transaction that registered it. @throws {Fault} `original_runs`, `set_unvouched`. */
export async function readLostSet(world: RuntimeWorld, chain: Chain, place: SetPlace): Promise<LostSet> {
  const { anchor, deploymentId, version } = place
  const { atMs, signersHash } = await shownSet(chain, place)
  if (!gapAt(atMs, world.gaps)) throw originalRuns(chain, version)
  const { number: head } = await chain.head()
  // Nodes search few blocks at a time, and several may share a second.
  const [from, after] = await Promise.all([firstBlockAt(chain, atMs, head), firstBlockAt(chain, atMs + 1_000, head)])
  const args = { deployment: deploymentId, version: BigInt(version) }
  const topics = encodeEventTopics({ abi: oracleAnchorAbi, eventName: 'SetRegistered', args })
  const data = await chain.callThatLogged({ address: anchor, topics, from, to: after })
  if (data === null)
    throw new Fault('set_unvouched', `${chain.settings.name} does not show who is in the committee that was registered after the backup.`, {
      remedy: `Use an RPC URL of a node that keeps the logs and transactions of block ${from}.`,
      retry: true,
    })
  const addresses = signersIn(data, signersHash)
  const members = await findWorkers(world, addresses)
  if (members.length > 0 && members.length === addresses.length) return { version, members }
  throw new Fault(
    'set_unvouched',
    `The transaction that registered committee ${version} on ${chain.settings.name} does not name workers of this installation, as after a recovery by the registrars.`,
    { remedy: 'Deploy the workflow anew, and point its readers to the new feed.' },
  )
}

/** The signers with this hash, wherever a call holds them after their length: it may have reached the anchor through another contract. */
function signersIn(data: Hex, hash: Hex): Hex[] {
  for (const { index, 1: length = '' } of data.matchAll(/(?=0{61}(?!000)([0-9a-f]{3}))/g)) {
    const digits = data.slice(index + 64, index + 64 + 2 * Number.parseInt(length, 16))
    if (digits.length % 40 === 0 && keccak256(`0x${digits}`) === hash) return (digits.match(/.{40}/g) ?? []).map((one): Hex => `0x${one}`)
  }
  return []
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
const maxWorkers = 1_000_000

async function findWorkers({ workers }: RuntimeWorld, addresses: readonly Hex[]): Promise<LostSet['members']> {
  const found: LostSet['members'] = []
  for (let first = 0; first < maxWorkers && found.length < addresses.length; first += batch) {
    const some = await workers.addresses(Array.from({ length: batch }, (_, at) => first + at))
    found.push(...some.flatMap((address, at) => (addresses.includes(address) ? [{ index: first + at, address }] : [])))
  }
  return found
}
