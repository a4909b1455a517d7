import { encodeEventTopics, type Hex, keccak256 } from 'viem'
import { Fault } from '../../../bricks/kit'
import { oracleAnchorAbi } from '../../contracts/abi.gen'
import type { Chain, LostSet, SignerSetKey } from '../../interfaces'
import { epochOf } from '../../protocol/schedule/due'
import { chainOf, type RuntimeDeps } from '../deps'
import { currentVersion, gapAt, MAX_SET_VERSION, registeredSet, signerSetHash } from './registered-sets'

// A lost set is a signer set that was registered on chain after a backup was made, so the restored database does not know it. Only the
// anchor’s newest set can sign its successor, so this file recovers that set from the chain.

/** Builds the fault for an anchor with an unknown set that no restore explains: another copy of this installation must be running. */
export const otherCopyRunningFault = (chain: Chain, version: number): Fault =>
  new Fault('original_runs', `Another copy of this installation has registered committee ${version} on ${chain.settings.name}.`, {
    remedy:
      'Stop both copies, and note their open items, because a restore discards later work. Then restore a new backup of the other copy, or the backup that the second copy was made from.',
  })

/**
 * Returns the version and epoch of the anchor’s newest signer set if a restore lost it, else null. `termsNonce` is the nonce of the owner’s
 * signed action that set the deployment terms for the current run.
 * @throws {Fault} `original_runs`, `set_unvouched`.
 */
export async function findLostSet(
  deps: RuntimeDeps,
  at: Omit<SignerSetKey, 'version'>,
  termsNonce: number,
): Promise<{ version: number; epoch: number } | null> {
  const last = deps.gaps?.at(-1)
  if (!last) return null
  const newestKnown = async () => (await deps.store.signerSets({ ...at, upTo: MAX_SET_VERSION })).at(-1)
  if (((await newestKnown())?.epoch ?? 0) > epochOf(last.toMs)) return null
  const chain = chainOf(deps, at.chain)
  const version = await currentVersion(chain, at.anchor, at.deploymentId)
  // Read the database again now that the chain has been read. This installation stores each set before registering it on chain, so this
  // read includes every set of ours that the chain returned. In the opposite order, a set that another engine stored and registered between
  // the two reads would be mistaken for a lost one.
  const known = await newestKnown()
  if (version < (known?.version ?? 1)) return null
  const { atMs, signersHash } = await requireRegisteredSet(chain, { ...at, version })
  if (known?.version === version && signerSetHash(known) === signersHash) return null
  const gap = gapAt(atMs, deps.gaps)
  if (!gap) throw otherCopyRunningFault(chain, version)
  // Members would refuse to sign a set drawn under superseded terms, and that set would then block every later one.
  if (termsNonce < (gap.terms[at.deploymentId] ?? 0))
    throw new Fault('set_unvouched', 'The owner replaced this run’s terms before the backup.', { remedy: 'The next run has the new ones.' })
  return { version, epoch: epochOf(atMs) }
}

/** Returns the version of the anchor’s newest signer set if another copy of this installation has registered it, else null. */
export async function findSetOfOtherCopy(deps: RuntimeDeps, chain: Chain, at: Omit<SignerSetKey, 'version'>): Promise<number | null> {
  // The chain is read before the database, for the same reason as in `findLostSet`.
  const version = await currentVersion(chain, at.anchor, at.deploymentId)
  const { atMs, signersHash } = await requireRegisteredSet(chain, { ...at, version })
  const known = (await deps.store.signerSets({ ...at, upTo: version })).at(-1)
  const isOurs = known?.version === version && signerSetHash(known) === signersHash
  return isOurs || gapAt(atMs, deps.gaps) ? null : version
}

/** Reads a set that is known to be registered on the anchor. @throws {Fault} `not_mined_yet` if the RPC node is lagging and lacks it. */
export async function requireRegisteredSet(
  chain: Chain,
  { anchor, deploymentId, version }: SignerSetKey,
): Promise<{ signersHash: Hex; atMs: number }> {
  const set = await registeredSet(chain, anchor, deploymentId, version)
  if (set?.atMs) return set
  throw new Fault('not_mined_yet', `${chain.settings.name} does not show committee ${version} yet.`, {
    remedy: 'The report follows once it does.',
    retry: true,
  })
}

/**
 * Recovers the members of a lost set from the calldata of the transaction that registered it.
 * @throws {Fault} `original_runs`, `set_unvouched`.
 */
export async function readLostSet(deps: RuntimeDeps, chain: Chain, setKey: SignerSetKey): Promise<LostSet> {
  const { version } = setKey
  if (!gapAt((await requireRegisteredSet(chain, setKey)).atMs, deps.gaps)) throw otherCopyRunningFault(chain, version)
  const addresses = await readSetAddresses(chain, setKey)
  const members = await findWorkers(deps, addresses)
  if (members.length > 0 && members.length === addresses.length) return { version, members }
  throw new Fault(
    'set_unvouched',
    `The transaction that registered committee ${version} on ${chain.settings.name} does not name workers of this installation, as after a recovery by the registrars or a handover to operators.`,
    {
      remedy:
        'If operators run it, deploy a new version that names them. Otherwise deploy the workflow again, and point its readers to the new feed.',
    },
  )
}

const NATIVE_REMEDY =
  'No node shows a registration that a Polkadot account submitted. In that case, restore a newer backup or deploy the workflow again.'

/** Reads a set’s addresses from the calldata of the transaction that registered it. @throws {Fault} `set_unvouched`. */
export async function readSetAddresses(chain: Chain, setKey: SignerSetKey): Promise<Hex[]> {
  const { anchor, deploymentId, version } = setKey
  const { atMs, signersHash } = await requireRegisteredSet(chain, setKey)
  const { number: head } = await chain.head()
  // Nodes limit the range of a log search, so narrow it to the blocks of the registration’s second, of which there may be several.
  const [from, after] = await Promise.all([firstBlockAt(chain, atMs, head), firstBlockAt(chain, atMs + 1_000, head)])
  const args = { deployment: deploymentId, version: BigInt(version) }
  const topics = encodeEventTopics({ abi: oracleAnchorAbi, eventName: 'SetRegistered', args })
  const data = await chain.callThatLogged({ address: anchor, topics, from, to: after })
  if (data === null)
    throw new Fault('set_unvouched', `${chain.settings.name} does not show who is in the committee that was registered after the backup.`, {
      remedy: `Use an RPC URL of a node that keeps the logs and transactions of block ${from}.${(await chain.isRevive()) ? ` ${NATIVE_REMEDY}` : ''}`,
      retry: true,
    })
  return signersIn(data, signersHash)
}

/**
 * Finds the signer list with this hash in calldata. It scans for any length-prefixed byte string instead of decoding the call, because the
 * call may have reached the anchor through another contract.
 */
function signersIn(data: Hex, hash: Hex): Hex[] {
  for (const { index, 1: length = '' } of data.matchAll(/(?=0{61}(?!000)([0-9a-f]{3}))/g)) {
    const digits = data.slice(index + 64, index + 64 + 2 * Number.parseInt(length, 16))
    if (digits.length % 40 === 0 && keccak256(`0x${digits}`) === hash) return (digits.match(/.{40}/g) ?? []).map((one): Hex => `0x${one}`)
  }
  return []
}

/** Finds the first block at or after `timeMs` by binary search, up to `head`. A block that the node has pruned is assumed to be earlier. */
async function firstBlockAt(chain: Chain, timeMs: number, head: bigint): Promise<bigint> {
  let [low, high] = [0n, head]
  while (low < high) {
    const middle = (low + high) / 2n
    if (((await chain.block(middle))?.timeMs ?? 0) >= timeMs) high = middle
    else low = middle + 1n
  }
  return low
}

const BATCH_SIZE = 1_000
/** The upper bound of the search for a worker’s index. Indexes keep growing as workers join, so the roster’s size is no bound. */
const MAX_WORKER_INDEX = 1_000_000

/** Finds the simulated workers that have these addresses. */
export async function findWorkers({ workers, store }: RuntimeDeps, addresses: readonly Hex[]): Promise<LostSet['members']> {
  // A search that finds nothing takes minutes, and a set with an operator has no simulated worker.
  if ((await Promise.all(addresses.map((address) => store.operator(address)))).some(Boolean)) return []
  const found: LostSet['members'] = []
  for (let first = 0; first < MAX_WORKER_INDEX && found.length < addresses.length; first += BATCH_SIZE) {
    const batch = await workers.addresses(Array.from({ length: BATCH_SIZE }, (_, at) => first + at))
    found.push(...batch.flatMap((address, at) => (addresses.includes(address) ? [{ index: first + at, address }] : [])))
  }
  return found
}
