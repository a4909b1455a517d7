import { Fault } from '@/bricks/kit'
import { type GrantReview, revokeTransaction } from '@/engine/server'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'
import { checkGrants, presentGrants, testSafeChainOf } from './check-grants'

/**
 * Does for a deployment’s test Safes what a real Safe’s owners do with its files: funds them and grants the jobs in use, and revokes the
 * others. A job that would get no setup file is not granted either.
 * @throws {Fault} `deployment_unknown`, `test_safe_unavailable`, `sample_not_emitted`, `chain_unreachable`.
 */
export async function setUpTestSafes({ params: { id } }: Call<'setUpTestSafes'>): Reply<'setUpTestSafes'> {
  const check = () => checkGrants(id, { isFresh: true })
  const findTestJobs = async () =>
    (await check()).reviews.flatMap((review) => {
      const chain = testSafeChainOf(review.account)
      return chain ? { ...review, chain } : []
    })
  const jobs = await findTestJobs()
  if (jobs.length === 0)
    throw new Fault('test_safe_unavailable', 'The deployment has no job with a test Safe on the local chain.', {
      remedy: 'Have its Safe execute the setup file, or start from “Pay a list” in the guide.',
    })
  for (const { chain, account } of jobs.filter(needsFunds)) await installation().fundTestSafe(chain, account)
  for (const job of await findTestJobs()) await installation().callFromTestSafe(job.chain, job.account.safe, setupCallsOf(job))
  return { grants: presentGrants(await check()) }
}

/** A test Safe is funded only for the jobs in use. */
export const needsFunds = ({ isInUse }: GrantReview): boolean => isInUse

/** Returns the calls that grant a job in use, or revoke an earlier one. @throws {Fault} `test_safe_unavailable`. */
export function setupCallsOf({ account, isInUse, state, setup, files, findings }: GrantReview) {
  if (state === 'unknown' || (state === 'not_granted' && !setup))
    throw new Fault('test_safe_unavailable', `The job “${account.jobName}” was not granted. ${findings[0]?.message}`, {
      remedy: findings[0]?.remedy ?? 'Try again.',
    })
  const revoke = !isInUse && files.some(({ kind }) => kind === 'revoke') ? [revokeTransaction(account.job)] : []
  return setup ?? revoke
}
