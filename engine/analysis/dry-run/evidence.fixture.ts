import { hexToBytes } from '@noble/hashes/utils.js'
import { Keyring } from '@polkadot/keyring'
import { cryptoWaitReady } from '@polkadot/util-crypto'
import { bricks } from '../../../bricks'
import { type HttpReply, type HttpRequest, readSighting } from '../../../bricks/kit'
import { firstChain } from '../../host/start/settings'
import { agreeOn } from '../../protocol/agree/agree-on'
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import { evaluateTail } from '../../protocol/attest/evaluate-tail'
import { sightingKey } from '../../protocol/chain-watch/sighting'
import { operatorCards, quorumOf, type WorkerCard } from '../../protocol/committee/committee'
import { drawCommittee } from '../../protocol/committee/draw'
import type { DeploymentTerms, TermsAct } from '../../protocol/deploy/act'
import { deploymentIdOf } from '../../protocol/deploy/deployment-id'
import { termsNonceOf } from '../../protocol/deploy/terms'
import { actBytes } from '../../protocol/deploy/verify-act'
import type { ObservationBody } from '../../protocol/observe/observation'
import { observe } from '../../protocol/observe/observe'
import { LAST_UNMARKED_RELEASE, withReleaseMark } from '../../protocol/observe/release-mark'
import { addressOfKey, signDigest } from '../../protocol/observe/signature'
import { exchangesHash, type Hex, hashOf, runIdOf, signObservation } from '../../protocol/observe/witness'
import { type Evidence, sealEvidence } from '../../protocol/record/evidence'
import { epochOf, triggerOf } from '../../protocol/schedule/due'
import { requestContractOf } from '../../protocol/settle/answers/request-contract'
import { resolveTargets } from '../../runtime/runs/targets'
import { assignFaults, distortAll, type FaultPlan, shiftOf } from '../../simulator/faults'
import { rosterOf } from '../../simulator/roster'
import type { Bundle } from '../../workflow/bundle/bundle'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { type Catalogue, catalogueOf } from '../../workflow/compile/resolve'
import { type Graph, graphSchema } from '../../workflow/graph/graph'
import { triggerInput } from './dry-defaults'

const DUE_MS = 1_795_357_920_000
const EPOCH = epochOf(DUE_MS)
const catalogue = catalogueOf(bricks)

/** A price every minute. */
export const feed: Graph = graphSchema.parse({
  format: 'phat.graph/1',
  name: 'Feed',
  nodes: [
    { id: 'tick', brick: 'cron', version: 1, config: { expression: '* * * * *', timeZone: 'UTC' }, position: { x: 0, y: 0 } },
    { id: 'fetch', brick: 'http-fetch', version: 1, config: { url: 'https://api.example.com/price' }, position: { x: 0, y: 0 } },
    { id: 'pick', brick: 'json-select', version: 1, config: { path: '$.price', as: 'decimal' }, position: { x: 0, y: 0 } },
    { id: 'agree', brick: 'median', version: 1, config: {}, position: { x: 0, y: 0 } },
    { id: 'write', brick: 'feed-write', version: 1, config: {}, position: { x: 0, y: 0 } },
  ],
  wires: [
    { from: { node: 'tick', port: 'run' }, to: { node: 'fetch', port: 'run' } },
    { from: { node: 'fetch', port: 'body' }, to: { node: 'pick', port: 'json' } },
    { from: { node: 'pick', port: 'value' }, to: { node: 'agree', port: 'value' } },
    { from: { node: 'agree', port: 'value' }, to: { node: 'write', port: 'value' } },
  ],
  meta: {},
})

/** What the first members state instead of what they saw. */
export interface Misbehaviour {
  body: Partial<ObservationBody>
  members?: number
  /** They sign an empty recording. */
  dropsExchanges?: boolean
}

/** What a run is made of; `answer` gives the body of a reply to one member, `index`, which has asked `asked` times before. */
export interface EvidenceOptions {
  price?: string
  graph?: Graph
  /** Terms with `chains` give a second-generation run. */
  terms?: Partial<DeploymentTerms>
  /** The names of seven operators who run it instead of simulated workers. */
  operators?: readonly string[]
  /** Makes the signed act an upgrade of a deployment with these founders. */
  upgradeOf?: Hex[]
  /** Takes the request from this contract instead of the one that the terms give. */
  watches?: Hex
  /** The release that each member names, by its index. The others name this one. */
  releases?: readonly string[]
  /** The bricks of the members in `releases`. If all members are, they also compute the reports. */
  otherBricks?: Catalogue
  answer?(by: { index: number; asked: number }): string | Promise<string>
}

/** Starts a run from the sample request of a request trigger, or else from the schedule. */
function startOf(bundle: Bundle, deployment: Hex, requestContract: Hex | undefined) {
  const watch = triggerOf(bundle.content, catalogue, deployment, requestContract)?.watch
  if (!watch || !requestContract) return { input: { scheduledAtMs: DUE_MS }, triggerKey: `cron:${DUE_MS}` }
  const input = readSighting('event', triggerInput(bundle, catalogue, DUE_MS))
  return { input, triggerKey: sightingKey(watch, input) }
}

/** A whole run’s evidence, made with real keys by the stages themselves; no chain, so the settlement is made up. */
export async function makeEvidence(
  faults: FaultPlan = {},
  misbehaviour: Misbehaviour = { body: {}, members: 0 },
  {
    price = '3482.2',
    graph = feed,
    terms = {},
    operators: names,
    upgradeOf,
    watches,
    releases = [],
    otherBricks = catalogue,
    answer = ({ index }) => `{"price":${price}${index}}`,
  }: EvidenceOptions = {},
): Promise<Evidence> {
  await cryptoWaitReady()
  const { compiled } = compile(graph, catalogue)
  if (!compiled) throw new Error('The fixture does not compile.')
  const bundle = makeBundle(compiled)
  const pair = new Keyring({ type: 'sr25519' }).addFromUri('//Alice')
  const owner = `0x${Buffer.from(pair.publicKey).toString('hex')}` as const
  const policy = { n: 7, minConfidence: 3 }
  const address = (text: string): Hex => `0x${hashOf('test', text).slice(2, 42)}`
  const keyOf = (seed: string | number) => hexToBytes(hashOf('test-key', seed).slice(2))
  const operators = names
    ?.map((name) => ({ name, address: addressOfKey(keyOf(name)) }))
    .toSorted((a, b) => (a.address < b.address ? -1 : 1))
  const founders = terms.chains && (upgradeOf ?? operators?.map((one) => one.address) ?? ['a', 'b', 'c'].map(address).toSorted())
  const deployment = deploymentIdOf({ instance: 'test', owner, nonce: 0, founders })
  const act: TermsAct = {
    ...(upgradeOf ? { action: 'upgrade', deployment, nonce: 5 } : { action: 'deploy', nonce: 0, ...(founders ? { founders } : {}) }),
    text: { version: founders ? 3 : 2, name: feed.name, address: pair.address },
    instance: 'test',
    owner,
    expiryMs: DUE_MS,
    terms: {
      bundleId: bundle.id,
      targets: { write: [{ chain: 'eip155:31337', contract: 'feed' }] },
      committee: operators ? { operators } : policy,
      stakePha: 100,
      validityMs: 600_000,
      ...terms,
    },
  }
  const signature = `0x${Buffer.from(pair.sign(actBytes(act))).toString('hex')}`
  const { input, triggerKey } = startOf(bundle, deployment, watches ?? requestContractOf(bundle.content, act.terms, deployment))
  const run = runIdOf(deployment, triggerKey)
  const randomness = hashOf('test', 'epoch')
  const cards: WorkerCard[] = operators
    ? operatorCards(operators)
    : drawCommittee({ roster: rosterOf('test', 1000), randomness, deployment, epoch: EPOCH, policy })
        .map((entry) => ({ ...entry, address: addressOfKey(keyOf(entry.index)) }))
        .toSorted((a, b) => (a.address < b.address ? -1 : 1))
  const members = cards.map((card) => ({ card, key: keyOf(card.operator ?? card.index) }))
  const profiles = assignFaults(
    members.map(({ card }) => card.address),
    faults,
    'test',
  )
  const observations = []
  for (const [index, { card, key }] of members.entries()) {
    const profile = profiles.get(card.address)
    if (profile?.kind === 'crash') continue
    let asked = 0
    const http = {
      request: async (_: HttpRequest): Promise<HttpReply> => ({
        status: 200,
        headers: { 'content-type': 'application/json' },
        body: await answer({ index, asked: asked++ }),
        receivedAtMs: DUE_MS,
      }),
    }
    const observed = await observe({
      bundle,
      catalogue: releases[index] ? otherBricks : catalogue,
      run,
      worker: card.address,
      trigger: input,
      state: { version: 0, values: {} },
      settled: {},
      nowMs: DUE_MS + index,
      http,
    })
    const isMisbehaving = index < (misbehaviour.members ?? 1)
    const exchangesShown = isMisbehaving && misbehaviour.dropsExchanges ? [] : observed.exchanges
    const unmarked = { body: { ...observed.body, exchangesHash: exchangesHash(exchangesShown) }, exchanges: exchangesShown }
    const { body, exchanges } = releases[index] === LAST_UNMARKED_RELEASE ? unmarked : withReleaseMark(unmarked, releases[index])
    if (profile) body.values = distortAll(body.values, shiftOf(profile)) as typeof body.values
    if (isMisbehaving) Object.assign(body, misbehaviour.body)
    observations.push({ observation: await signObservation(body, (digest) => signDigest(digest, key)), exchanges })
  }
  const settings = firstChain('http://127.0.0.1:8545', {
    chainId: 31_337,
    anchor: address('anchor'),
    feedFactory: address('factory'),
    local: true,
  })
  const targets = founders
    ? resolveTargets(bundle.content, act.terms, deployment, new Map([[settings.id, { settings }]]), { [settings.id]: 1 })
    : { write: [{ chain: 'eip155:31337', anchor: address('anchor'), receiver: address('feed'), setVersion: 1, feed: true }] }
  const verdict = agreeOn({ bundle, catalogue, run, observations: observations.map(({ observation }) => observation), policy: quorumOf(7) })
  const agreement = verdict.ok ? verdict.agreement : null
  const tail = agreement
    ? await evaluateTail({
        bundle,
        catalogue: releases.length === members.length ? otherBricks : catalogue,
        deployment,
        run,
        validityMs: 600_000,
        targets,
        agreement,
        trigger: input,
        state: { version: 0, values: {} },
        termsNonce: termsNonceOf(act),
      })
    : null
  const signed = [
    ...(tail?.reports ?? []).map(({ slot, digest }) => ({ slot, digest })),
    ...(tail ? [{ slot: OUTCOME_SLOT, digest: tail.outcomeDigest }] : []),
  ]
  const drawn = { epoch: EPOCH, randomness, rosterSeed: 'test', rosterSize: 1000, policy, members: cards }
  const deployed = { id: deployment, name: 'Feed', owner, nonce: 0, version: 1, signedAct: { act, signature } }
  return sealEvidence({
    ...(founders
      ? {
          format: 'phat.evidence/3',
          deployment: { ...deployed, founders },
          committee: operators ? { kind: 'operators', members: structuredClone(operators) } : { kind: 'drawn', ...drawn },
        }
      : { format: 'phat.evidence/1', deployment: deployed, committee: drawn }),
    bundle: { id: bundle.id, text: bundle.text },
    run: {
      id: run,
      number: 1,
      triggerKey,
      dueMs: DUE_MS,
      input,
      act: null,
      end: agreement ? 'settled' : 'refused',
      reason: tail?.reason ?? '',
    },
    targets,
    state: { version: 0, values: {} },
    observations,
    agreement: agreement
      ? {
          setHash: agreement.setHash,
          nowMs: agreement.nowMs,
          members: agreement.set.map(({ body }) => body.worker),
          values: agreement.values as NonNullable<Evidence['agreement']>['values'],
          settled: agreement.settled,
        }
      : null,
    reports: (tail?.reports ?? []).map(({ slot, node, chain, anchor, payload, report, digest }) => ({
      slot,
      node,
      chain,
      anchor,
      payload,
      digest,
      report: {
        ...report,
        setVersion: String(report.setVersion),
        observedAt: String(report.observedAt),
        validUntil: String(report.validUntil),
      },
    })),
    attestations: members.flatMap(({ card, key }) =>
      signed.map(({ slot, digest }) => ({ worker: card.address, slot, digest, signature: signDigest(digest, key) })),
    ),
    settlements: (tail?.reports ?? []).map(({ slot, chain }) => ({
      slot,
      chain,
      status: 'final',
      txHash: hashOf('test', 'transaction'),
      blockNumber: '1',
      blockHash: hashOf('test', 'block'),
    })),
  })
}
