import type { Chain } from '../../interfaces'
import type { Committee } from '../../protocol/committee/committee'
import { operatorsOf } from '../../protocol/deploy/terms'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'
import type { LoadedRun, LoadedVersion } from '../runs/load'
import { anchorOf } from '../runs/targets'
import { findLostSet } from './lost-sets'
import { ensureOperatorSet, invalidateOperatorSets } from './operator-sets'
import { MAX_SET_VERSION, signerSetHash } from './registered-sets'

const drawnVersions = createLruCachePerDeps<Promise<number>>(5_000)

/** Clears the cached versions of signer sets. Call it after a reorg. */
export function invalidateSetVersions(deps: RuntimeDeps): void {
  drawnVersions(deps).clear()
  invalidateOperatorSets(deps)
}

const setKeyOf = ({ settings }: Chain, { deployment, terms }: LoadedVersion) => ({
  chain: settings.id,
  anchor: anchorOf(terms, settings),
  deploymentId: deployment.id,
})

/**
 * Returns the version of a committee’s signer set on a chain. Named operators are registered now. A drawn committee only gets its version,
 * and is registered with its first report.
 */
export function assignSetVersion(deps: RuntimeDeps, chain: Chain, loaded: LoadedRun, committee: Committee): Promise<number> {
  if (operatorsOf(loaded.terms)) return ensureOperatorSet(deps, chain, loaded)
  const at = setKeyOf(chain, loaded)
  const set = { ...at, epoch: loaded.run.epoch, members: committee.members.map(({ index, address }) => ({ index, address })) }
  return drawnVersions(deps).once(JSON.stringify(set), async () => {
    const lost = await findLostSet(deps, at, loaded.version.signedAct.act.nonce)
    const { [at.chain]: version } = await deps.store.ensureSignerSets(set, [{ ...at, lost }], deps.clock.nowMs())
    if (version === undefined) throw new Error(`The committee of ${at.deploymentId} got no version on ${at.chain}.`)
    return version
  })
}

/**
 * Predicts the result of `assignSetVersion` from the database alone. It stores nothing, because the chain may have sets that a restore has
 * lost. The anchor rejects a report with a wrong version.
 */
export async function predictSetVersion(deps: RuntimeDeps, chain: Chain, loaded: LoadedRun, committee: Committee) {
  const last = (await deps.store.signerSets({ ...setKeyOf(chain, loaded), upTo: MAX_SET_VERSION })).at(-1)
  if (!last || signerSetHash(last) !== signerSetHash(committee)) return { version: (last?.version ?? 0) + 1, isConfirmed: false }
  return { version: last.version, isConfirmed: operatorsOf(loaded.terms) !== undefined && last.status === 'registered' }
}
