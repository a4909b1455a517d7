import type { Hex } from 'viem'
import type { DeploymentWarning } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { type BundleContent, loadBundle } from '@/engine/core'
import {
  dependsOnChangedStep,
  derivesSameIds,
  type HashedItem,
  hashedItemsOf,
  hasSimilarName,
  isSameJob,
  isSameSafe,
  listAccounts,
  makesSimilarCalls,
  readJobUse,
  type StepAccount,
  type VersionJob,
} from '@/engine/server'
import { catalogue } from '../catalogue'
import { database } from '../database'
import { installation } from '../installation'

interface OtherJob extends VersionJob {
  deployment: string
  isInUse: boolean
}

/**
 * Warns if a version’s new job would pay what another job of its Safe has paid, because the module keeps ids by job name. `calls` are a
 * dry run’s payloads by node, which show the ids. The jobs of the running version are left to the check of upgrades.
 */
export async function otherJobWarnings(
  content: BundleContent,
  running: BundleContent | undefined,
  calls: Readonly<Record<string, Hex>> = {},
  earlierItems: Readonly<Record<string, HashedItem[]>> = {},
): Promise<DeploymentWarning[]> {
  const accounts = listAccounts(content, catalogue)
  const kept = running ? listAccounts(running, catalogue) : []
  const warnings: DeploymentWarning[] = []
  for (const account of accounts) {
    if (!isNewJob(account, kept)) continue
    const items = itemsOf(account.node, calls, earlierItems)
    const found = await findJobsOfSafe(account)
    const byJob = groupOtherJobs(found, account, [...accounts, ...kept])
    warnings.push(...judgeChangedIds({ content, account }, found))
    warnings.push(...(await Promise.all(byJob.map((versions) => compareJobs({ content, account }, versions, items)))).flat())
  }
  return warnings
}

/** Warns if a new deployment continues a job whose last version was signed before a brick changed, which may spell its ids differently. */
export function judgeChangedIds({ content, account }: VersionJob, newestFirst: readonly OtherJob[]): DeploymentWarning[] {
  const last = newestFirst.find((other) => isSameJob(other.account, account))
  if (!last || !dependsOnChangedStep(last.content, last.account.node, content)) return []
  const message = `The job “${account.jobName}” was last signed in the deployment “${last.deployment}”, and a brick before it has changed since. An id that is now spelled differently would be paid again.`
  return [{ code: 'safe_paid_by_other_job', message, remedy: 'Remove the paid rows from the source first.', needsConfirmation: true }]
}

/** Returns the items of a step’s dry run and of earlier ones, or undefined without a dry run. */
export function itemsOf(node: string, calls: Readonly<Record<string, Hex>>, earlierItems: Readonly<Record<string, HashedItem[]>>) {
  const payload = Object.hasOwn(calls, node) ? calls[node] : undefined
  const earlier = Object.hasOwn(earlierItems, node) ? earlierItems[node] : undefined
  return hashedItemsOf(payload)?.concat(earlier ?? [])
}

/** Whether a job keeps ids, and is not one of the running version. */
export const isNewJob = (account: StepAccount, kept: readonly StepAccount[]): boolean =>
  Boolean(account.ids) && !kept.some((one) => isSameJob(one, account))

/** Returns the versions of each job that keeps ids in an account’s Safe, apart from the deployment’s own jobs. */
export function groupOtherJobs(found: readonly OtherJob[], account: StepAccount, own: readonly StepAccount[]): OtherJob[][] {
  const others = found.filter(
    (other) => other.account.ids && isSameSafe(other.account, account) && !own.some((one) => isSameJob(one, other.account)),
  )
  return [...new Set(others.map((other) => other.account.job))].map((job) => others.filter((other) => other.account.job === job))
}

/** Whether version `n` is the newest of a deployment that is not closed. */
export const isVersionInUse = (n: number, { status, versions }: { status: string; versions: readonly { n: number }[] }): boolean =>
  status !== 'closed' && n === versions[0]?.n

/** Whether another job is enough like a new one to be compared with it. */
export const isComparable = (job: VersionJob, other: VersionJob): boolean => hasSimilarName(job, other) || makesSimilarCalls(job, other)

/** The module cannot list a Safe’s jobs, so they are taken from all versions that name the Safe, newest first. Closed deployments count. */
async function findJobsOfSafe(own: StepAccount): Promise<OtherJob[]> {
  const rows = await database().deploymentVersion.findMany({
    where: { bundle: { text: { contains: own.safe } } },
    select: {
      n: true,
      bundle: { select: { text: true } },
      deployment: { select: { name: true, status: true, versions: { select: { n: true }, orderBy: { n: 'desc' }, take: 1 } } },
    },
    orderBy: { createdMs: 'desc' },
  })
  return rows.flatMap(({ n, bundle, deployment }) => {
    const { content } = loadBundle(bundle.text, catalogue)
    return listAccounts(content, catalogue).map((account) => ({
      content,
      account,
      deployment: deployment.name,
      isInUse: isVersionInUse(n, deployment),
    }))
  })
}

async function compareJobs(job: VersionJob, versions: OtherJob[], items: HashedItem[] | undefined): Promise<DeploymentWarning[]> {
  const similar = versions.filter((other) => isComparable(job, other))
  const [other] = similar
  const chain = installation().chains.get(job.account.chain)
  if (!other || !chain) return []
  // An unreadable job counts as used, so that an outage asks for a confirmation instead of hiding the risk.
  const use = await readJobUse(chain, other.account, items?.map(({ key }) => key) ?? []).catch((error: unknown) => {
    if (error instanceof Fault) return undefined
    throw error
  })
  const isSameList = similar.some((one) => derivesSameIds(job, one, catalogue))
  return judgeOtherJob(job, other, { items, use, isSameList, isInUse: similar.some(({ isInUse }) => isInUse) })
}

/** What is known of another job, over all its comparable versions. `use` is undefined if the chain did not respond. */
interface Comparison {
  items: HashedItem[] | undefined
  use: JobUse | undefined
  isSameList: boolean
  isInUse: boolean
}

type JobUse = Awaited<ReturnType<typeof readJobUse>>

function describeUse(use: JobUse | undefined): string {
  if (!use) return 'may have paid ids'
  if (use.keysUsed === 0n) return 'is granted'
  return `has paid ${use.keysUsed} ${use.keysUsed === 1n ? 'id' : 'ids'}`
}

/** Decides whether a new job may pay again what another job pays. */
export function judgeOtherJob(job: VersionJob, other: OtherJob, { items, use, isSameList, isInUse }: Comparison): DeploymentWarning[] {
  if (use?.keysUsed === 0n && !(use.isGranted && isInUse)) return []
  // Unrelated lists may both number their rows from 1, so an id counts only if it was paid with the same calls.
  const paid = items?.filter(({ callsHash }, index) => use?.records[index]?.callsHash === callsHash).length ?? 0
  const { jobName } = other.account
  const subject = `The job “${jobName}” of this Safe, from the deployment “${other.deployment}”,`
  const used = describeUse(use)
  const remedy = `To continue that job, set Job name to “${jobName}”. Otherwise make sure that the source offers nothing that it pays.`
  const risk = `Paid ids are kept by job name, so “${job.account.jobName}” would pay the same items again.`
  if (paid > 0 || isSameList || hasSimilarName(job, other)) {
    const likeness = isSameList ? 'takes its ids from the same source' : 'has almost the same name'
    const finding = paid > 0 ? `has already paid ${paid} of this workflow’s items` : `${used}, and ${likeness}`
    return [{ code: 'safe_paid_by_other_job', message: `${subject} ${finding}. ${risk}`, remedy, needsConfirmation: true }]
  }
  // The ids of future messages and events cannot be compared.
  const source = job.content.plan.steps.find(({ id }) => id === job.account.paymentId?.main.node)
  if ((items && use) || !source || source.kind === 'trigger') return []
  const message = `${subject} ${used}, and was not compared with this workflow’s items. That needs a successful dry run, and a chain that responds.`
  return [{ code: 'safe_ids_unchecked', message, remedy }]
}
