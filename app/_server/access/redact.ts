import { type Deployment, type Graph, type OperationName, operations, type Role, type RouteReply, type routes } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { callerOf } from './caller'
import { hiddenDeployments } from './hidden'
import { withoutNodeHosts } from './node-hosts'
import { hasAtLeastRole, type RequestWithHeaders, roleOn, workflowRoles } from './roles'
import {
  findWithheldDeployments,
  isWithheld,
  WITHHELD,
  withholdDeployment,
  withholdFinding,
  withholdOpenItem,
  withholdPayment,
  withholdRequest,
  withholdRun,
  withholdSummary,
} from './withheld'

type Redactor<Reply> = (reply: Reply, request: RequestWithHeaders, subject: string) => Promise<Reply>

const idOf = ({ id }: { id: string }) => id
const callerRoleField = async (request: RequestWithHeaders, subject: string) => ({ role: (await roleOn(request, subject)) ?? 'viewer' })

/**
 * Returns functions that mask the names of deployments that are hidden from the caller. Chain data and workers’ records are public, but
 * those names are not.
 */
async function nameRedactorsFor(request: RequestWithHeaders) {
  const hidden = new Set(await hiddenDeployments(request))
  const redactName = <Row extends { name: string | null }>(row: Row, id: string | null): Row =>
    id !== null && hidden.has(id) ? { ...row, name: 'A private deployment' } : row
  const redactDeploymentName = <Row extends { deployment: { id: string; name: string } | null }>(row: Row): Row =>
    row.deployment ? { ...row, deployment: redactName(row.deployment, row.deployment.id) } : row
  return { redactName, redactDeploymentName }
}

const NODE_PROBLEM = 'The RPC node does not respond as expected.'
const GUEST_PROBLEMS: Readonly<Record<string, string>> = {
  beacon_unavailable: 'Requests are waiting for their drand round.',
  request_contract_missing: 'Consumers cannot send requests yet.',
}

const NAMES_NODE = ['chain_not_followed', 'trigger_failing', 'chain_unreachable', 'chain_down', 'check_failed']

/** Removes messages that may name an RPC node or a weakness. */
function forGuest({ watch, notices, ...deployment }: Deployment): Deployment {
  const problem = watch?.problem ? { ...watch.problem, message: GUEST_PROBLEMS[watch.problem.code] ?? NODE_PROBLEM, remedy: '' } : null
  const findings = deployment.findings?.filter(isPublic).map((one) => (NAMES_NODE.includes(one.cause) ? withholdFinding(one) : one))
  return {
    ...deployment,
    findings,
    watch: watch && { ...watch, problem },
    notices: notices.filter(({ code }) => ![...NAMES_NODE, ...WEAKNESSES].includes(code)),
  }
}

/** These findings would point an attacker to a weakness, so guests do not see them. */
const WEAKNESSES = ['safe_too_wide', 'enclave_outdated', 'settings_lost', 'bricks_changed', 'workflow_outdated']
const isPublic = ({ cause }: { cause: string }) => !WEAKNESSES.includes(cause)
const withoutWeaknesses = <Summary extends Pick<Deployment, 'health'>>(one: Summary): Summary => ({
  ...one,
  health: { ...one.health, findings: one.health.findings?.filter(isPublic) },
})

/** Removes the responses on which sources were confirmed, unless the role may edit. They may have been fetched with a secret. */
function graphFor(role: Role | null, graph: Graph): Graph {
  const { samples: _, ...meta } = graph.meta
  return hasAtLeastRole(role, 'editor') ? graph : { ...graph, meta }
}

const redactors: { [Name in keyof typeof routes]?: Redactor<RouteReply<(typeof routes)[Name]>> } = {
  async listWorkflows(reply, request) {
    const roles = await workflowRoles(await callerOf(request), reply.workflows.map(idOf))
    return { ...reply, workflows: reply.workflows.map((one) => ({ ...one, role: roles.get(one.id) ?? 'viewer' })) }
  },
  async getWorkflow(reply, request) {
    const role = await roleOn(request, `workflow:${reply.id}`)
    const visible = { ...reply, graph: graphFor(role, reply.graph) }
    return role ? { ...visible, role } : { ...visible, role: 'viewer', deployments: [] }
  },
  getRevision: async (reply, request, subject) => ({ ...reply, graph: graphFor(await roleOn(request, subject), reply.graph) }),
  async listDeployments(reply, request) {
    const withheld = await findWithheldDeployments(request, reply.deployments.map(idOf))
    const visible = (await callerOf(request)).role === null ? reply.deployments.map(withoutWeaknesses) : reply.deployments
    return { ...reply, deployments: visible.map((one) => (withheld.has(one.id) ? withholdDeployment(one) : one)) }
  },
  async getDeployment(reply, request) {
    const isGuest = (await callerOf(request)).role === null
    const visible = {
      ...(isGuest ? withoutWeaknesses(forGuest(reply)) : reply),
      ...(await callerRoleField(request, `deployment:${reply.id}`)),
    }
    if ((await findWithheldDeployments(request, [reply.id])).size === 0) return visible
    const lastFailure = visible.lastFailure && { ...visible.lastFailure, reason: WITHHELD, remedy: '' }
    const first = visible.firstQueuedRun
    const firstQueuedRun = first && { ...first, reason: first.reason && WITHHELD }
    const findings = visible.findings?.map(withholdFinding)
    return {
      ...withholdDeployment(visible),
      findings,
      lastFailure,
      failedSources: undefined,
      currentValues: undefined,
      firstQueuedRun,
      notices: [],
    }
  },
  async listOpenItems(reply, request, subject) {
    if (!(await isWithheld(request, subject))) return reply
    return { ...reply, items: reply.items.map(withholdOpenItem) }
  },
  listPayments: async (reply, request, subject) =>
    (await isWithheld(request, subject)) ? { ...reply, payments: reply.payments.map(withholdPayment), withheld: true } : reply,
  getFeedValues: async (reply, request, subject) =>
    (await isWithheld(request, subject)) ? { ...reply, skipped: [], sources: undefined } : reply,
  async getDeploymentStatistics(reply, request, subject) {
    // An incident’s cause may quote a source’s reply or name a node.
    const incidents = reply.incidents.filter(({ kind }) => !WEAKNESSES.includes(kind)).map((incident) => ({ ...incident, cause: '' }))
    if (!(await isWithheld(request, subject))) return (await callerOf(request)).role === null ? { ...reply, incidents } : reply
    // The deviation is removed, because a source’s value could be derived from it and the on-chain value.
    const list = reply.sources.list.map((source) => ({ ...source, distancePercent: null }))
    return { ...reply, incidents, sources: { ...reply.sources, list } }
  },
  async listMessages(reply, request, subject) {
    return (await isWithheld(request, subject))
      ? { ...reply, messages: reply.messages.map((one) => ({ ...one, reason: '', remedy: '' })) }
      : reply
  },
  async listRequests(reply, request, subject) {
    const isGuest = (await callerOf(request)).role === null
    const problem = isGuest && reply.problem ? { ...reply.problem, message: NODE_PROBLEM } : reply.problem
    return { ...reply, problem, requests: (await isWithheld(request, subject)) ? reply.requests.map(withholdRequest) : reply.requests }
  },
  async listRuns(reply, request) {
    const deployments = reply.runs.map(({ deploymentId }) => deploymentId)
    const withheld = await findWithheldDeployments(request, deployments)
    return { ...reply, runs: reply.runs.map((run) => (withheld.has(run.deploymentId) ? withholdSummary(run) : run)) }
  },
  async getRun(reply, request) {
    const visible = { ...reply, ...(await callerRoleField(request, `deployment:${reply.deploymentId}`)) }
    return (await findWithheldDeployments(request, [reply.deploymentId])).size === 0 ? visible : withholdRun(visible)
  },
  async listRunPublications(reply, request) {
    if ((await callerOf(request)).role !== null) return reply
    // A failed upload names the owner’s store, and quotes its response.
    return { hasStore: false, publications: reply.publications.filter(({ status }) => status === 'published') }
  },
  async getPublishing(reply, request, subject) {
    if (!reply.lastProblem?.run || !(await isWithheld(request, subject))) return reply
    // A service’s response may quote the evidence that it refused.
    return { ...reply, lastProblem: { ...reply.lastProblem, message: WITHHELD, remedy: '' } }
  },
  async listChains(reply, request) {
    if ((await callerOf(request)).role !== null) return reply
    return {
      chains: reply.chains.map((chain) => ({
        ...chain,
        samples: [],
        publicRpcUrl: null,
        problem: chain.problem && 'The RPC node does not respond.',
      })),
      substrateChains: reply.substrateChains.map((chain) => ({
        ...chain,
        hosts: [],
        problem: chain.problem && 'The RPC node does not respond.',
      })),
      localSubstrate: reply.localSubstrate,
    }
  },
  async getBudgets(reply, request) {
    const { redactName } = await nameRedactorsFor(request)
    return {
      ...reply,
      budgets: reply.budgets.map((one) => redactName(one, one.of)),
      spenders: reply.spenders.map((one) => redactName(one, one.deployment)),
    }
  },
  async getChainContent(reply, request) {
    const { redactDeploymentName } = await nameRedactorsFor(request)
    return { ...reply, feeds: reply.feeds.map(redactDeploymentName), signerSets: reply.signerSets.map(redactDeploymentName) }
  },
  async listTransactions(reply, request) {
    const { redactDeploymentName } = await nameRedactorsFor(request)
    return {
      ...reply,
      transactions: reply.transactions.map((one) => ('deployment' in one.for ? { ...one, for: redactDeploymentName(one.for) } : one)),
    }
  },
  async listSampleConsumers(reply, request) {
    const { redactDeploymentName } = await nameRedactorsFor(request)
    return { ...reply, routers: reply.routers.map(redactDeploymentName) }
  },
  async getNetworkWorker(reply, request) {
    const { redactName } = await nameRedactorsFor(request)
    return { ...reply, committees: reply.committees.map((one) => redactName(one, one.deployment)) }
  },
}

/** Redacts a response for its caller, and adds the caller’s role where pages need it. */
export async function redactReply<Reply>(name: OperationName, reply: Reply, request: RequestWithHeaders, subject = ''): Promise<Reply> {
  const redactor: Redactor<Reply> | undefined = Reflect.get(redactors, name)
  if (!redactor && !operations[name].access.byLink) return reply
  const { role } = await callerOf(request)
  const visible = redactor && role !== 'admin' ? await redactor(reply, request, subject) : reply
  return role === null && operations[name].access.on ? withoutNodeHosts(visible) : visible
}

/** An error as its caller may see it. A chain fault names the node that failed, which is not for guests. */
export async function redactError(error: unknown, request: RequestWithHeaders): Promise<unknown> {
  if (!(error instanceof Fault && error.code.startsWith('chain_'))) return error
  const { role } = await callerOf(request).catch(() => ({ role: null }))
  if (role !== null) return error
  const { code, message, ...details } = withoutNodeHosts(error.toJSON())
  return new Fault(code, message, details)
}
