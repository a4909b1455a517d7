import { Fault } from '../../../bricks/kit'
import { withConsequences } from '../../analysis/consequences'
import { type DeploymentTerms, type OwnerAct, ownerActSchema } from '../../protocol/deploy/act'
import { checkApprovers } from '../../protocol/deploy/approvers/check-approvers'
import { upgradeFieldsOf } from '../../protocol/deploy/approvers/draft-upgrade'
import { deployedName } from '../../protocol/deploy/deployed-name'
import type { OwnerKey } from '../../protocol/deploy/owner-key'
import { generationOf, mayCarryState, operatorsOf } from '../../protocol/deploy/terms'
import { maxStakePha } from '../../protocol/schedule/stake'
import type { SealCiphertexts } from '../../protocol/sealing/ciphertexts'
import { quoteInputsOf } from '../../protocol/settle/safe-batch/quote-inputs'
import { ApiError, type Client, type ReplyOf } from '../../sdk/client'
import type { Bundle } from '../../workflow/bundle/bundle'
import type { Graph } from '../../workflow/graph/graph'
import { unsafeMethodOf } from '../../workflow/graph/unsafe-method'
import { type BrickRename, checkCarriedState } from '../../workflow/upgrade/carry-state'
import { type CarriedDraft, withCarriedRenames } from '../carried-renames'
import { checkEnclaves } from '../enclave/enclave-options'
import type { EnclaveCheck } from '../enclave/verify-operators'
import { buildTerms } from './build-terms'
import { loadCallGas } from './call-gas'
import { type Deployment, findDeployment, runningVersion } from './find-deployment'
import { type Change, listChanges } from './list-changes'
import { findNewPayments, type NewPayments } from './new-payments'
import type { TermsOverrides } from './options'
import { type SealRequest, withSeals } from './seal-secrets'
import { nextAction } from './signed-action'

export type Warning = ReplyOf<'quote'>['warnings'][number]

export interface DeployRequest {
  graph: Graph
  /** Compiled on this machine. */
  bundle: Bundle
  account: { owner: OwnerKey; address: string }
  choices: TermsOverrides
  /** Whether only `choices` may change the running terms, as when a deployment’s bricks are upgraded. */
  keepsTerms?: boolean | undefined
  /** The bricks that `graph` has under their former ids. */
  renames: readonly BrickRename[]
  /** Whether the renames of earlier deployments are left out. */
  mayDiscardState?: boolean
  deploymentId: string | undefined
  mayRecreate: boolean
  seal?: SealRequest | undefined
}

export interface Plan {
  /** The deployment as it is now; undefined if it does not exist yet. */
  deployment: Deployment | undefined
  /** The owner’s signature of its running version. */
  signature: string | undefined
  /** Replaces the request’s workflow if bricks keep their former ids. */
  carried?: CarriedDraft | undefined
  terms: DeploymentTerms
  changes: Change[]
  warnings: Warning[]
  /** The rows that changed filters newly pay. */
  newPayments?: NewPayments[]
  /** Absent if nothing changes. */
  timing?: ReplyOf<'quote'>['timing']
  /** Advice about terms that cannot be changed later. */
  hints?: string[]
  /** What the operators’ quotes show, if the terms have an enclave policy. */
  enclaves?: EnclaveCheck | undefined
  /** The action to sign; undefined if nothing changes. */
  act: OwnerAct | undefined
  /** Whether the running version has approvers, so that the action can only be proposed. */
  needsApprovals?: boolean
  /** The ciphertexts of the action’s new seals. */
  ciphertexts?: SealCiphertexts[]
}

/** Works out what a request changes, without changing anything. No bundle id or target in the action comes from the server. */
export async function planDeployment(client: Client, request: DeployRequest): Promise<Plan> {
  const { account, choices, renames, deploymentId, mayRecreate } = request
  const { owner, address } = account
  const name = deployedName(request.graph)
  // The nonce is read first: see withRetries.
  const next = await nextAction(client, owner)
  const [deployment, { chains }] = await Promise.all([
    findDeployment(client, { owner, name, id: deploymentId, mayRecreate }),
    client.listChains(),
  ])
  const running = deployment && (await runningVersion(deployment))
  const workflowId = deployment?.workflow?.deleted ? undefined : deployment?.workflow?.id
  const carried = running && workflowId ? await withCarriedRenames(client, request, { bundle: running.bundle, workflowId }) : undefined
  const { graph, bundle } = carried ?? request
  if (running) for (const rename of renames) checkCarriedState(running.bundle.content.plan.steps, bundle.content.plan.steps, rename)
  const callGas = await loadCallGas({ bundle, chains })
  const built = await withSeals(
    buildTerms({ graph, bundle, owner, choices, running: running?.terms, keepsTerms: request.keepsTerms, chains, callGas }),
    running?.terms,
    request,
  )
  const changes = listChanges(running, { name, bundle, terms: built })
  const plan = {
    deployment,
    signature: running?.signedAct.signature,
    carried,
    terms: built,
    changes,
    enclaves: await checkEnclaves(client, built, request, running !== undefined),
  }
  if (changes.length === 0 && choices.stateFrom === undefined) return { ...plan, warnings: [], act: undefined }

  const { bundleId, stakePha, enclave: _, ...quoted } = built
  const rewind = choices.stateFrom === undefined ? 'keep' : choices.stateFrom === 0 ? 'empty' : 'newest'
  const offered = mayCarryState(running?.terms, rewind) && { carriesState: true as const }
  const body = { graph, ...quoted, ...offered, owner, ...(deployment && { deployment: deployment.id }) }
  const first = await client.quote({ body })
  const calls = first.warnings.some(({ code }) => code === 'safe_ids_unchecked') && (await previewCalls(client, graph))
  const quote = calls ? await client.quote({ body: { ...body, ...calls } }) : first
  if (quote.bundleId !== bundleId)
    throw new Fault('bundle_differs', `The workflow compiles to ${bundleId} here, but to ${quote.bundleId} on the installation.`, {
      remedy: 'Use the same version of phat-bricks as the installation.',
    })
  const freePha = maxStakePha(quote.owner?.balancePha ?? 0, running?.terms.stakePha)
  if (stakePha > freePha)
    throw new Fault('stake_short', `The stake needs ${stakePha} test PHA, and ${freePha} are available.`, {
      remedy: `Pass --stake ${freePha} or less, or get a stake back with “phat deployments close”.`,
    })
  const stateFrom = resolveStateFrom(choices, quote.stateVersion)
  const terms = { ...built, ...(quote.carriesState && offered), ...(stateFrom !== undefined && { stateFrom }) }
  if (terms.carriesState) changes.push({ kind: 'term', subject: 'state', before: null, after: 'taken over from the simulated workers' })
  if (stateFrom !== undefined)
    changes.push({ kind: 'term', subject: 'state', before: null, after: stateFrom === 0 ? 'empty' : `back to version ${stateFrom}` })
  const isSecondGeneration = generationOf(terms) === 2
  const common = { text: { version: isSecondGeneration ? 3 : 2, name, address }, instance: quote.instance, owner, ...next, terms }
  // Founders, whose keys authorise a deployment’s first signer set on a chain, can register any keys. Named operators are therefore their
  // own founders, whatever the installation replies.
  const founders = operatorsOf(terms)?.map((operator) => operator.address) ?? quote.founders
  const base = running && { ...running, earlierActs: quote.earlierActs ?? [] }
  const act = ownerActSchema.safeParse(
    deployment && base
      ? { action: 'upgrade', ...common, deployment: deployment.id, ...upgradeFieldsOf(base, { owner, nextNonce: next.nonce }, terms) }
      : { action: 'deploy', ...common, ...(isSecondGeneration && { founders }) },
  )
  if (!act.success) {
    const [issue] = act.error.issues
    throw new Fault('act_unfit', `The action cannot be signed: ${issue?.path.join('.')}: ${issue?.message}`, {
      remedy: 'Check the options, and use the same version of phat-bricks as the installation.',
    })
  }
  if ('terms' in act.data) checkApprovers(act.data)
  const needsApprovals = running?.terms.approvers !== undefined
  const hints = running ? [] : suggestGroups(quote.costs, choices)
  const was = running && { content: running.bundle.content, terms: running.terms }
  // The quote lacks the consequences of `stateFrom`.
  const warnings = withConsequences(
    quote.warnings.filter((warning) => !isChosen(warning, choices)),
    { was, now: { content: bundle.content, terms }, feeds: quote.change?.feeds ?? [] },
    chains,
  )
  const newPayments = was ? await findNewPayments(client, was.content, bundle.content) : []
  return { ...plan, terms, hints, needsApprovals, warnings, newPayments, timing: quote.timing, act: act.data }
}

/** Returns what a quote needs of a dry run, unless it fails or its requests could change a source. The quote’s warning then stands. */
async function previewCalls(client: Client, graph: Graph) {
  if (unsafeMethodOf(graph)) return undefined
  try {
    const { report } = await client.dryRun({ body: { graph, committee: 1 } })
    return report && quoteInputsOf(report.slots)
  } catch (error) {
    if (error instanceof ApiError) return undefined
    throw error
  }
}

/** Suggests a feed group for each chain on which it would save gas, unless the command line has decided. */
export const suggestGroups = (
  costs: readonly Pick<ReplyOf<'quote'>['costs'][number], 'chain' | 'grouping' | 'choices'>[],
  { group }: Pick<TermsOverrides, 'group'>,
): string[] =>
  costs.flatMap(({ chain, grouping, choices }) =>
    grouping && (choices?.isGroupCheaper ?? grouping.groupedGas < grouping.separateGas) && !group.has(chain)
      ? `With --group ${chain}=on, a run writes the feeds on that chain together. If all are due, each takes ${grouping.groupedGas} gas instead of ${grouping.separateGas}. Adding it later changes their addresses.`
      : [],
  )

/** `stored` is the quote’s state version, which only an upgrade on the second generation has. @throws {Fault} `act_unfit`. */
function resolveStateFrom({ stateFrom }: TermsOverrides, stored: number | null): number | undefined {
  if (stateFrom === undefined) return undefined
  if (stored === null)
    throw new Fault('act_unfit', '--state-from applies only to an existing deployment on the second generation of contracts.', {
      remedy: 'Remove --state-from. If the deployment’s installation was lost, run “phat recover” first.',
    })
  if (stateFrom === 'stored') return stored
  if (stateFrom === 0 || stateFrom === stored) return stateFrom
  throw new Fault('act_unfit', `The state cannot continue from version ${stateFrom}: the installation has version ${stored}.`, {
    remedy: 'Pass --state-from stored, or --state-from empty.',
  })
}

/**
 * Whether a warning is about a term that the command line set explicitly. The installation cannot tell a default from a choice, so it warns
 * about both. The reset of the whole state has one warning, which replaces those about single bricks.
 */
const isChosen = ({ code, chain = '' }: Warning, { controllers, keepsAll, stateFrom }: TermsOverrides): boolean =>
  ((code === 'state_discarded' || code === 'state_restarted') && stateFrom !== undefined) ||
  (code === 'state_code_changed' && stateFrom === 0) ||
  (code === 'no_controller' && controllers.has(chain)) ||
  (code === 'short_history' && keepsAll.has(chain))
