import type { Deployment, RouteCall, RouteResult, routes } from '@/app/_schemas'
import { withBasePath } from '@/app/_ui/base-path'
import type { DeliverySpec } from '@/bricks/kit'
import { familyOf } from '@/bricks/kit/chains/chain-id'
import {
  type BundleContent,
  explainNoBacktest,
  findBrick,
  generationOf,
  isSafeWatchSubject,
  keyChangesSchema,
  loadBundle,
  ownerKeySchema,
  secretNeeds,
  signedActSchema,
} from '@/engine/core'
import { isRegistering, listFormRounds } from '@/engine/server'
import { catalogue } from '../catalogue'
import { type Database, database } from '../database'
import { installation, isEmbeddedChain } from '../installation'
import { presentAlerts } from '../owners/alerts'
import { isThrowawayKey } from '../owners/key-origin'
import { deploymentUnknown, type VersionTerms, withTerms } from '../queries/deployment-rows'
import { findFailing } from '../queries/failing'
import { findFirstQueuedRun } from '../queries/run-rows'
import { findBlamedSources } from '../queries/run-sources'
import { findWithUndeployedChanges } from '../queries/workflow-ahead'
import { usesSafe } from '../safe-grants/check-grants'
import { findAbandonedFeeds } from './abandoned-feeds'
import { viewEarlierGroups, viewFeedGroups } from './feed-view'
import { findCurrentValues } from './form-values'
import { runtimeWarnings, viewHandovers, viewOperators } from './operator-views'
import { policyViewOf } from './policy-view'
import { findAccounts, viewSubstrateAccounts, viewSubstrateTargets } from './substrate-views'
import { findHealth, summarize } from './summaries'
import { viewTargetsOn } from './target-views'
import { findVersionGraph } from './version-graphs'
import { resumeWarnings } from './warnings/request-limit-warnings'
import { viewWatch } from './watch-view'

/** Returns a deployment with its versions and its feeds’ current values. @throws {Fault} `deployment_unknown`. */
export const getDeployment = ({ params: { id } }: RouteCall<typeof routes.getDeployment>) => viewDeployment(id)

/** Builds the reply of {@link getDeployment}, with nothing redacted. */
export async function viewDeployment(id: Deployment['id']): Promise<RouteResult<typeof routes.getDeployment>> {
  const db = database()
  const row = await findDeployment(db, id)
  const health = await findHealth([id], { hasDetails: true })
  const [summary] = await summarize(db, [row], health)
  if (!summary) throw new Error(`Deployment ${id} has no summary.`)
  const newest = newestVersionOf(row)
  const { terms } = newest.act
  // The terms of a recovered deployment were signed for its former installation, and further acts are signed for this one.
  const { instance } = row.transfer ? signedActSchema.parse(row.transfer).act : newest.act
  const { content, text } = loadBundle(newest.text, catalogue, newest.bundleId)
  const { workflow } = row
  const { chains, substrateChains } = installation()
  const versions = row.versions.map(({ n, bundleCid, revision, createdMs, signedAct }) => ({
    n,
    bundleId: bundleCid,
    revision,
    createdMs: Number(createdMs),
    signed: signedActSchema.parse(signedAct),
  }))
  const signedTerms = versions.flatMap(({ n, createdMs, signed: { act } }) => ('terms' in act ? { ...act.terms, n, createdMs } : []))
  const signedChains = signedTerms.flatMap((signed) => Object.keys(signed.chains ?? {}))
  const accounts = signedChains.some((chain) => familyOf(chain) === 'substrate') ? await findAccounts(db, id) : []
  const live = { id, health: summary.health, nowMs: Date.now() }
  const [targets, substrateTargets, substrateAccounts, operators, handovers, abandonedFeeds] = await Promise.all([
    viewTargetsOn(content, terms, id, chains, live),
    viewSubstrateTargets(content, terms, accounts, substrateChains, live),
    viewSubstrateAccounts(signedTerms, accounts, row.status === 'closed', substrateChains),
    viewOperators(terms),
    viewHandovers(
      id,
      terms,
      [...new Set(signedChains)].flatMap((chain) => chains.get(chain) ?? []),
    ),
    findAbandonedFeeds(db, id, signedTerms),
  ])
  const [feedGroups, earlierFeedGroups] = await Promise.all([
    viewFeedGroups(targets, terms, chains),
    viewEarlierGroups(id, signedTerms, targets, chains),
  ])
  const warnings = row.status === 'closed' ? [] : await runtimeWarnings(content, terms)
  if (row.status === 'paused') warnings.push(...(await resumeWarnings({ content, owner: ownerKeySchema.parse(row.ownerKey) }, terms)))
  const nodeSecrets = secretNeeds(content, catalogue, 'nodes').filter(({ name }) => !terms.sealed?.some((seal) => seal.name === name))
  const versionAgeMs = live.nowMs - Math.max(...versions.map(({ createdMs }) => createdMs))
  const lastFailure = (await findFailing(db, [id], 1)).get(id)
  const roundFields = summary.form ? [...new Set(listFormRounds(content, catalogue).map(({ field }) => field))] : []
  return {
    ...summary,
    instance,
    targets,
    substrateTargets,
    ...(feedGroups.length > 0 && { feedGroups }),
    ...(earlierFeedGroups.length > 0 && { earlierFeedGroups }),
    ...(abandonedFeeds.length > 0 && { abandonedFeeds }),
    substrateAccounts,
    policy: policyViewOf(terms),
    generation: generationOf(terms),
    operators,
    ...(nodeSecrets.length > 0 && { nodeSecrets }),
    handovers,
    ...((await isThrowawayKey(row.ownerKey)) && { hasThrowawayOwner: true }),
    ...(operators && isRegistering(operators, row.status, versionAgeMs) && { isRegistering: true }),
    ...(warnings.length > 0 && { runtimeWarnings: warnings }),
    validityMs: terms.validityMs,
    permissions: content.permissions,
    versions,
    ...(row.keyChanges !== null && { keyChanges: keyChangesSchema.parse(row.keyChanges) }),
    workflow: workflow && {
      id: workflow.id,
      name: workflow.name,
      revision: workflow.revision,
      ahead: workflow.deletedMs === null && (await findWithUndeployedChanges(db, [id])).has(id),
      deleted: workflow.deletedMs !== null,
    },
    ...(roundFields.length > 0 && { roundFields }),
    currentValues: summary.form && (await findCurrentValues(db, id, summary.form, content, [...targets, ...substrateTargets])),
    hook: hookOf(content, id),
    watch: await viewWatch(db, summary),
    lastFailure,
    failedSources: lastFailure && (await findBlamedSources(db, lastFailure.lastRunId, content)),
    firstQueuedRun: summary.health.queue ? await findFirstQueuedRun(db, id) : undefined,
    findings: health.get(id)?.findings,
    notices: presentAlerts(await installation().listAlerts(id)).filter(({ code, subject, sinceMs }) =>
      code === 'operator_stopped'
        ? sinceMs === summary.operatorStop?.atMs
        : row.status === 'running' || code === 'unapproved_action' || isSafeWatchSubject(subject),
    ),
    hasAlertChannel: await installation().hasDestination(ownerKeySchema.parse(row.ownerKey), id),
    hasChecklist: row.status !== 'closed' && ![...summary.chains, ...(summary.substrateChains ?? [])].every(isEmbeddedChain),
    ...(signedTerms.some(usesSafe) && { usesSafe: true }),
    canBacktest: explainNoBacktest(content, catalogue) === undefined,
    bundle: text,
    graph: (await findVersionGraph(db, id, newest.n)).graph,
  }
}

/** Describes the webhook endpoint of a bundle’s trigger, or returns null if the trigger receives no messages. */
function hookOf(content: BundleContent, id: string): Deployment['hook'] {
  const found = deliveryOf(content)
  if (!found) return null
  const { delivery, config } = found
  const path = withBasePath(`/api/v1/deployments/${id}/hook`)
  return {
    path,
    example: delivery.example(config, path),
    sender: delivery.sender?.(config) ?? null,
    testable: delivery.signSample !== undefined && delivery.secret(config) !== undefined,
  }
}

/** Returns the delivery spec and settings of a bundle’s trigger, or undefined if it receives no messages. */
export function deliveryOf({ plan }: BundleContent): { delivery: DeliverySpec<unknown>; config: unknown } | undefined {
  const step = plan.steps.find(({ part }) => part === 'trigger')
  const delivery = step && findBrick(catalogue, step.brick, step.version)?.trigger?.delivery
  return delivery && { delivery, config: step.config }
}

/** A deployment with all its versions, and the text of the newest one’s bundle. @throws {Fault} `deployment_unknown`. */
export async function findDeployment(db: Database, id: string) {
  const row = await db.deployment.findUnique({
    where: { id },
    include: { cursor: true, workflow: true, versions: { orderBy: { n: 'desc' } } },
  })
  if (!row) throw deploymentUnknown(id)
  const [newest] = row.versions
  const bundle = newest && (await db.bundle.findUnique({ where: { cid: newest.bundleCid } }))
  if (!bundle) throw new Error(`Deployment ${id} has no version with a bundle.`)
  return { ...row, bundle }
}

/** The newest version of a deployment with its terms and bundle. */
export function newestVersionOf({ id, versions, bundle }: Awaited<ReturnType<typeof findDeployment>>): VersionTerms & { text: string } {
  const [newest] = versions
  if (!newest) throw new Error(`Deployment ${id} has no version.`)
  const { act } = signedActSchema.parse(newest.signedAct)
  return { n: newest.n, act: withTerms(act, id), bundleId: bundle.cid, text: bundle.text, revision: newest.revision }
}
