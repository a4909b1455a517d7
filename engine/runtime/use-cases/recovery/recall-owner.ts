import type { Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import type { Nodes, RecalledDeployment } from '../../../interfaces'
import { startsRun } from '../../../protocol/deploy/act'
import { verifyKeyChanges } from '../../../protocol/deploy/approvers/authorize'
import { headOf, isPrefixOf } from '../../../protocol/deploy/approvers/key-changes'
import { deploymentIdOf } from '../../../protocol/deploy/deployment-id'
import type { SignedRecoveryRequest } from '../../../protocol/deploy/recovery-request'
import { operatorsOf } from '../../../protocol/deploy/terms'
import { isKeptBy } from '../../../protocol/deploy/transfer'
import { readBundle } from '../../../workflow/bundle/make-bundle'
import { isOwnersAct, type RecallContext } from '../../recovery/verify-recalled'
import type { CaseDeps } from '../deps'
import type { RecoveryList } from './recovery-cases'

/** The dependencies of the use cases that ask nodes. */
export type RecallDeps = CaseDeps & { nodes: Pick<Nodes, 'recall'> }

/** The operators’ answers to an owner’s request. */
export interface OwnerRecall {
  operators: RecoveryList['operators']
  /** For each deployment, what each of its operators has returned. All of it has been verified, except for the accounts. */
  deployments: Map<Hex, RecalledDeployment[]>
}

/** No further page is requested after this time, because a node could invent pages for ever. */
const PAGING_MS = 60_000
const SILENT_REMEDY = 'Its operator must start a current version of the node, with --at and this installation’s URL.'

/** Sends an owner’s request to every operator of this installation, and drops what does not verify. */
export async function recallOwner(deps: RecallDeps, request: SignedRecoveryRequest): Promise<OwnerRecall> {
  const answers = await Promise.all(
    (await deps.store.operators()).map(async ({ name, address }) => {
      try {
        return { operator: { name, address, problem: null }, found: await readPages(deps, request, address) }
      } catch (error) {
        const { code, message, remedy } = Fault.from(error)
        return { operator: { name, address, problem: message, remedy: code === 'worker_silent' ? SILENT_REMEDY : remedy }, found: [] }
      }
    }),
  )
  const deployments: OwnerRecall['deployments'] = new Map()
  for (const one of answers.flatMap(({ found }) => found))
    deployments.set(one.deployment.id, [...(deployments.get(one.deployment.id) ?? []), one])
  for (const [id, copies] of deployments) deployments.set(id, await keepAuthorized(deps, copies))
  return { operators: answers.map(({ operator }) => operator), deployments }
}

/**
 * Drops the copies that hide the approvers, which a dishonest node could fill with a thief’s acts. The first key change needs no approvals,
 * so the most reported one counts. Approvers signed all later ones, so the longest list from there counts.
 */
async function keepAuthorized({ recover }: RecallDeps, copies: readonly RecalledDeployment[]): Promise<RecalledDeployment[]> {
  const lists = copies.flatMap(({ deployment: { keyChanges } }) => (keyChanges ? [keyChanges] : []))
  const reportsOf = (list: (typeof lists)[number]) => lists.filter((other) => headOf(other.slice(0, 1)) === headOf(list.slice(0, 1))).length
  const [keyChanges] = lists.toSorted((a, b) => reportsOf(b) - reportsOf(a) || b.length - a.length)
  if (!keyChanges) return [...copies]
  const kept = []
  for (const copy of copies) {
    const isOfList = isPrefixOf(copy.deployment.keyChanges, keyChanges)
    if (isOfList && (await areOwnersActs({ deployment: { ...copy.deployment, keyChanges }, recover }, copy))) kept.push(copy)
  }
  return kept
}

async function areOwnersActs(context: RecallContext, { deployment, signedAct, newestAct, statusAct, runAct }: RecalledDeployment) {
  for (const signed of [signedAct, newestAct, statusAct, runAct, deployment.transfer])
    if (signed && !(await isOwnersAct(context, signed))) return false
  return true
}

async function readPages(deps: RecallDeps, request: SignedRecoveryRequest, address: Hex): Promise<RecalledDeployment[]> {
  const found = new Map<Hex, RecalledDeployment>()
  const endMs = deps.clock.monotonicMs() + PAGING_MS
  for (let after: Hex | null = null; deps.clock.monotonicMs() < endMs; ) {
    const { deployments, next } = await deps.nodes.recall({ request, worker: { address }, ...(after && { after }) })
    for (const one of deployments) if (await isGenuine(deps, request.request.owner, address, one)) found.set(one.deployment.id, one)
    if (next === null || (after !== null && next <= after)) return [...found.values()]
    after = next
  }
  throw new Error('Its node did not finish its list within a minute.')
}

/** Whether the owner signed all acts in a node’s answer, for the home that the answer claims and with that node among the operators. */
async function isGenuine({ recover }: RecallDeps, owner: Hex, node: Hex, recalled: RecalledDeployment): Promise<boolean> {
  const { deployment, signedAct, newestAct, statusAct, bundleText } = recalled
  const { act } = signedAct
  if (deployment.owner !== owner || !deployment.founders || deploymentIdOf(deployment) !== deployment.id) return false
  if (!('terms' in act) || !operatorsOf(act.terms)?.some(({ address }) => address === node) || startsRun(newestAct.act)) return false
  const transfer = deployment.transfer?.act
  const isForHome = ({ instance, nonce }: typeof newestAct.act) =>
    transfer ? instance === transfer.instance && nonce >= transfer.nonce : instance === deployment.instance
  if (!isForHome(newestAct.act) || !(isForHome(act) || (transfer && isKeptBy(transfer, act)))) return false
  if (statusAct && !(isForHome(statusAct.act) && ['pause', 'resume', 'transfer'].includes(statusAct.act.action))) return false
  if (!(await areOwnersActs({ deployment, recover }, recalled))) return false
  try {
    await verifyKeyChanges(deployment, recover)
    readBundle(bundleText, act.terms.bundleId)
    return true
  } catch {
    return false
  }
}
