import { type Hex, zeroAddress } from 'viem'
import { Fault } from '../../../../bricks/kit'
import { isTestSafe } from '../../../contracts/sample-addresses'
import type { Chain } from '../../../interfaces'
import { operatorsOf } from '../../../protocol/deploy/terms'
import type { DeploymentStatus } from '../../../protocol/record/statuses'
import type { GrantFinding } from '../../../protocol/settle/safe-grant/facts'
import { listAccounts, listSafeJobs, type SafeJob, type StepAccount } from '../../../protocol/settle/safe-grant/jobs'
import { type GrantReview, reviewGrants } from '../../../protocol/settle/safe-grant/review'
import { loadBundle } from '../../../workflow/bundle/migrate-bundle'
import { createLruCachePerDeps } from '../../async/lru-cache'
import { createTtlCache } from '../../async/ttl-cache'
import type { RuntimeDeps } from '../../deps'
import type { LoadedVersion } from '../load'
import { countSafeReads, MAX_SAFE_READS, readJobFacts, safeForwarderOf } from './read-safe'

type ReviewDeps = Pick<RuntimeDeps, 'store' | 'catalogue' | 'clock'>

/** A review is cached for this long for each of its reads, so that a deployment of any size makes about ten requests a minute. */
const AGE_PER_READ_MS = 6_000
const accountsOf = createLruCachePerDeps<Promise<StepAccount[]>>(10_000)
const cached = createTtlCache<Excesses>(10_000)

/** Lists the steps of a bundle that make calls from a Safe on a chain. */
export async function accountsOn({ store, catalogue }: ReviewDeps, chain: string, bundleId: string): Promise<StepAccount[]> {
  const load = async () => listAccounts(loadBundle(await store.bundleText(bundleId), catalogue, bundleId).content, catalogue)
  return (await accountsOf(store).once(bundleId, load)).filter((account) => account.chain === chain)
}

/**
 * A finding is covered if another problem reports it now, such as that of a job which is left. It then starts no problem of its own, but keeps
 * a known one open, so that closing or resuming a deployment announces no recovery.
 */
type Excess = GrantFinding & { isCovered?: true }

/** What Safes permit beyond a deployment’s needs. `isClear` says that no job is in use, and that nothing is left of any. */
export interface Excesses {
  findings: Excess[]
  isClear: boolean
}

/** Reviews the jobs of a deployment’s versions on one chain, as `phat deployments safe` does. @throws if anything stays unread. */
export async function readExcesses(
  deps: ReviewDeps,
  chain: Chain,
  { deployment: { id }, version, terms }: LoadedVersion,
  status: DeploymentStatus,
): Promise<Excesses> {
  const { id: chainId, name: chainName, local } = chain.settings
  const [isRunning, forwarder] = [status === 'running', safeForwarderOf(id)]
  const all = await loadJobsOn(deps, chainId, id, version.n)
  // A test Safe holds nothing of value, so a trial that has ended need not be cleaned up.
  const isPaying = isRunning && all.some(({ isInUse }) => isInUse)
  const jobs = all.filter(({ account }) => isPaying || !isTestSafe(chain.settings, account.safe))
  const reads = jobs.reduce((sum, job) => sum + countSafeReads(job), 0)
  requireReadLimit(reads)
  const nowMs = deps.clock.nowMs()
  return cached(chain, `${id} ${version.n} ${status}`, { maxAgeMs: local ? 0 : reads * AGE_PER_READ_MS, nowMs }, async () => {
    const read = await Promise.all(
      jobs.map(async (job) => {
        // The committee of an unused job is read too, because it can sign for as long as the job is granted.
        const facts = await readJobFacts(deps, chain, { ...job, isInUse: true }, { id, terms })
        // A paused deployment may keep its grant, but need not have one.
        const isNeeded = isRunning || (status === 'paused' && facts.forwarder === forwarder)
        return { ...job, isInUse: job.isInUse && isNeeded, chainName, facts }
      }),
    )
    const context = { forwarder, isDraft: false, isSimulated: !operatorsOf(terms), nowMs }
    const reviews = reviewGrants(read, context)
    const left = read.flatMap((job) => (!job.isInUse && job.facts.forwarder === forwarder ? { ...job, isInUse: true } : []))
    const covered = reviewGrants(left, context).flatMap((review) => excessesOf(review, isRunning).map(cover))
    return { findings: [...reviews.flatMap((review) => excessesOf(review, isRunning)), ...covered], isClear: reviews.length === 0 }
  })
}

/** Lists the jobs that a version and its predecessors have on one chain. */
export async function loadJobsOn(deps: ReviewDeps, chain: string, deployment: Hex, version: number): Promise<SafeJob[]> {
  const acts = await deps.store.versionActs(deployment, version)
  const all = await Promise.all(acts.map(({ act }) => ('terms' in act ? accountsOn(deps, chain, act.terms.bundleId) : [])))
  return listSafeJobs(all[0] ?? [], all.slice(1).flat())
}

/** @throws {Fault} `safe_unchecked` if a review would take too many reads. */
export function requireReadLimit(reads: number): void {
  if (reads > MAX_SAFE_READS)
    throw new Fault('safe_unchecked', 'The deployment has too many jobs, tokens and contracts to check.', {
      remedy: 'Divide its calls among several new deployments.',
    })
}

const cover = (finding: Excess): Excess => ({ ...finding, isCovered: true })

/**
 * Returns a review’s findings. The allowances of the coin and of the version’s own tokens count only if they are too large, and get the key
 * `wider`. While a deployment runs, the check of its grants covers these and the rules, with fewer reads.
 */
export function excessesOf({ account, findings }: GrantReview, isRunning: boolean): Excess[] {
  const compared = [zeroAddress, ...account.allowances.map(({ asset }) => asset)]
  return findings
    .flatMap((finding) => {
      if (!compared.some((asset) => finding.key.startsWith(`allowance ${asset}`))) return finding
      return finding.code === 'safe_too_wide' ? { ...finding, key: 'wider' } : []
    })
    .map((finding) => (isRunning && ['wider', 'rules'].includes(finding.key) ? cover(finding) : finding))
}
