import type { BudgetRequest, RouteCall, RouteResult, routes } from '@/app/_schemas'
import { addressOf, ownerKeyOf } from '@/engine/core'
import { database } from '../database'
import { Refusal } from '../http/problem'
import { installation } from '../installation'
import { deploymentUnknown } from '../queries/deployment-rows'
import { findChain } from './chain-reads'

/** Checks that a chain of either family exists. Budgets of a Substrate chain are in planck. @throws {Fault} `chain_unknown`. */
const checkChain = (chain: string) => installation().substrateChains.get(chain) ?? findChain(chain)

type Budgets = RouteResult<typeof routes.getBudgets>

/** Returns the budgets of a chain, with deployment names and today’s spending. */
async function viewBudgets(chain: string): Promise<Budgets> {
  const { budgets, spentWei, spenders, proposedWei } = await installation().viewBudgets(chain)
  const ids = budgets.flatMap(({ kind, subject }) => (kind === 'deployment' && subject ? [subject] : []))
  const rows =
    ids.length === 0 ? [] : await database().deployment.findMany({ where: { id: { in: ids } }, select: { id: true, name: true } })
  return {
    budgets: budgets.map(({ kind, subject, weiPerDay }) => ({
      kind,
      of: subject === '' ? null : kind === 'owner' ? addressOf(ownerKeyOf(subject)) : subject,
      name: rows.find(({ id }) => id === subject)?.name ?? null,
      weiPerDay: weiPerDay.toString(),
    })),
    ...(proposedWei !== undefined && { proposedWeiPerDay: proposedWei.toString() }),
    spentWei: spentWei.toString(),
    spenders: spenders.map(({ wei, owner, ...who }) => ({ ...who, owner: addressOf(ownerKeyOf(owner)), wei: wei.toString() })),
  }
}

/** Lists a chain’s gas budgets. @throws {Fault} `chain_unknown`. */
export async function getBudgets({ params: { chain } }: RouteCall<typeof routes.getBudgets>): Promise<Budgets> {
  checkChain(chain)
  return viewBudgets(chain)
}

/** Sets or replaces a budget. @throws {Fault} `chain_unknown`, `deployment_unknown`, `bad_address`. */
export async function saveBudget({ params: { chain }, body }: RouteCall<typeof routes.saveBudget>): Promise<Budgets> {
  checkChain(chain)
  const { kind, weiPerDay } = body
  const subject = subjectOf(body)
  if (
    kind === 'deployment' &&
    subject !== '' &&
    !(await database().deployment.findUnique({ where: { id: subject }, select: { id: true } }))
  )
    throw deploymentUnknown(subject)
  await installation().saveBudget({ chain, kind, subject, weiPerDay: BigInt(weiPerDay) })
  return viewBudgets(chain)
}

/** Removes a budget, if it exists. @throws {Fault} `chain_unknown`, `bad_address`. */
export async function deleteBudget({ params: { chain }, query }: RouteCall<typeof routes.deleteBudget>): Promise<Budgets> {
  checkChain(chain)
  const { kind, of = null } = query
  await installation().deleteBudget({ chain, kind, subject: subjectOf({ kind, of }) })
  return viewBudgets(chain)
}

/** Returns a budget’s subject in its stored form. An owner’s address, in any format, is normalized to the owner’s key. */
function subjectOf({ kind, of }: Pick<BudgetRequest, 'kind' | 'of'>): string {
  if (of === null || of === '') return ''
  if (kind === 'all')
    throw new Refusal('bad_request', 'of: The budget for all deployments together cannot name an owner or a deployment.', 'Leave “of” out.')
  return kind === 'owner' ? ownerKeyOf(of) : of.toLowerCase()
}
