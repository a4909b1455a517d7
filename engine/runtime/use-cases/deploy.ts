import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { ActChange, SecretVault } from '../../interfaces'
import { drawCommittee } from '../../protocol/committee/draw'
import type { DeploymentTerms, SignedAct } from '../../protocol/deploy/act'
import { authorize } from '../../protocol/deploy/approvers/authorize'
import { formerOwnerOf } from '../../protocol/deploy/approvers/key-changes'
import { deploymentIdOf } from '../../protocol/deploy/deployment-id'
import { actMessage } from '../../protocol/deploy/message'
import { isAlertDestination } from '../../protocol/observe/destination-secret'
import { triggerOf } from '../../protocol/schedule/due'
import type { SealCiphertexts } from '../../protocol/sealing/ciphertexts'
import type { Bundle } from '../../workflow/bundle/bundle'
import { isHeld, loadBundle } from '../../workflow/bundle/migrate-bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import type { Graph } from '../../workflow/graph/graph'
import { testAlert } from '../alerts/destinations'
import { loadVersion } from '../runs/load'
import { resolveTargets } from '../runs/targets'
import { type ActDeps, admitAct, checkName, commitAct, ownStakeIn, requireOwn } from './admit-act'
import { checkBeacon } from './checks/check-beacon'
import { checkContracts } from './checks/check-contracts'
import { checkKeyChange } from './checks/check-key-change'
import { checkOperators } from './checks/check-operators'
import { checkPrivateHosts, type HostAllowlist } from './checks/check-reach'
import { checkSecrets, resolveSeals } from './checks/check-secrets'
import { checkTokenDecimals } from './checks/check-token-decimals'
import type { CaseDeps } from './deps'
import type { OperatorCases } from './operators'
import { inheritSecrets } from './proposals/inherit-secrets'
import { viewRoster } from './views/view-roster'

/** A signed deploy or upgrade act, with the bundle that the act refers to by hash, and metadata. */
export interface DeployRequest {
  signed: SignedAct
  bundleText: string
  name: string
  workflowId?: string | null
  /** The revision of the workflow that was compiled. */
  revision?: number | null
  /** The graph that the bundle was compiled from. It is stored with the version. */
  drawing?: Graph
  /** The ciphertexts of the terms’ new seals. Those of a seal that an earlier version had are already stored. */
  ciphertexts?: SealCiphertexts[] | undefined
}

/** The dependencies of deploying. */
export type DeployDeps = ActDeps & Pick<OperatorCases, 'listOperators'> & { isHostAllowed: HostAllowlist; vault: SecretVault }

/**
 * Creates a deployment, or a new version of one, from an owner’s signed act.
 * @throws {Fault} `act_foreign`, `act_expired`, `act_altered`, `bad_signature`, `act_replayed`, `act_unfit`, `stake_short`,
 * `bundle_altered`, `brick_unknown`, `no_settle`, `trigger_unsupported`, `target_missing`, `chain_unknown`, `target_no_feed`,
 * `committee_too_small`, `not_running`, `secret_missing`, `secret_host`, `http_refused_address`, `operators_not_ready`, `demo_beacon`,
 * `approval_needed`, `seal_needed`, `seal_unfit`, `safe_setting_wrong`, `chain_unreachable`.
 */
export async function deploy(deps: DeployDeps, request: DeployRequest): Promise<{ deployment: Hex; version: number }> {
  const signed = await admitAct(deps, request.signed)
  const { change, version } = await planDeploy(deps, request)
  await authorize(signed, { owner: signed.act.owner, keyChanges: change.deployment.keyChanges })
  if (!(await commitAct(deps, change))) return deploy(deps, request)
  const channel = change.inherited?.find(isAlertDestination)
  if (channel) await deps.store.saveAlert(testAlert(channel.owner, channel.name, change.atMs))
  return { deployment: change.deployment.id, version }
}

/** Makes all checks of `deploy` except for the signatures, and returns the change without storing it. */
export async function planDeploy(deps: DeployDeps, request: DeployRequest): Promise<{ change: ActChange; version: number }> {
  const { act } = request.signed
  if (!('terms' in act))
    throw new Fault('act_unfit', 'This signed action sets no terms to deploy.', { remedy: 'Sign from the deploy sheet.' })
  checkName(act, request.name)
  const bundle = loadBundle(request.bundleText, deps.catalogue, act.terms.bundleId)
  const before = act.action === 'upgrade' ? requireOwn(await deps.store.deployment(act.deployment), act) : null
  const { keyChanges } = await checkKeyChange(deps, request.signed, before)
  const id = act.action === 'upgrade' ? act.deployment : deploymentIdOf(act)
  const running = before ? (await loadVersion(deps, id, before.version)).bundle : undefined
  // A held deployment keeps its bundle when it replaces a lost key or an operator.
  if (isHeld(bundle) && bundle.id !== running?.id)
    throw new Fault('brick_changed', `The bundle was compiled with earlier versions of its bricks. ${bundle.migration?.holds.join(' ')}`, {
      remedy: 'Compile the workflow again with this release, and sign the new bundle.',
    })
  await checkTerms(deps, bundle, act.terms, id)
  await checkContracts(deps, act, bundle.content, before)
  checkBeacon(bundle.content, act.terms, deps.catalogue)
  checkPrivateHosts(bundle, deps.catalogue, deps.isHostAllowed)
  await checkTokenDecimals(deps, bundle, running)
  // Only an owner can seal again, so lost ciphertexts must not block the replacement of a lost or stolen key.
  const replaced = before && formerOwnerOf(act) && (await loadVersion(deps, id, before.version)).version.signedAct.act
  const mayBeLost = (replaced && 'terms' in replaced && replaced.terms.sealed) || []
  const seals = await resolveSeals(deps, { deployment: id, bundle, terms: act.terms, mayBeLost }, request.ciphertexts)
  const inherited = before && formerOwnerOf(act) ? await inheritSecrets(deps, before, act, bundle) : []
  await checkSecrets(deps, bundle, act, inherited)
  await checkOperators(deps, { content: bundle.content, owner: act.owner, deployment: id }, act.terms)

  const nowMs = deps.clock.nowMs()
  const version = (before?.version ?? 0) + 1
  const status = before?.status ?? 'running'
  const trigger = triggerOf(bundle.content, deps.catalogue, id)
  const deployment: ActChange['deployment'] = {
    id,
    name: request.name,
    ...(request.workflowId === undefined ? {} : { workflowId: request.workflowId }),
    status,
    operatorStop: before?.operatorStop ?? null,
    stakePha: act.terms.stakePha,
    version: { n: version, bundleId: bundle.id, bundleText: bundle.text, revision: request.revision ?? null, drawing: request.drawing },
    seals,
    keyChanges,
    wokenBy: trigger?.watch ?? null,
    nextMs: trigger?.next(nowMs) ?? null,
  }
  const change = {
    signed: request.signed,
    message: actMessage(act),
    atMs: nowMs,
    balancePha: ownStakeIn(before, act.owner) - act.terms.stakePha,
    inherited,
    seen: before,
    deployment,
  }
  return { change, version }
}

/** Checks that this installation has the bricks, chains and workers that terms need. */
export async function checkTerms(deps: CaseDeps, bundle: Bundle, terms: DeploymentTerms, deployment: Hex): Promise<void> {
  checkBricks(bundle, deps.catalogue)
  const nodes = new Set(bundle.content.settlements.map(({ node }) => node))
  const unknownTarget = Object.keys(terms.targets).find((node) => !nodes.has(node))
  if (unknownTarget !== undefined) {
    throw new Fault('target_missing', `The targets name ${unknownTarget}, which writes nothing.`, {
      remedy: 'Open the deploy sheet again and sign what it shows.',
    })
  }
  resolveTargets(bundle.content, terms, deployment, deps.chains)
  if ('operators' in terms.committee) return
  // A trial draw throws if too few workers are eligible. That does not depend on the randomness, so any value will do.
  drawCommittee({ roster: await viewRoster(deps), policy: terms.committee, deployment, epoch: 0, randomness: '0x' })
}

function checkBricks({ content }: Bundle, catalogue: Catalogue) {
  const unknown = content.plan.steps.find(({ brick, version }) => !findBrick(catalogue, brick, version))
  if (unknown) {
    throw new Fault('brick_unknown', `This installation has no brick ${unknown.brick}, version ${unknown.version}.`, {
      remedy: 'Upgrade Phat Bricks, or build the workflow from bricks that it has.',
    })
  }
  if (content.settlements.length === 0 && !content.plan.steps.some(({ kind }) => kind === 'effect')) {
    throw new Fault('no_settle', 'The workflow neither writes to a chain nor sends a message.', {
      remedy: 'Add a Feed write, a Contract write or a Notify.',
    })
  }
  const trigger = triggerOf(content, catalogue)
  if (!trigger || (trigger.witness === 'refetched' && !trigger.watch)) {
    throw new Fault('trigger_unsupported', 'Workers of this installation cannot check this trigger.', {
      remedy: 'Start the workflow by a schedule or manually.',
    })
  }
}
