import { isTestSafe } from '../../../contracts/sample-addresses'
import { chainSubjectOf, type Problem } from '../../../protocol/health/findings/finding'
import { feedSubjectOf } from '../../../protocol/health/findings/run-problems'
import { TEST_SAFE_REMEDY } from '../../../protocol/settle/safe-batch/explain'
import type { GrantFinding } from '../../../protocol/settle/safe-grant/facts'
import { compareGrant } from '../../../protocol/settle/safe-grant/grant-findings'
import { readGrantState, safeForwarderOf } from '../../runs/safe/read-safe'
import { accountsOn } from '../../runs/safe/review-running'
import type { Check, HealthDeps } from './check'
import { type OnChain, planTargets } from './plan-targets'

/** What the problems of a Safe depend on, apart from its chain’s state. */
export type Checked = Pick<OnChain, 'activity' | 'previous'> & { chain: Pick<OnChain['chain'], 'settings'> }

const SETUP_GRACE_MS = 10 * 60_000
const isSafe = ({ contract }: { contract: string }) => contract === 'safe'

export const safeGrantsCheck: Check = { name: 'safe/grants', title: 'The Safe’s permissions', plan: planTargets(isSafe, checkGrants) }

/** A version can only be granted once it is signed, so its alert waits for the Safe’s signers, unless runs already fail. */
export function graceOf({ activity, previous }: Checked, subject: string): Pick<Problem, 'alertMs'> {
  const known = previous.find((one) => one.subject === subject)
  // A known problem keeps its time, or an upgrade would end its open alert.
  return activity.failures ? {} : { alertMs: known ? known.alertMs : activity.changedMs + SETUP_GRACE_MS }
}

/** A test Safe has no signers and no setup file, and does not exist before its first use, which is no mistake in the brick. */
function describeTestSafe({ key, blocks, message }: GrantFinding): Partial<Problem> {
  // Taking a job stops another deployment, so that has no direct button.
  if (key === 'taken') return { detail: message, remedy: `${TEST_SAFE_REMEDY} That stops the other deployment’s payments.` }
  const button = { remedy: TEST_SAFE_REMEDY, fix: { kind: 'test_safe' } } as const
  if (!blocks) return { ...button, detail: message }
  const waits = 'The deployment waits for its test Safe to grant the job.'
  return { ...button, message: waits, headline: waits, detail: undefined }
}

async function checkGrants(deps: HealthDeps, on: OnChain): Promise<Problem[]> {
  const found = (await accountsOn(deps, on.chain.settings.id, on.bundle.id)).map(async (account) => {
    const state = await readGrantState(on.chain, { account, isInUse: true, earlier: [] })
    return compareGrant(account, safeForwarderOf(on.activity.id), state).map((difference) => ({
      ...difference,
      safe: account.safe,
      node: account.node,
    }))
  })
  return grantProblemsOf(on, (await Promise.all(found)).flat())
}

/** Turns the differences between a version and what its Safes have granted into problems. */
export function grantProblemsOf(on: Checked, differences: readonly (GrantFinding & { safe: string; node: string })[]): Problem[] {
  const { id: chain, name } = on.chain.settings
  const worst = differences.find(({ blocks }) => blocks) ?? differences[0]
  if (!worst) return []
  const cause = worst.blocks ? 'safe_not_granted' : 'safe_allowance_differs'
  const subject = chainSubjectOf(cause, chain)
  const text = `on ${name} ${worst.blocks ? 'does not permit this deployment’s calls' : 'has granted another allowance than the workflow sets'}.`
  const isTest = isTestSafe(on.chain.settings, worst.safe)
  const lacksFirstGrant = worst.key === 'missing' || (isTest && worst.key === 'invalid')
  const isAwaited = on.activity.version > 1 ? worst.key !== 'revoked' : lacksFirstGrant
  const detail = [...differences.map(({ message }) => message), worst.remedy].join(' ')
  const problem: Problem = { cause, subject, chain, message: `The Safe ${worst.safe} ${text}`, headline: `The Safe ${text}`, detail }
  // A revoked job’s allowances are not compared, which must not count as their recovery.
  const kept = worst.blocks ? on.previous.filter((one) => one.cause === 'safe_allowance_differs') : []
  // Without a file, there is nothing that the Safe’s signers could grant.
  const texts = isTest ? describeTestSafe(worst) : !worst.file && { remedy: worst.remedy }
  const feeds = [...new Set(differences.map(({ node }) => feedSubjectOf(node)))]
  return [{ ...problem, feeds, ...texts, ...(isAwaited && graceOf(on, subject)) }, ...kept]
}
