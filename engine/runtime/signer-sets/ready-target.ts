import { setTimeout as sleep } from 'node:timers/promises'
import { encodeFunctionData, type Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { ResolvedTarget } from '../../attest/attestation'
import { chainNumber } from '../../attest/evaluate-tail'
import { signerSetDigest } from '../../attest/report-digest'
import { phatFeedAbi } from '../../contracts/abi.gen'
import { encodeCreateFeed, encodeRegisterSet, signersHash } from '../../settle/encode'
import { firstGas } from '../../settle/gas'
import type { Chain, ChainCall, SignerSetRecord } from '../../world'
import { type Relayed, relay, send } from '../relayer/relay'
import type { LoadedVersion } from '../runs/load'
import { feedKeyOf } from '../runs/targets'
import { chainOf, type RuntimeWorld } from '../world'
import { collectVouches, drawnSetOf } from './handover'
import { originalRuns, readLostSet, shownSet } from './lost-sets'
import { currentVersion, hashOf } from './registered-sets'

const ready = new WeakMap<object, Set<string>>()
const minedWithinMs = 8_000
const lookAgainMs = 30
const askAgainMs = 500
const maxAttempts = 5

/** What a chain was found to have, no longer believed: it went back in time. */
export const forgetReady = (world: RuntimeWorld): boolean => ready.delete(world)

/** Sees that a target’s feed exists and its signer set is registered, and makes what is missing. */
export async function readyTarget(world: RuntimeWorld, loaded: LoadedVersion, node: string, target: ResolvedTarget): Promise<void> {
  const known = ready.get(world) ?? new Set<string>()
  ready.set(world, known)
  const key = `${target.chain}/${loaded.deployment.id}/${target.receiver}/${target.setVersion}`
  if (known.has(key)) return
  const chain = chainOf(world, target.chain)
  if (target.feed) await readyFeed(world, chain, loaded, node, target)
  await readySet(world, chain, loaded, target)
  known.add(key)
}

async function readyFeed(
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
  await once(world, chain, { purpose: 'feed', ref: receiver, call, followedBy: (signerSet + settlement) / own }, exists)
}

async function readySet(world: RuntimeWorld, chain: Chain, loaded: LoadedVersion, { anchor, setVersion }: ResolvedTarget) {
  const at = { chain: chain.settings.id, anchor, deploymentId: loaded.deployment.id }
  const sets = await world.store.signerSets({ ...at, upTo: setVersion })
  for (const [index, set] of sets.entries()) {
    if (set.status === 'registered') continue
    const registered = async () => (await currentVersion(chain, anchor, set.deploymentId)) >= set.version
    const { signerSet: own, settlement } = firstGas(set.members.length)
    const call = async () => ({ to: anchor, data: await encodeRegistration(world, chain, loaded, set, sets[index - 1]) })
    const ref = `${set.deploymentId}/${set.version}`
    await once(world, chain, { purpose: 'signer_set', ref, call, followedBy: settlement / own }, registered)
    if (await isOnChain(chain, set)) await world.store.markRegistered({ ...at, version: set.version })
    else if (set.version === setVersion) throw originalRuns(chain, set.version)
  }
}

/** Another copy of the installation may have given the same number to other workers. */
const isOnChain = async (chain: Chain, set: SignerSetRecord) => (await shownSet(chain, set)).signersHash === hashOf(set)

/** Version 1 is vouched for by a majority of registrars, each later one by the quorum of the set before it. */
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
      signatures: await collectVouches(world, task, terms.validityMs),
    }
  }
  return encodeRegisterSet({ ...body, signers, authority: await authority() })
}

/** What is needed once; the call is only worked out where it is missing. */
type Needed = Omit<Relayed, 'call'> & { call(): Promise<ChainCall> }

/** Makes a call that is needed once and waits until it is mined, whoever sent it. A chain that is not local is only asked once it may be. */
async function once(world: RuntimeWorld, chain: Chain, { ref, call, ...relayed }: Needed, done: () => Promise<boolean>) {
  const { id, name, local } = chain.settings
  const sentAs = (attempt: number) => world.store.nonceFor(id, relayed.purpose, attempt === 1 ? ref : `${ref}#${attempt}`)
  let attempt = 1
  let sent = await sentAs(attempt)
  while (sent && sent.status !== 'open' && sent.status !== 'mined' && attempt < maxAttempts) sent = await sentAs(++attempt)
  if (sent?.status !== 'open' && (await done())) return
  if (sent === null) {
    const tx = await relay(world, chain, { ...relayed, call: await call(), ref: attempt === 1 ? ref : `${ref}#${attempt}` })
    if (tx) await send(world, chain, tx)
  }
  await world.store.notify('phat_chains', id)
  const isMined = async () => local || (await sentAs(attempt))?.status === 'mined'
  for (const start = world.clock.nowMs(); world.clock.nowMs() - start < minedWithinMs; await sleep(local ? lookAgainMs : askAgainMs))
    if ((await isMined()) && (await done())) return
  throw new Fault('not_mined_yet', `${name} has not mined the ${relayed.purpose.replace('_', ' ')} yet.`, {
    remedy: 'The report follows once it has.',
    retry: true,
  })
}
