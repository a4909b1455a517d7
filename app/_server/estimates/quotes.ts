import type { ChainCost, DeploymentTarget, Quote, RouteCall, routes, TargetCheck } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { hasSubstrateTarget } from '@/bricks/kit/chains/chain-id'
import { floorWarnings, stateWarnings, withConsequences } from '@/engine/analysis/consequences'
import {
  type BundleContent,
  type DeploymentTerms,
  deploymentIdOf,
  generationOf,
  loadBundle,
  operatorsOf,
  quorumOfTerms,
} from '@/engine/core'
import { checkTokenDecimals, crashWarnings, deliveryGasOf } from '@/engine/server'
import { compareBundles } from '../bundles/compare-bundles'
import { compareFeeds } from '../bundles/compare-feeds'
import { bundleToDeploy } from '../bundles/compile'
import { describeEffects } from '../bundles/describe-effects'
import { catalogue } from '../catalogue'
import { listChains } from '../chains/chains'
import { listSubstrateChains } from '../chains/substrate-status'
import { database } from '../database'
import { readChainFacts } from '../deployments/chain-facts'
import { deliveryOf, findDeployment, newestVersionOf } from '../deployments/deployments'
import { evmPartOf } from '../deployments/evm-part'
import { policyViewOf } from '../deployments/policy-view'
import { viewTargets } from '../deployments/target-views'
import { approverKeyWarnings } from '../deployments/warnings/approver-key-warnings'
import { withConsumerWarnings } from '../deployments/warnings/consumer-warnings'
import { readFinalityWarnings } from '../deployments/warnings/finality-warnings'
import { OWNER_REPLACED_WARNING, termsWarnings } from '../deployments/warnings/terms-warnings'
import { installation } from '../installation'
import { readOwner } from '../owners/owners'
import { quoteSeals, unprotectedSealWarnings } from '../owners/seals'
import { findConsumers } from '../queries/consumer-rows'
import { checkDraftGrants, exposureWarnings, findingWarnings, presentGrants } from '../safe-grants/check-grants'
import { otherJobWarnings } from '../safe-grants/other-jobs'
import { countEligible } from '../simulator/network'
import { answerGasWarnings } from './answer-gas-warnings'
import { budgetWarnings } from './budget-warnings'
import { assumedCostWarnings, readChainPrices } from './chain-prices'
import { checkAnswerTarget } from './check-answer-target'
import { checkQuotedAnswer, checkQuotedTerms } from './check-quoted-terms'
import { checkTarget, measureCallGas } from './check-target'
import { callLimitsOf, costsOf } from './costs'
import { loadOf, scheduleOf } from './estimate'
import { feeCapWarnings } from './fee-cap-warnings'
import { feedWarnings } from './feed-warnings'
import { forkWarnings } from './fork-warnings'
import { canCarryState, quoteOperators } from './quote-operators'
import { quotePruning } from './quote-pruning'
import { quoteSecrets } from './quote-secrets'
import { quoteTiming } from './quote-timing'
import { operatorWarnings, resourceWarnings, webhookLimitWarnings } from './quote-warnings'
import { quoteWatch } from './quote-watch'
import { viewReach } from './reach'
import { estimateRpcRequests } from './rpc-requests'
import { skipAbsentFeeds } from './skip-absent-feeds'
import { compareSubstrateFeeds, quoteSubstrate } from './substrate/quote-substrate'

const ZERO_KEY = `0x${'00'.repeat(32)}` as const
/** How long a quote waits for a coin price that is not cached yet. */
const PRICE_MS = 1_500

/**
 * Returns the quote for a deployment: its permissions, targets and costs.
 * @throws {Fault} `does_not_compile`, `chain_unknown`, `chain_not_writable`, `target_missing`, `act_unfit`, `anchor_missing`,
 * `target_no_feed`, `safe_setting_wrong`, `chain_unreachable`.
 */
export async function quote(
  {
    body: { graph, owner: key, deployment, calls = {}, earlierItems, validityMs, stateFrom, consumer, carriesState, ...requested },
  }: RouteCall<typeof routes.quote>,
  request: Request,
): Promise<Quote> {
  const { id: bundleId, content } = bundleToDeploy(graph)
  const engine = installation()
  // Checked here so that the owner sees the error before signing.
  engine.checkPrivateHosts({ content })
  const [{ id: instance, rosterSize }, roster] = await Promise.all([engine.instance(), engine.roster()])
  const owner = key === undefined ? null : await readOwner(key)
  const before = deployment === undefined ? null : newestVersionOf(await findDeployment(database(), deployment))
  const running = before && { bundle: loadBundle(before.text, catalogue), terms: before.act.terms }
  await checkQuotedTerms(content, requested, running?.terms)
  const replacesOwner = before !== null && owner !== null && owner.key !== before.act.owner
  const seals = await quoteSeals(content, requested, running?.terms, { deploymentId: deployment, replacesOwner })
  const carried = carriesState && deployment && (await canCarryState(deployment, content, requested)) ? { carriesState } : {}
  const terms = { ...requested, ...seals, ...carried }
  const unsupported = await checkQuotedAnswer(content, terms, running ?? undefined)
  const generation = generationOf(terms)
  const named = operatorsOf(terms)
  const policy = policyViewOf(terms)
  const founders = generation === 2 && !before ? (named?.map(({ address }) => address) ?? (await engine.registrars())) : undefined
  const known = deployment ?? (owner ? deploymentIdOf({ instance, owner: owner.key, nonce: owner.nextNonce, founders }) : null)
  const evm = evmPartOf(content, terms)
  const [views, { chains }, substrateChains, othersPha, nodes, stateVersion, chainFacts, timing, pruning] = await Promise.all([
    viewTargets(evm.content, evm.terms, known ?? ZERO_KEY, before ? engine.chains : skipAbsentFeeds(engine.chains, terms.targets)),
    listChains(PRICE_MS),
    // A quote without Substrate targets does not wait for any Substrate node.
    [terms.targets, running?.terms.targets].some(hasSubstrateTarget) ? listSubstrateChains() : [],
    stakeOfOthers(deployment),
    generation === 2 ? quoteOperators({ content, owner: owner?.key, deployment }, terms) : { operators: [], warnings: [] },
    generation === 2 && deployment !== undefined ? engine.newestStateVersion(deployment) : null,
    readChainFacts({ content, terms }),
    quoteTiming(content, terms),
    quotePruning(content, terms),
  ])
  const { operators } = nodes
  const base = generation === 2 && deployment !== undefined ? await engine.upgradeBase(deployment) : null
  const versions = running && {
    old: { content: running.bundle.content, ...running.terms },
    next: { content, ...terms },
  }
  const feeds =
    versions && known !== null
      ? [
          ...compareFeeds(versions.old, versions.next, known, engine.chains),
          ...compareSubstrateFeeds(versions.old, versions.next, substrateChains),
        ]
      : []
  const watchQuote = await quoteWatch(content, views, terms, pruning)
  const schedule = { ...scheduleOf(content, catalogue, Date.now()), ...(watchQuote && { runsPerDay: watchQuote.runsPerDay }) }
  const hosts = loadOf(content, catalogue, policy.n, schedule.runsPerDay)
  const { runsPerDay } = schedule
  const webhook = deliveryOf(content)
  const mostRunsPerDay = watchQuote?.watch.mostRunsPerDay
  const answered = content.settlements.find(({ answer }) => answer)
  const answerTarget = views.find(({ node }) => node === answered?.node)
  const [substrate, prices, checked, hasRequestContract, groupGas, grants] = await Promise.all([
    quoteSubstrate({ content, terms, deployment, calls, runsPerDay, mostRunsPerDay, validityMs }, substrateChains),
    readChainPrices(views.map(({ chain }) => chain)),
    Promise.all(
      views.map(
        async (view): Promise<CheckedTarget> =>
          view === answerTarget && unsupported ? { check: unsupported } : checkContract(view, content, terms, calls, known !== null),
      ),
    ),
    answerTarget && hasCode(answerTarget),
    engine.groupGas(terms),
    checkDraftGrants(known, terms, () => content),
  ])
  // A new owner keeps the stored bundle, even if this release compiles its graph to another.
  // A version with too much to read for a quote is checked once it is signed.
  if (!replacesOwner && !grants.isOverReadLimit)
    await checkTokenDecimals({ chains: engine.chains, catalogue }, { id: bundleId, content }, running?.bundle)
  const checks = checked.map(({ check }) => check)
  const costs = costsOf(
    {
      content,
      targets: views.map((view, index) => ({ ...view, callGas: checked[index]?.callGas })),
      n: policy.n,
      chains: terms.chains,
      hasOperators: named !== undefined,
      runsPerDay,
      mostRunsPerDay,
      isUpgrade: before !== null,
      hasRequestContract,
      ...prices,
      groupGas,
    },
    chains,
  )
  const overspentOn = (chain: string, first?: ChainCost) =>
    budgetWarnings({ chain, owner: owner?.key ?? ZERO_KEY, deployment: known ?? ZERO_KEY }, first)
  const [overspent, substrateCosts] = await Promise.all([
    Promise.all(costs.map((cost) => overspentOn(cost.chain, cost))),
    Promise.all(
      substrate.substrateCosts.map(async (cost) => ({ ...cost, warnings: [...cost.warnings, ...(await overspentOn(cost.chain))] })),
    ),
  ])
  const replaced = running ? { content: running.bundle.content, terms: running.terms } : undefined
  const [stored] = (await findConsumers(database(), deployment ? [deployment] : [])).values()
  const general = [...termsWarnings({ content, terms }, replaced, chainFacts), ...crashWarnings(content.plan.steps, catalogue)]
  const warnings = [
    ...withConsumerWarnings(general, { content, terms, consumer }, replaced && { ...replaced, consumer: stored }, views),
    ...(await readFinalityWarnings(content, terms)),
    ...floorWarnings(content, {
      calls,
      amounts: new Map(views.flatMap(({ node, feed }) => (feed?.now.state === 'live' ? [[node, feed.now.amount]] : []))),
    }),
    ...stateWarnings({ content, terms }, replaced),
    ...(running?.terms.approvers && key !== undefined && key !== before?.act.owner ? [OWNER_REPLACED_WARNING] : []),
    ...checks.flatMap((check) => (check?.code ? [{ code: check.code, message: check.message, remedy: check.remedy ?? '' }] : [])),
    ...exposureWarnings(grants),
    ...(await otherJobWarnings(content, replaced?.content, calls, earlierItems)),
    ...findingWarnings(grants),
    ...(watchQuote?.watch.warnings ?? pruning),
    ...overspent.flat(),
    ...(await forkWarnings(content, terms)),
    ...(await answerGasWarnings(content, terms)),
    ...substrateCosts.flatMap(({ warnings }) => warnings),
    ...feedWarnings(feeds, views, { was: running?.terms.chains, now: terms.chains }),
    ...assumedCostWarnings(costs, prices.meterings),
    ...resourceWarnings(hosts, costs, callLimitsOf({ content, targets: views, chains: terms.chains }, chains)),
    ...feeCapWarnings(costs, { n: policy.n, chains: terms.chains, groupGas }),
    ...webhookLimitWarnings(webhook?.delivery.perMinute(webhook.config), engine.settings.runLimits),
    ...(await approverKeyWarnings(terms, running?.terms.approvers, request)),
    ...nodes.warnings,
    ...unprotectedSealWarnings(terms, running?.terms),
    ...(named ? operatorWarnings(operators, before !== null && !operatorsOf(before.act.terms), terms.carriesState) : []),
  ]
  const now = { content, terms: { ...terms, validityMs, ...(stateFrom !== undefined && { stateFrom }) } }
  return {
    instance,
    bundleId,
    generation,
    founders: founders ? [...founders] : null,
    operators,
    ...('nodeSecrets' in nodes && { nodeSecrets: nodes.nodeSecrets }),
    stateVersion,
    ...seals,
    ...carried,
    ...(base && { earlierActs: [...base.earlierActs] }),
    permissions: content.permissions,
    settlements: content.settlements,
    // Feeds, routers and forwarders belong to an owner’s deployment: without an owner there is no address to show.
    targets: views.map((view, index) => ({
      ...view,
      ...(known === null && {
        forwarder: null,
        ...(view.group && { group: null }),
        address: view.feed || (view === answerTarget && answered?.answer?.contract === 'requests') ? null : view.address,
      }),
      check: checks[index],
    })),
    substrateTargets: substrate.substrateTargets,
    ...(grants.reviews.length > 0 && { safeGrants: presentGrants(grants) }),
    committee: {
      ...quorumOfTerms(terms),
      eligible: named
        ? operators.filter(({ isNamed, lacks }) => isNamed && lacks.length === 0).length
        : countEligible(roster, policy.minConfidence, policy.regions),
      rosterSize,
    },
    reach: viewReach(content, policy, roster),
    othersPha,
    schedule,
    timing,
    ...(watchQuote && { watch: watchQuote.watch }),
    hosts,
    rpcRequests: estimateRpcRequests(
      { content, terms, runsPerDay },
      catalogue,
      [...engine.chains.values()].map(({ settings }) => settings),
    ),
    effects: describeEffects(content, catalogue),
    secrets: await quoteSecrets(content, owner?.key, named !== undefined, request),
    costs,
    substrateCosts,
    deployment: known,
    owner,
    change: before &&
      versions && {
        permissions: compareBundles(versions.old, versions.next, catalogue),
        feeds,
        bundleId: before.bundleId,
        same: before.bundleId === bundleId,
        terms: before.act.terms,
      },
    warnings: withConsequences(warnings, { was: replaced, now, feeds }, [...chains, ...substrateChains]),
  }
}

interface CheckedTarget {
  check?: TargetCheck | undefined
  callGas?: number | null
}

/** Checks a target that is a contract, and measures the gas of its call. The engine creates feeds, and a Safe has its own check. */
async function checkContract(
  target: DeploymentTarget,
  content: BundleContent,
  { chains }: Pick<DeploymentTerms, 'chains'>,
  calls: Readonly<Record<string, `0x${string}`>>,
  isForwarderKnown: boolean,
): Promise<CheckedTarget> {
  const chain = installation().chains.get(target.chain)
  const answer = content.settlements.find(({ node }) => node === target.node)?.answer
  if (answer && chain)
    return {
      check: await checkAnswerTarget(chain, { ...answer, address: target.address, forwarder: isForwarderKnown ? target.forwarder : null }),
    }
  const gas = deliveryGasOf(content, catalogue, target.node)
  if (target.feed || target.safe || !chain || gas === undefined) return {}
  const payload = Object.hasOwn(calls, target.node) ? calls[target.node] : undefined
  const deliveryMultiplier = chains && (chains[target.chain]?.deliveryMultiplier ?? 1)
  const call = { ...target, gas, deliveryMultiplier, payload, isForwarderKnown }
  const check = await checkTarget(chain, call)
  return { check, callGas: check.state === 'ok' ? await measureCallGas(chain, call) : null }
}

/** Returns whether a target has code, or undefined if its chain does not respond. */
async function hasCode({ chain, address }: DeploymentTarget): Promise<boolean | undefined> {
  const code = await installation().chains.get(chain)?.code(address).catch(Fault.from)
  return typeof code === 'string' ? code !== '0x' : undefined
}

/** Returns the total stake of the other running deployments. */
async function stakeOfOthers(deployment: string | undefined): Promise<number> {
  const where = { status: 'running', ...(deployment === undefined ? {} : { id: { not: deployment } }) }
  return Number((await database().deployment.aggregate({ where, _sum: { stakePha: true } }))._sum.stakePha ?? 0)
}
