import type { Hex } from 'viem'
import { canonicalJson, Fault } from '../../../../bricks/kit'
import { operatorCards } from '../../../protocol/committee/committee'
import type { SignedTransfer, TransferAct } from '../../../protocol/deploy/act'
import { authorize } from '../../../protocol/deploy/approvers/authorize'
import { actMessage } from '../../../protocol/deploy/message'
import { operatorsOf, quorumOfTerms } from '../../../protocol/deploy/terms'
import { actHash, isKeptBy } from '../../../protocol/deploy/transfer'
import { readAccountState } from '../../../protocol/polkadot/account-state'
import { isFoundedBy } from '../../../protocol/polkadot/accounts'
import { NO_COLLECTION } from '../../../protocol/polkadot/proxy-record'
import type { DeploymentAccount } from '../../../protocol/polkadot/request'
import { triggerOf } from '../../../protocol/schedule/due'
import { mayOverdraw } from '../../../protocol/schedule/stake'
import { loadBundle } from '../../../workflow/bundle/migrate-bundle'
import { askOperators, describeShortfall } from '../../recovery/ask-operators'
import { countReports } from '../../recovery/verify-recalled'
import { stoppedByAdmin } from '../../runs/admin-stop'
import { type ActDeps, checkName, commitAct, ownStakeIn, stakeShortFault } from '../admit-act'
import { checkAnchors, checkSubstrateTerms } from '../checks/check-contracts'
import { checkSecrets } from '../checks/check-secrets'
import { checkTerms } from '../deploy'
import type { CaseDeps } from '../deps'
import { findLostState } from './find-lost-state'
import { lostSettingsRun, lostWorkOf } from './plan-losses'
import type { TransferPlan } from './plan-transfer'
import type { RecallDeps } from './recall-owner'

const ADD_REMEDY = 'An admin must add it with “phat operators add”.'

/** Says what each of the terms’ operators that did not answer needs. */
const remedyForMissing = ({ offer, operators }: TransferPlan): string =>
  (operatorsOf(offer.terms) ?? [])
    .flatMap(({ name, address }) => {
      const known = operators.find((one) => one.address === address)
      return known?.problem === null ? [] : `${name}: ${known?.remedy ?? ADD_REMEDY}`
    })
    .join(' ')

/** Checks that a deployment could run here. It comes before the nodes are told, because they then stop serving the former home. */
export async function checkTransfer(deps: CaseDeps, plan: TransferPlan): Promise<void> {
  const { offer, termsAct, bundleText, existing, isClosed } = plan
  // The close is not applied here, because it cannot be undone, and one node could show a close that the owner has signed but never used.
  if (isClosed)
    throw new Fault('not_running', 'Its owner has closed it, but it is still open on this installation, and nodes refuse its runs.', {
      remedy: 'Close it again here, which also returns its stake.',
    })
  const { terms, missingOperators } = offer
  const { n, q } = quorumOfTerms(terms)
  if (n - missingOperators.length < q) {
    const message = `${q} of ${n} operators must answer, and these did not: ${missingOperators.join(', ')}.`
    throw new Fault('operators_not_ready', message, { remedy: remedyForMissing(plan) })
  }
  if (existing?.operatorStop) throw stoppedByAdmin(existing.operatorStop)
  const bundle = loadBundle(bundleText, deps.catalogue, terms.bundleId)
  await checkTerms(deps, bundle, terms, offer.id)
  await checkAnchors(deps, terms)
  await checkSubstrateTerms(deps, bundle.content, terms)
  await checkSecrets(deps, bundle, termsAct)
  const { balancePha } = await deps.store.owner(termsAct.owner)
  const neededPha = terms.stakePha - ownStakeIn(existing, termsAct.owner)
  if (neededPha > balancePha && !mayOverdraw('transfer', termsAct.terms.stakePha)) throw stakeShortFault(neededPha, balancePha)
}

/** Has a quorum of operators record a verified transfer, and then stores it. Returns null if the deployment has changed here meanwhile. */
export async function applyTransfer(
  deps: ActDeps & RecallDeps,
  plan: TransferPlan,
  signed: SignedTransfer,
): Promise<{ deployment: Hex; version: number } | null> {
  const { offer, deployment, bundleText, existing, hasVersion, losses } = plan
  const { id, name, terms, signedAct } = offer
  checkSignedTransfer(plan, signed)
  await authorize(signed, deployment)
  await checkTransfer(deps, plan)
  const accounts = await verifyAccounts(deps, plan)

  const task = { deployment: { ...deployment, transfer: signed }, signedAct, newestAct: signed }
  const members = operatorCards(operatorsOf(terms) ?? [])
  const responses = await askOperators(deps.clock, members, ({ address }) => deps.nodes.recall({ ...task, worker: { address } }))
  if (responses.results.length < quorumOfTerms(terms).q)
    throw new Fault('operators_not_ready', describeShortfall(responses, members.length, 'recorded the transfer'), {
      remedy: 'Ask those operators to check “phat node status”, and then recover the deployment again.',
    })

  const atMs = deps.clock.nowMs()
  const bundle = loadBundle(bundleText, deps.catalogue, terms.bundleId)
  const trigger = triggerOf(bundle.content, deps.catalogue, id)
  const n = (existing?.version ?? 0) + (hasVersion ? 0 : 1)
  const place = (what: string) => ({ deployment: id, version: n, name: `recovered/${what}/${signed.act.move}`, atMs })
  const copies = responses.results.flatMap(({ deployments }) => deployments.find((one) => one.deployment.id === id) ?? [])
  const lostState = existing ? null : await findLostState(deps, { bundle, terms, deployment }, copies, place('state'))
  const isApplied = await commitAct(deps, {
    signed,
    atMs,
    seen: existing,
    message: actMessage(signed.act),
    balancePha: ownStakeIn(existing, signed.act.owner) - terms.stakePha,
    deployment: {
      id,
      name,
      status: signed.act.status,
      operatorStop: null,
      stakePha: terms.stakePha,
      ...(hasVersion ? {} : { version: { n, bundleId: bundle.id, bundleText, revision: null, drawing: undefined } }),
      recalled: { instance: deployment.instance, nonce: deployment.nonce, founders: deployment.founders ?? [], signedAct, accounts },
      keyChanges: deployment.keyChanges,
      seals: losses.seals,
      lostWork: [existing ? [] : lostSettingsRun(place('settings')), lostWorkOf(losses, place('queue')) ?? [], lostState?.run ?? []].flat(),
      lostStateSearches: lostState?.searches,
      paydaysFromMs: losses.paydaysFromMs,
      backfillFromMs: offer.backfillFromMs,
      wokenBy: trigger?.watch ?? null,
      nextMs: trigger?.next(atMs) ?? null,
    },
  })
  return isApplied ? { deployment: id, version: n } : null
}

/** Whether a transfer follows the newest acts that the nodes know, and keeps the terms in force. */
export function isNextTransfer({ offer, deployment, termsAct, highestNonce }: TransferPlan, act: TransferAct): boolean {
  // Some nodes have recorded this very transfer if an earlier attempt found no quorum.
  const isRepeated = deployment.transfer !== undefined && actHash(deployment.transfer.act) === actHash(act)
  const isNext = isRepeated ? act.nonce === highestNonce : act.move === offer.move && act.nonce > highestNonce
  return isNext && isKeptBy(act, termsAct)
}

/** @throws {Fault} `act_unfit`, `act_replayed`. */
export function checkSignedTransfer(plan: TransferPlan, { act }: SignedTransfer): void {
  checkName(act, plan.offer.name)
  if (isNextTransfer(plan, act)) return
  throw new Fault('act_replayed', 'The nodes know a newer signed action or other terms than this transfer does.', {
    remedy: 'List the deployments again, and sign a new transfer.',
  })
}

/** Returns the reported Substrate accounts that the founders created and that have their collection or record, the most reported on each chain. */
async function verifyAccounts({ substrateChains }: CaseDeps, { deployment, answers }: TransferPlan) {
  const accounts: Record<string, DeploymentAccount> = {}
  for (const [id, chain] of substrateChains) {
    const reported = answers.map(({ accounts: byChain }) => (byChain[id] ? [byChain[id]] : []))
    for (const { item } of countReports(reported, (account) => canonicalJson(account))) {
      if (accounts[id] || !isFoundedBy(item, deployment)) continue
      const { ownsCollection, counter } = await readAccountState(chain, item, (await chain.final()).hash)
      if (item.collection === NO_COLLECTION ? counter !== null : ownsCollection) accounts[id] = item
    }
  }
  return accounts
}
