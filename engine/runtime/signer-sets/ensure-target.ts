import { encodeFunctionData, type Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { ResolvedTarget } from '../../attest/attestation'
import { chainNumber } from '../../attest/evaluate-tail'
import { signerSetDigest } from '../../attest/report-digest'
import { phatFeedAbi } from '../../contracts/abi.gen'
import { encodeCreateFeed, encodeRegisterSet, signersHash } from '../../settle/encode'
import { firstGas } from '../../settle/gas'
import type { Chain, ChainCall, SignerSetRecord } from '../../world'
import { type RelayRequest, relay, send } from '../relayer/relay'
import type { LoadedVersion } from '../runs/load'
import { feedKeyOf } from '../runs/targets'
import { chainOf, type RuntimeWorld } from '../world'
import { collectHandoverSignatures, drawnSetOf } from './handover'
import { otherCopyRunningFault, readLostSet, requireRegisteredSet } from './lost-sets'
import { currentVersion, signerSetHash } from './registered-sets'

const readyTargets = new WeakMap<object, Set<string>>()
const MINING_TIMEOUT_MS = 8_000
const LOCAL_POLL_MS = 30
const REMOTE_POLL_MS = 500
const MAX_ATTEMPTS = 5

/** Clears the cache of targets that are known to be ready. Call it after a reorg, which may have removed a feed or a signer set. */
export const invalidateReadyTargets = (world: RuntimeWorld): boolean => readyTargets.delete(world)

/** Ensures that a target can receive a report: creates its feed and registers its signer set on chain if either is missing. */
export async function ensureTargetReady(world: RuntimeWorld, loaded: LoadedVersion, node: string, target: ResolvedTarget): Promise<void> {
  const known = readyTargets.get(world) ?? new Set<string>()
  readyTargets.set(world, known)
  const key = `${target.chain}/${loaded.deployment.id}/${target.receiver}/${target.setVersion}`
  if (known.has(key)) return
  const chain = chainOf(world, target.chain)
  if (target.feed) await ensureFeed(world, chain, loaded, node, target)
  await ensureSignerSet(world, chain, loaded, target)
  known.add(key)
}

async function ensureFeed(
  world: RuntimeWorld,
  chain: Chain,
  { bundle, deployment, terms }: LoadedVersion,
  node: string,
  { receiver }: ResolvedTarget,
) {
  const feed = bundle.content.settlements.find((point) => point.node === node)?.feed
  if (!feed) throw new Error(`Brick ${node} has no feed to create.`)
  const exists = async () =>
    (await chain.call({ to: receiver, data: encodeFunctionData({ abi: phatFeedAbi, functionName: 'decimals' }) })) !== null
  const data = encodeCreateFeed(feedKeyOf(deployment.id, node, feed))
  const { feed: own, signerSet, settlement } = firstGas(terms.committee.n)
  const call = async () => ({ to: chain.settings.feedFactory, data })
  await sendOnce(world, chain, { purpose: 'feed', ref: receiver, call, followedBy: (signerSet + settlement) / own }, exists)
}

async function ensureSignerSet(world: RuntimeWorld, chain: Chain, loaded: LoadedVersion, { anchor, setVersion }: ResolvedTarget) {
  const at = { chain: chain.settings.id, anchor, deploymentId: loaded.deployment.id }
  const sets = await world.store.signerSets({ ...at, upTo: setVersion })
  for (const [index, set] of sets.entries()) {
    if (set.status === 'registered') continue
    const registered = async () => (await currentVersion(chain, anchor, set.deploymentId)) >= set.version
    const { signerSet: own, settlement } = firstGas(set.members.length)
    const call = async () => ({ to: anchor, data: await encodeRegistration(world, chain, loaded, set, sets[index - 1]) })
    const ref = `${set.deploymentId}/${set.version}`
    await sendOnce(world, chain, { purpose: 'signer_set', ref, call, followedBy: settlement / own }, registered)
    if (await isOnChain(chain, set)) await world.store.markRegistered({ ...at, version: set.version })
    else if (set.version === setVersion) throw otherCopyRunningFault(chain, set.version)
  }
}

/** Whether the anchor has these exact members under the set’s version. Another copy of the installation may have registered others. */
const isOnChain = async (chain: Chain, set: SignerSetRecord) => (await requireRegisteredSet(chain, set)).signersHash === signerSetHash(set)

/**
 * Encodes the call that registers a signer set. A majority of the registrars signs version 1; a quorum of the previous set signs each later
 * version.
 */
async function encodeRegistration(
  world: RuntimeWorld,
  chain: Chain,
  { deployment }: LoadedVersion,
  record: SignerSetRecord,
  before?: SignerSetRecord,
): Promise<Hex> {
  const { version, anchor, members } = record
  const { set: next, terms } = await drawnSetOf(world, deployment, record)
  const signers = members.map(({ address }) => address)
  const body = { deployment: deployment.id, version: BigInt(version), validityMs: BigInt(terms.validityMs) }
  const authority = async () => {
    if (version === 1) {
      const digest = signerSetDigest({ ...body, signersHash: signersHash(signers) }, { chainId: chainNumber(chain.settings.id), anchor })
      const majority = world.registrars.slice(0, Math.floor(world.registrars.length / 2) + 1)
      return {
        addresses: world.registrars.map(({ address }) => address),
        signatures: majority.map((registrar) => ({ signer: registrar.address, signature: registrar.sign(digest) })),
      }
    }
    const isKnown = before?.version === version - 1 && (await isOnChain(chain, before))
    const outgoing = isKnown
      ? (await drawnSetOf(world, deployment, before)).set
      : await readLostSet(world, chain, { ...record, version: version - 1 })
    const task = { deployment, chain: chain.settings.id, anchor, outgoing, next }
    return {
      addresses: outgoing.members.map(({ address }) => address),
      signatures: await collectHandoverSignatures(world, task, terms.validityMs),
    }
  }
  return encodeRegisterSet({ ...body, signers, authority: await authority() })
}

/** A one-time setup transaction. Its `call` is lazy, so that it is only built if it has to be sent. */
type SetupTransaction = Omit<RelayRequest, 'call'> & { call(): Promise<ChainCall> }

/**
 * Sends a setup transaction unless `done` already holds or it has been sent, and waits until it is mined, whichever process sent it. A
 * non-local chain is only polled once the database has the transaction as mined.
 */
async function sendOnce(world: RuntimeWorld, chain: Chain, { ref, call, ...relayed }: SetupTransaction, done: () => Promise<boolean>) {
  const { id, name, local } = chain.settings
  const nonceOfAttempt = (attempt: number) => world.store.nonceFor(id, relayed.purpose, attempt === 1 ? ref : `${ref}#${attempt}`)
  let attempt = 1
  let sent = await nonceOfAttempt(attempt)
  while (sent && sent.status !== 'open' && sent.status !== 'mined' && attempt < MAX_ATTEMPTS) sent = await nonceOfAttempt(++attempt)
  if (sent?.status !== 'open' && (await done())) return
  if (sent === null) {
    const tx = await relay(world, chain, { ...relayed, call: await call(), ref: attempt === 1 ? ref : `${ref}#${attempt}` })
    if (tx) await send(world, chain, tx)
  }
  await world.store.notify('phat_chains', id)
  const isMined = async () => local || (await nonceOfAttempt(attempt))?.status === 'mined'
  for (
    const start = world.clock.nowMs();
    world.clock.nowMs() - start < MINING_TIMEOUT_MS;
    await world.clock.sleep(local ? LOCAL_POLL_MS : REMOTE_POLL_MS)
  )
    if ((await isMined()) && (await done())) return
  throw new Fault('not_mined_yet', `${name} has not mined the ${relayed.purpose.replace('_', ' ')} yet.`, {
    remedy: 'The report follows once it has.',
    retry: true,
  })
}
