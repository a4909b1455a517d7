import type { Hex } from 'viem'
import type { SecretRecord } from '../../adapters/prisma/store'
import type { MemberTask, Prepared, RunRecord, VersionRecord } from '../../interfaces'
import type { Attestation } from '../../protocol/attest/attestation'
import { bundleOfRun } from '../../protocol/attest/retry'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { keysOfVersion } from '../../protocol/deploy/approvers/key-changes'
import type { Bundle } from '../../workflow/bundle/bundle'
import { loadBundle } from '../../workflow/bundle/migrate-bundle'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'
import { withIgnoredValues } from './held-version'

/** One version of a deployment with its terms. Versions are immutable. */
export interface SignedVersion {
  /** It lacks the newest transfer, which can change. Tasks for nodes take it from `deploymentOfTask`. */
  deployment: MemberTask['deployment']
  version: VersionRecord
  terms: DeploymentTerms
}

/** A version with its bundle, which has today’s bricks. */
export type LoadedVersion = SignedVersion & { bundle: Bundle }

/** A run together with the deployment version that it executes. */
export type LoadedRun = LoadedVersion & { run: RunRecord }

/** A loaded run whose committee has been drawn. */
export type PreparedRun = LoadedVersion & { run: RunRecord & { prepared: Prepared } }

/** The part of a `MemberTask` that is the same for all members of a committee. Each request adds the `worker`. */
export type SharedTask = Omit<MemberTask, 'worker' | 'secrets'> & { secrets: SecretRecord[] }

/** A run that a quorum has attested. The optional fields are set if that has just happened in this process, and need not be read back. */
export interface AttestedRun extends PreparedRun {
  attestations?: Attestation[]
  /** The task for the run’s effects, as loaded while the attestations were stored. */
  task?: SharedTask | undefined
}

type LoadDeps = Pick<RuntimeDeps, 'store' | 'catalogue'>

const signedVersions = createLruCachePerDeps<Promise<SignedVersion>>(1_000)
const versions = createLruCachePerDeps<Promise<LoadedVersion>>(1_000)

/** Loads a version of a deployment with its bundle, through an LRU cache. */
export const loadVersion = (deps: LoadDeps, deployment: Hex, n: number): Promise<LoadedVersion> =>
  versions(deps.store).once(`${deployment}/${n}`, async () => {
    const signed = await loadSignedVersion(deps, deployment, n)
    const bundle = loadBundle(signed.version.bundleText, deps.catalogue, signed.version.bundleId)
    return { ...signed, bundle: await withIgnoredValues(deps, { id: deployment, version: n }, bundle) }
  })

/** Loads a version’s keys and terms, through an LRU cache. */
export const loadSignedVersion = ({ store }: Pick<RuntimeDeps, 'store'>, deployment: Hex, n: number): Promise<SignedVersion> =>
  signedVersions(store).once(`${deployment}/${n}`, async () => {
    const found = await store.version(deployment, n)
    if (!found) throw new Error(`Deployment ${deployment} has no version ${n}.`)
    const { act } = found.version.signedAct
    if (!('terms' in act)) throw new Error(`Version ${n} of ${deployment} was made by an act without terms.`)
    const { id, nonce, founders, instance, keyChanges } = found.deployment
    const keys = keysOfVersion(keyChanges, found.version.signedAct)
    return {
      deployment: { id, ...keys, nonce, ...(founders ? { founders } : {}), ...(instance ? { instance } : {}) },
      version: found.version,
      terms: act.terms,
    }
  })

/** Returns a deployment as tasks carry it: with its origin and its newest transfer, if it has been transferred. */
export const deploymentOfTask = async (
  { store }: Pick<RuntimeDeps, 'store'>,
  { deployment, terms }: Pick<LoadedVersion, 'deployment' | 'terms'>,
): Promise<MemberTask['deployment']> => {
  const transferred = 'operators' in terms.committee ? await store.transferOf(deployment.id) : null
  return transferred ? { ...deployment, ...transferred } : deployment
}

/** Returns the ciphertexts that tasks for a version’s operators carry. Nodes refuse a task that lacks one. */
export const ciphertextsOfTask = async (
  { store }: Pick<RuntimeDeps, 'store'>,
  { deployment, terms }: Pick<LoadedVersion, 'deployment' | 'terms'>,
): Promise<Pick<MemberTask, 'ciphertexts'>> => (terms.sealed ? { ciphertexts: await store.ciphertexts(deployment.id, terms.sealed) } : {})

/** Loads a run with its version. Returns null if the run does not exist or its status is not in `states`. */
export async function loadRun(deps: LoadDeps, id: Hex, states: readonly RunRecord['status'][]): Promise<LoadedRun | null> {
  const run = await deps.store.run(id)
  if (!run || !states.includes(run.status)) return null
  return withVersion(deps, run)
}

/** Adds to a run the version that it executes. */
export async function withVersion(deps: LoadDeps, run: RunRecord): Promise<LoadedRun> {
  const loaded = await loadVersion(deps, run.deploymentId, run.version)
  return { ...loaded, run, bundle: bundleOfRun(loaded.bundle, run) }
}

/** Whether a run’s committee has been drawn. */
export const isPrepared = (loaded: LoadedRun): loaded is PreparedRun => loaded.run.prepared !== null
