import { zeroAddress } from 'viem'
import type { Deployment, MovableControl } from '@/app/_schemas'
import { type DeploymentTerms, ownerKeyOf } from '@/engine/core'
import type { ChecklistChain } from '@/engine/server'
import { installation } from '../installation'
import { isThrowawayKey } from '../owners/key-origin'
import { readMovable } from '../queries/control-reads'

/** An unread balance is an open item, so the checklist waits for a slow node. */
const FUNDS_WAIT_MS = 20_000

type Subject = Pick<Deployment, 'id' | 'status' | 'owner' | 'approvers' | 'targets' | 'feedGroups' | 'substrateAccounts'>
type Controller = ChecklistChain['controllers'][number]

/** A chain’s funds count its running deployments, so any other must be added. */
export const uncountedIdOf = ({ id, status }: Pick<Subject, 'id' | 'status'>) => (status === 'running' ? undefined : id)

/** Reads the controllers, gas and budgets of a deployment on one chain. */
export async function readChecklistChain(id: string, deployment: Subject, terms: DeploymentTerms): Promise<ChecklistChain> {
  const { chains, substrateChains, viewBudgets, viewFunds } = installation()
  const [controllers, gas, { budgets }] = await Promise.all([
    readControllers(id, deployment, terms),
    viewFunds(id, { including: uncountedIdOf(deployment), waitMs: FUNDS_WAIT_MS }),
    viewBudgets(id),
  ])
  const budgetOf = (kind: string, subject: string) => budgets.find((one) => one.kind === kind && one.subject === subject)?.weiPerDay
  return {
    id,
    name: (chains.get(id) ?? substrateChains.get(id))?.settings.name ?? id,
    controllers,
    gas,
    budgets: Object.entries({ all: '', owner: deployment.owner, deployment: deployment.id }).flatMap(
      ([kind, subject]) => budgetOf(kind, subject) ?? budgetOf(kind, '') ?? [],
    ),
  }
}

/** A move can change a controller, so the signed one counts only until its contract exists. */
async function readControllers(
  id: string,
  { owner, approvers, targets, feedGroups = [], substrateAccounts }: Subject,
  terms: DeploymentTerms,
): Promise<Controller[]> {
  const judge = (controller: string): Controller => (approvers && ownerKeyOf(controller) === owner ? 'owner' : 'set')
  const account = substrateAccounts.find(({ chain }) => chain === id)
  if (account) return [(await isThrowawayKey(ownerKeyOf(account.controller))) ? 'throwaway' : judge(account.controller)]
  const chain = installation().chains.get(id)
  if (!chain) return ['unknown']
  const signed = terms.chains?.[id]
  function stateOf(control: MovableControl | null | undefined, isAbsent: boolean): Controller {
    if (!signed) return 'unsupported'
    if (control) return control.controller ? judge(control.controller) : 'none'
    if (!isAbsent) return 'unknown'
    return signed.controller === zeroAddress ? 'none' : judge(signed.controller)
  }
  const own = targets.filter((target) => target.chain === id)
  const routers = own
    .filter(({ answers }) => answers === 'functions')
    .map(async ({ address }) => stateOf(await readMovable(chain, address), (await chain.code(address).catch(() => null)) === '0x'))
  return [
    ...own.flatMap(({ feed }) => (feed ? stateOf(feed.control, feed.now.state === 'absent' && !feed.isInherited) : [])),
    ...feedGroups.filter((group) => group.chain === id).map(({ control, state }) => stateOf(control, state === 'absent')),
    ...(await Promise.all(routers)),
  ]
}
