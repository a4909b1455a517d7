// In-memory dependencies for unit tests of member code. They have only what members use, and their signatures are real.

import { concatHex, type Hex, hexToNumber, keccak256, numberToHex, size, slice, stringToHex, zeroHash } from 'viem'
import { bricks } from '../../../bricks'
import { Fault } from '../../../bricks/kit'
import { recoverSigner, signerOf } from '../../adapters/vault/keys'
import type { ChainSettings, MemberObservation, SeenActs, Signer, SignerSetKey, StateLogEntry } from '../../interfaces'
import type { Attestation } from '../../protocol/attest/attestation'
import type { SignedAct } from '../../protocol/deploy/act'
import { epochMs } from '../../protocol/schedule/due'
import { signersHash } from '../../protocol/settle/encode'
import { catalogueOf } from '../../workflow/compile/resolve'
import { createManualClock } from '../testing/test-clock.fixture'

export const CHAIN = 'eip155:31337'
export const INSTANCE = 'phat-first'
export const EPOCH = 20_000
/** Noon of `EPOCH`. */
export const NOW_MS = EPOCH * epochMs + epochMs / 2
export const catalogue = catalogueOf(bricks)

/** Returns 32 bytes that are derived from a name. */
export const word = (name: string): Hex => keccak256(stringToHex(name))

const signers = new Map<string, Signer>()

/** Returns the key that is derived from a name. */
export function keyOf(name: string): Signer {
  const signer = signers.get(name) ?? signerOf(word(name))
  signers.set(name, signer).set(signer.address, signer)
  return signer
}

/** Returns the key of an address that `keyOf` has derived. */
export function keyAt(address: Hex): Signer {
  const signer = signers.get(address)
  if (!signer) throw new Error(`No test key has the address ${address}.`)
  return signer
}

/** Returns the addresses of named keys in ascending order. */
export const addressesOf = (...names: string[]): Hex[] => names.map((name) => keyOf(name).address).sort()

export const OPERATORS = addressesOf('North', 'East', 'South', 'West')
export const REGISTRARS = addressesOf('registrar 1', 'registrar 2', 'registrar 3')
export const STRANGER = keyOf('stranger').address

export const vault = {
  instance: INSTANCE,
  rosterSeed: word('the roster of the members’ unit tests'),
  rosterSize: 60,
  registrars: () => REGISTRARS.map(keyAt),
  worker: (index: number) => keyOf(`worker ${index}`),
}

export const chainSettings: ChainSettings = {
  id: CHAIN,
  name: 'Local chain',
  rpcUrls: [],
  blockTimeMs: 1_000,
  finality: { tag: 'latest', confirmations: 1, timeoutMs: 60_000 },
  fees: { kind: 'eip1559', multiplier: 2, capWei: 500_000_000_000n },
  gas: { estimateMultiplier: 1.25 },
  anchor: keyOf('v1 anchor').address,
  feedFactory: keyOf('feed factory').address,
  local: true,
}

/** Returns the `call` of a chain on which `anchor` holds these signer sets of a deployment, oldest first. */
export const anchorWith =
  (anchor: Hex, deployment: Hex, sets: Hex[][], registeredMs = NOW_MS) =>
  async ({ to, data }: { to: Hex; data: Hex }): Promise<Hex | null> => {
    if (to !== anchor || slice(data, 4, 36) !== deployment) return null
    // `currentVersion` takes the deployment, and `setOf` also takes a version.
    if (size(data) === 36) return numberToHex(sets.length, { size: 32 })
    const set = sets[hexToNumber(slice(data, 36)) - 1]
    return concatHex([set ? signersHash(set) : zeroHash, numberToHex(registeredMs, { size: 32 }), zeroHash, zeroHash])
  }

/** Returns the value that was stored first under a key. */
function storeOnce<Value>(map: Map<string, Value>, key: string, value: Value): Value {
  const first = map.get(key) ?? value
  map.set(key, first)
  return first
}

interface KeptRecord {
  rank: [number, number]
  name?: string
  content: unknown
}

function createMemoryJournal() {
  const observations = new Map<string, MemberObservation>()
  const bindings = new Map<string, { run: Hex; worker: Hex; bound: Hex; standing: Attestation[] }>()
  const nonces = new Map<string, SeenActs>()
  const vouched = new Map<string, Hex>()
  const acts = new Map<string, SignedAct[]>()
  const stateLogs = new Map<string, StateLogEntry[]>()
  const records = new Map<string, KeptRecord[]>()
  const listOf = <Item>(lists: Map<string, Item[]>, ...key: string[]): Item[] => storeOnce<Item[]>(lists, key.join(), [])
  const seenBy = (deployment: Hex, worker: Hex): SeenActs => nonces.get(`${deployment}/${worker}`) ?? { act: 0, terms: 0 }
  return {
    observe: async (deployment: Hex, observation: MemberObservation) => ({
      said: storeOnce(observations, `${observation.body.run}/${observation.worker}`, observation),
      seen: seenBy(deployment, observation.worker),
    }),
    async sign(run: Hex, worker: Hex, bound: Hex, signed: Pick<Attestation, 'slot' | 'digest' | 'signature'>[]) {
      const standing: Attestation[] = signed.map((one) => ({ ...one, run, worker }))
      const stored = storeOnce(bindings, `${run}/${worker}`, { run, worker, bound, standing })
      if (stored.bound === bound) stored.standing.push(...standing.filter(({ slot }) => !stored.standing.some((one) => one.slot === slot)))
      return stored
    },
    isSignedByOthers: async (run: Hex, members: Hex[]) =>
      [...bindings.values()].some((one) => one.run === run && !members.includes(one.worker)),
    async see(deployment: Hex, worker: Hex, shown: SeenActs) {
      const { act, terms } = seenBy(deployment, worker)
      nonces.set(`${deployment}/${worker}`, { act: Math.max(act, shown.act), terms: Math.max(terms, shown.terms) })
      return seenBy(deployment, worker)
    },
    vouch: async (setKey: SignerSetKey, worker: Hex, hash: Hex) => storeOnce(vouched, JSON.stringify([setKey, worker]), hash),
    async storeAct(deployment: Hex, worker: Hex, signed: SignedAct) {
      const list = listOf(acts, deployment, worker)
      const stored = list.find(({ act }) => act.nonce === signed.act.nonce)
      if (!stored) list.push(signed)
      return stored ?? signed
    },
    newestAct: async (deployment: Hex, worker: Hex, actions?: string[]) =>
      listOf(acts, deployment, worker)
        .toSorted((a, b) => b.act.nonce - a.act.nonce)
        .find(({ act }) => !actions || actions.includes(act.action)) ?? null,
    latestStateEntry: async (deployment: Hex, holder: Hex) => listOf(stateLogs, deployment, holder).at(-1) ?? null,
    async appendStateEntry(deployment: Hex, holder: Hex, entry: StateLogEntry) {
      const log = listOf(stateLogs, deployment, holder)
      if (entry.seq > log.length + 1 || entry.seq < 1) throw new Error(`Entry ${entry.seq} does not follow entry ${log.length}.`)
      const isNext = entry.seq > log.length
      if (isNext) log.push(entry)
      return isNext
    },
    async keep(deployment: Hex, worker: Hex, kind: string, record: KeptRecord) {
      listOf(records, deployment, worker, kind).unshift(record)
    },
    kept: async (deployment: Hex, worker: Hex, kind: string, limit: number, before?: KeptRecord['rank']) =>
      listOf(records, deployment, worker, kind)
        .filter(({ rank }) => !before || (rank[0] - before[0] || rank[1] - before[1]) < 0)
        .toSorted((a, b) => b.rank[0] - a.rank[0] || b.rank[1] - a.rank[1])
        .slice(0, limit),
  }
}

function sharedDeps(nowMs: number) {
  // The chain has one block for each epoch, at its start. A test replaces the methods whose results matter to it.
  const chain = {
    settings: chainSettings,
    block: async (number: bigint) => ({ hash: word(`block ${number}`), timeMs: Number(number) * epochMs }),
    head: async () => ({ timeMs: nowMs }),
    final: async () => ({ timeMs: nowMs }),
    call: async (): Promise<Hex> => zeroHash,
  }
  return {
    chain,
    chains: new Map([[CHAIN, chain]]),
    substrateChains: new Map<string, unknown>(),
    clock: createManualClock(nowMs),
    journal: createMemoryJournal(),
    recover: recoverSigner,
    bricksOf: async () => catalogue,
  }
}

/** Creates the dependencies of simulated workers whose journal is empty. */
export const simulatedDeps = (nowMs = NOW_MS) => ({ ...sharedDeps(nowMs), vault: { ...vault }, homeChain: CHAIN, faults: {} })

/** Creates the dependencies of the first operator’s node, which admits everything. */
export const nodeDeps = (nowMs = NOW_MS) => ({
  ...sharedDeps(nowMs),
  node: {
    instance: INSTANCE,
    signer: keyAt(OPERATORS[0] ?? '0x'),
    journalSinceMs: 0,
    isGuest: () => false,
    adoptInstallation: () => {},
    admit: async () => {},
    secretsOf: () => [],
    decrypt: async () => null,
    limitRequests: (http: unknown) => http,
  },
})

/** A node’s `admit` that refuses everything. */
export async function admitNothing(): Promise<void> {
  throw new Fault('task_refused', NOT_ADMITTED, { remedy: 'Ask the operator.' })
}

export const NOT_ADMITTED = 'The policy does not admit this deployment.'
export const ACCEPTED = 'accepted'

/** Resolves to `ACCEPTED`, or to the message of a refusal. Any fault but `task_refused` also gives its code, as `code: message`. */
export async function verdictOf(work: Promise<unknown>): Promise<string> {
  try {
    await work
    return ACCEPTED
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    return error.code === 'task_refused' ? error.message : `${error.code}: ${error.message}`
  }
}
