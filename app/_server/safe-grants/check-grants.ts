import type { Hex } from 'viem'
import type { DeploymentWarning, SafeGrant } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { type BundleContent, type DeploymentTerms, operatorsOf, signedActSchema } from '@/engine/core'
import {
  countSafeReads,
  describeId,
  EXPERIMENTAL_MODULE,
  type GrantReview,
  listAccounts,
  listSafeJobs,
  MAX_SAFE_READS,
  type ReadJob,
  reviewGrants,
  type SafeJob,
  type StepAccount,
  safeForwarderOf,
} from '@/engine/server'
import { bundleFacts } from '../bundles/bundles'
import { catalogue } from '../catalogue'
import { database } from '../database'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'
import { deploymentUnknown } from '../queries/deployment-rows'

/** The checked jobs of a deployment. `forwarder` is null while it has no id. */
export interface CheckedGrants {
  forwarder: Hex | null
  reviews: GrantReview[]
  isOverReadLimit?: boolean
}

/** Whether a version makes calls from a Safe. */
export const usesSafe = ({ targets }: Pick<DeploymentTerms, 'targets'>): boolean =>
  Object.values(targets).some((list) => list.some(({ contract }) => contract === 'safe'))

/** Returns the terms and the accounts of a deployment’s versions, newest first. */
export async function findVersions(id: string): Promise<{ terms: DeploymentTerms; accounts: readonly StepAccount[] }[]> {
  const rows = await database().deploymentVersion.findMany({
    where: { deploymentId: id },
    orderBy: { n: 'desc' },
    select: { signedAct: true },
  })
  const all = rows.map(({ signedAct }) => signedActSchema.parse(signedAct).act).flatMap((act) => ('terms' in act ? act.terms : []))
  const facts = await bundleFacts(
    database(),
    all.filter(usesSafe).map(({ bundleId }) => bundleId),
  )
  return all.map((terms) => ({ terms, accounts: facts.get(terms.bundleId)?.accounts ?? [] }))
}

async function readJob(job: SafeJob, id: Hex | null, terms: Pick<DeploymentTerms, 'committee'>): Promise<ReadJob> {
  const chain = installation().chains.get(job.account.chain)
  if (!chain) return { ...job, chainName: job.account.chain, facts: null }
  const facts = await installation()
    .readSafeJob(chain, job, { id, terms })
    .catch((error: unknown) => {
      if (error instanceof Fault) return null
      throw error
    })
  return { ...job, chainName: chain.settings.name, facts }
}

/** Returns the chain of an account whose Safe is a test Safe. */
export function testSafeChainOf({ chain, safe }: Pick<StepAccount, 'chain' | 'safe'>) {
  const settings = installation().chains.get(chain)?.settings
  return settings && installation().isTestSafe(settings, safe) ? settings : undefined
}

/** A test Safe has no Transaction Builder, and does not exist before its first use. So its findings name the button instead. */
export function forTestSafe(review: GrantReview, isDraft: boolean): GrantReview {
  const { account, findings, isInUse } = review
  const use = `${isDraft ? 'Once this is deployed, choose' : 'Choose'} “Use a test Safe”.`
  const button = isInUse ? use : 'Choose “Revoke the job” on the deployment’s page.'
  return {
    ...review,
    findings: findings.map(({ file, ...finding }) => {
      if (finding.code === 'safe_invalid') {
        const message = `The test Safe has not granted the job “${account.jobName}” yet, so its calls fail.`
        return { ...finding, code: 'safe_setup_needed', message, remedy: button }
      }
      if (file === 'move') return { ...finding, remedy: `${button} That stops the other forwarder, and keeps the used ids.` }
      return (file && file !== 'approvals') || finding.code === 'safe_empty' ? { ...finding, remedy: button } : finding
    }),
  }
}

/** Returns how many of the first jobs fit into the limit of a check, given the reads that each needs. */
export function countReadableJobs(reads: readonly number[]): number {
  let readsLeft = MAX_SAFE_READS
  for (const [index, count] of reads.entries()) {
    readsLeft -= count
    if (readsLeft < 0) return index
  }
  return reads.length
}

async function checkJobs(
  jobs: SafeJob[],
  id: Hex | null,
  terms: Pick<DeploymentTerms, 'committee'>,
  isDraft: boolean,
): Promise<CheckedGrants> {
  const forwarder = id && safeForwarderOf(id)
  const readable = countReadableJobs(jobs.map((job) => countSafeReads(job)))
  const read = await Promise.all(
    jobs.map(async (job, index): Promise<ReadJob> => {
      if (index < readable) return readJob(job, id, terms)
      const chainName = installation().chains.get(job.account.chain)?.settings.name ?? job.account.chain
      return { ...job, chainName, facts: null, isOverReadLimit: true }
    }),
  )
  return {
    forwarder,
    isOverReadLimit: readable < jobs.length,
    reviews: reviewGrants(read, { forwarder, isDraft, isSimulated: !operatorsOf(terms), nowMs: Date.now() }).map((review) =>
      testSafeChainOf(review.account) ? forTestSafe(review, isDraft) : review,
    ),
  }
}

/** Concurrent callers share one check, because anyone with a read-only link can ask for it. */
const pendingChecks = new Map<string, Promise<CheckedGrants>>()

/**
 * Checks on chain what Safes have granted to a deployment’s versions. With `isFresh`, it joins no check that has begun earlier.
 * @throws {Fault} `deployment_unknown`.
 */
export async function checkGrants(id: Hex, { isFresh = false } = {}): Promise<CheckedGrants> {
  const [row, [newest, ...older]] = await Promise.all([
    database().deployment.findUnique({ where: { id }, select: { status: true } }),
    findVersions(id),
  ])
  if (!row || !newest) throw deploymentUnknown(id)
  const earlier = older.flatMap(({ accounts }) => accounts)
  const jobs = row.status === 'closed' ? listSafeJobs([], [...newest.accounts, ...earlier]) : listSafeJobs(newest.accounts, earlier)
  const key = `${id} ${older.length} ${row.status}`
  const check =
    (isFresh ? undefined : pendingChecks.get(key)) ?? checkJobs(jobs, id, newest.terms, false).finally(() => pendingChecks.delete(key))
  pendingChecks.set(key, check)
  return check
}

/** Checks a version that is not in force yet. `id` is that of the deployment that it would create or upgrade. */
export async function checkDraftGrants(
  id: Hex | null,
  terms: Pick<DeploymentTerms, 'committee' | 'targets'>,
  readContent: () => BundleContent,
): Promise<CheckedGrants> {
  const earlier = id === null ? [] : (await findVersions(id)).flatMap(({ accounts }) => accounts)
  return checkJobs(listSafeJobs(usesSafe(terms) ? listAccounts(readContent(), catalogue) : [], earlier), id, terms, true)
}

export const presentGrants = ({ forwarder, reviews }: CheckedGrants): SafeGrant[] =>
  reviews.map((review) => presentGrant(review, forwarder, testSafeChainOf(review.account) !== undefined))

/** Formats a review for the API. A test Safe gets no files, because it has no Transaction Builder. */
export const presentGrant = (
  { account, findings, isInUse: _, setup: __, ...review }: GrantReview,
  forwarder: Hex | null,
  isTestSafe: boolean,
): SafeGrant => ({
  ...review,
  node: account.node,
  chain: account.chain,
  safe: account.safe,
  job: account.jobName,
  forwarder,
  ...(isTestSafe && { isTestSafe: true as const, files: [] }),
  paymentId: describeId(account),
  findings: findings.map(({ code, message, remedy, file }) => ({ code, message, remedy, ...(file && { file }) })),
})

/** These findings can cost money without any call failing. */
const CONFIRMED_CODES = [
  'safe_setting_wrong',
  'safe_decimals_unknown',
  'safe_too_wide',
  'safe_job_used',
  'safe_job_taken',
  'safe_rules_change',
  'safe_grant_left',
]

/** The findings of a draft as warnings. */
export const findingWarnings = ({ reviews }: CheckedGrants): DeploymentWarning[] =>
  reviews
    .flatMap(({ findings }) => findings)
    .map(({ code, message, remedy }) => ({ code, message, remedy, ...(CONFIRMED_CODES.includes(code) && { needsConfirmation: true }) }))

/** Labels the module, and says what is at stake. Only the local chain, whose coins have no value, needs no confirmation. */
export const exposureWarnings = ({ reviews }: CheckedGrants): DeploymentWarning[] =>
  reviews
    .filter(({ exposure }) => exposure.length > 0)
    .map(({ account: { chain, safe }, exposure, balances }) => ({
      code: 'safe_exposure',
      message: `${EXPERIMENTAL_MODULE} The Safe ${safe} holds ${balances.join(' and ') || 'an unknown amount'}. A dishonest quorum is limited only by the grant. ${exposure.join(' ')}`,
      remedy: 'Use a dedicated Safe with a small balance.',
      ...(!installation().chains.get(chain)?.settings.local && { needsConfirmation: true }),
    }))

/** Returns what Safes have granted to a deployment, with the files that change it. @throws {Fault} `deployment_unknown`. */
export async function getSafeGrants({ params: { id } }: Call<'getSafeGrants'>): Reply<'getSafeGrants'> {
  return { grants: presentGrants(await checkGrants(id)) }
}
