import * as z from 'zod'
import { type OwnerAct, signedRecoveryRequestSchema } from '@/engine/core'
import * as allow from '../access'
import * as acts from '../deployment-acts'
import { deploymentStatisticsSchema } from '../deployment-health'
import * as deployments from '../deployments'
import * as feeds from '../feeds'
import * as messages from '../messages'
import { ownerWorkSchema } from '../owner-work'
import * as owners from '../owners'
import * as quotes from '../quotes'
import * as requests from '../requests'
import { defineRoute } from '../route'
import { safeGrantsSchema } from '../safe-grants'

const signatureProblems = ['act_altered', 'act_expired', 'act_foreign', 'act_replayed', 'bad_signature', 'act_unfit'] as const
/** The errors of an action that a deployment’s approvers must sign too. */
export const approvedProblems = [...signatureProblems, 'approval_needed'] as const
export const describeSigner = ({ body }: { body: { signed: { act: OwnerAct } } }) => ({ detail: `signed by ${body.signed.act.owner}` })

function describeRunAct(call: Parameters<typeof describeSigner>[0]) {
  const { act } = call.body.signed
  const { detail } = describeSigner(call)
  return act.action === 'retry'
    ? {
        title: act.paydayMs ? 'Pay a missed payday' : act.slot < 0 ? 'Retry an event' : 'Sign a call again',
        detail: `slot ${act.slot} of run ${act.run}, ${detail}`,
      }
    : { detail }
}

/** Deployments and what their owner signs. */
export const deploymentRoutes = {
  quote: defineRoute('POST', 'quotes', {
    tag: 'Deployments',
    summary: 'Returns a deployment’s permissions, targets and estimated cost, before anything is signed.',
    description:
      'The `state` of its secrets is `unknown` unless their owner has signed in. Each target contract has a `check`, for which `calls` accepts a dry run’s calldata, keyed by node.',
    body: quotes.quoteRequestSchema,
    reply: quotes.quoteSchema,
    problems: [
      'does_not_compile',
      'target_missing',
      'chain_unknown',
      'act_unfit',
      'anchor_missing',
      'target_no_feed',
      'target_unfit',
      'chain_not_writable',
      'demo_beacon',
      'safe_setting_wrong',
      'chain_unreachable',
      'seal_needed',
      'seal_unfit',
    ],
    access: { ...allow.builders, also: (body) => (body.deployment ? ['viewer', `deployment:${body.deployment}`] : ['viewer']) },
    audit: null,
  }),
  listDeployments: defineRoute('GET', 'deployments', {
    tag: 'Deployments',
    summary: 'Lists deployments with their health, newest first unless `sort` is given.',
    description:
      '`search` matches a name, id or owner. `failing=true` lists those whose last five or more runs failed with the same code, and each one’s `failing` has the reason. `outdatedBricks` lists the bricks that have changed since the owner signed.',
    query: deployments.deploymentListQuery,
    reply: deployments.deploymentListSchema,
    access: allow.viewers,
  }),
  deploy: defineRoute('POST', 'deployments', {
    tag: 'Deployments',
    summary: 'Creates a deployment. Signed by the owner.',
    body: acts.deployRequestSchema,
    reply: acts.deployedSchema,
    status: 201,
    problems: [
      ...signatureProblems,
      'does_not_compile',
      'bundle_differs',
      'target_missing',
      'stake_short',
      'chain_unknown',
      'committee_too_small',
      'anchor_missing',
      'target_no_feed',
      'target_unfit',
      'chain_not_writable',
      'operators_not_ready',
      'demo_beacon',
      'safe_setting_wrong',
      'chain_unreachable',
      'seal_needed',
      'seal_unfit',
      'randomness_unsupported',
    ],
    access: { ...allow.builders, also: ({ workflowId }) => (workflowId ? ['editor', `workflow:${workflowId}`] : ['editor']) },
    audit: { title: 'Deploy', describe: (call, { id }) => ({ ...describeSigner(call), subject: `deployment:${id}` }) },
  }),
  getDeployment: defineRoute('GET', 'deployments/{id}', {
    tag: 'Deployments',
    summary: 'Returns a deployment with its versions and its feeds’ latest values.',
    description:
      '`watch` shows how far its chain trigger has scanned, and `notices` lists its current problems, each with a fix if there is one. `protocol` in `wokenBy` and `watch` marks a trigger of requests. If an admin stopped it, `operatorStop` has the reason.',
    params: deployments.deploymentParams,
    reply: deployments.deploymentSchema,
    problems: ['deployment_unknown'],
    access: allow.deployment.guests,
  }),
  getFeedValues: defineRoute('GET', 'deployments/{id}/values', {
    tag: 'Deployments',
    summary: 'Returns the values that the newest runs wrote to feeds, as one series per pair, unit and feed.',
    params: deployments.deploymentParams,
    query: feeds.feedValuesQuery,
    reply: feeds.feedValuesSchema,
    problems: ['deployment_unknown'],
    access: allow.deployment.guests,
  }),
  getDeploymentStatistics: defineRoute('GET', 'deployments/{id}/statistics', {
    tag: 'Deployments',
    summary: 'Returns a deployment’s uptime and gas per day, the statistics of its sources, and its incidents.',
    params: deployments.deploymentParams,
    reply: deploymentStatisticsSchema,
    problems: ['deployment_unknown'],
    access: allow.deployment.guests,
  }),
  getSafeGrants: defineRoute('GET', 'deployments/{id}/safe-grants', {
    tag: 'Deployments',
    summary: 'Checks on chain what Safes have granted to a deployment, and returns the Transaction Builder files that change it.',
    params: deployments.deploymentParams,
    reply: safeGrantsSchema,
    problems: ['deployment_unknown'],
    access: allow.deployment.guests,
  }),
  setUpTestSafes: defineRoute('POST', 'deployments/{id}/test-safes', {
    tag: 'Deployments',
    summary:
      'Creates and funds the test Safes that a deployment names on the local chain, grants its jobs, and revokes those that it no longer uses.',
    params: deployments.deploymentParams,
    reply: safeGrantsSchema,
    problems: ['deployment_unknown', 'test_safe_unavailable', 'sample_not_emitted', 'chain_unreachable'],
    access: allow.deployment.editors,
    audit: { title: 'Set up test Safe', isExternal: true },
  }),
  upgradeDeployment: defineRoute('POST', 'deployments/{id}/versions', {
    tag: 'Deployments',
    summary:
      'Deploys a new version. The forwarder’s address does not change, and a quote shows whether a feed’s does. Signed by the owner.',
    params: deployments.deploymentParams,
    body: acts.deployRequestSchema,
    reply: acts.deployedSchema,
    status: 201,
    problems: [
      ...approvedProblems,
      'deployment_unknown',
      'not_running',
      'does_not_compile',
      'bundle_differs',
      'state_discarded',
      'stake_short',
      'anchor_missing',
      'target_no_feed',
      'target_unfit',
      'chain_not_writable',
      'operators_not_ready',
      'demo_beacon',
      'safe_setting_wrong',
      'chain_unreachable',
      'seal_needed',
      'seal_unfit',
      'randomness_unsupported',
    ],
    access: { ...allow.deployment.editors, also: ({ workflowId }) => (workflowId ? ['editor', `workflow:${workflowId}`] : ['viewer']) },
    audit: { title: 'Deploy a new version', describe: describeSigner },
  }),
  pauseDeployment: act('pause', 'Pause deployment', 'Pauses a deployment. Runs in progress finish.'),
  resumeDeployment: act(
    'resume',
    'Resume deployment',
    'Resumes a paused deployment. With `catchUp` in the action, it runs the chain events that it missed.',
    ['operator_stopped', 'approval_needed'],
  ),
  closeDeployment: act('close', 'Close deployment', 'Closes a deployment permanently and returns its stake.', ['approval_needed']),
  findRecoverableDeployments: defineRoute('POST', 'recoverable-deployments', {
    tag: 'Deployments',
    summary: 'Asks the operators’ nodes for an owner’s deployments that are missing or outdated here. Signed by the owner.',
    body: signedRecoveryRequestSchema,
    reply: acts.recoveryListSchema,
    problems: [...signatureProblems.filter((code) => code !== 'act_replayed'), 'recovery_busy'],
    access: allow.editors,
    audit: {
      title: 'Find deployments on nodes',
      isExternal: true,
      describe: ({ body }) => ({ detail: `signed by ${body.request.owner}` }),
    },
  }),
  transferDeployment: defineRoute('POST', 'deployments/{id}/transfer', {
    tag: 'Deployments',
    summary: 'Moves a deployment from its operators’ nodes to this installation, with its addresses and state. Signed by the owner.',
    description:
      'It takes the request that found the deployment as `recovery`, and a signed `transfer` action, as `phat recover` sends them.',
    params: deployments.deploymentParams,
    body: acts.transferRequestSchema,
    reply: acts.deployedSchema.omit({ warnings: true }),
    problems: [
      ...approvedProblems,
      'deployment_unknown',
      'not_running',
      'operators_not_ready',
      'stake_short',
      'chain_unknown',
      'secret_missing',
      'recovery_busy',
    ],
    access: allow.deployment.editors,
    audit: {
      title: 'Recover deployment',
      isExternal: true,
      describe: (call, { id }) => ({ ...describeSigner(call), subject: `deployment:${id}` }),
    },
  }),
  runDeployment: defineRoute('POST', 'deployments/{id}/runs', {
    tag: 'Deployments',
    summary: 'Starts one run now or, with the action `retry`, one that signs an open item’s call again. Signed by the owner.',
    params: deployments.deploymentParams,
    body: acts.actRequestSchema,
    reply: acts.ranSchema,
    status: 202,
    problems: [
      ...approvedProblems,
      'deployment_unknown',
      'not_running',
      'operator_stopped',
      'run_under_way',
      'too_many_runs',
      'backlog_full',
      'queue_full',
      'retry_too_early',
      'retry_refused',
      'chain_unknown',
      'chain_unreachable',
      'run_needs_message',
      'run_needs_chain',
      'run_needs_schedule',
      'bad_value',
    ],
    access: allow.deployment.editors,
    audit: { title: 'Run now', isFrequent: true, describe: describeRunAct },
  }),
  sendMessage: defineRoute('POST', 'deployments/{id}/hook', {
    tag: 'Deployments',
    summary:
      'Receives a signed webhook request; needs no session. The trigger’s settings define the sender and its signature scheme, and known senders may also send a form or text. A duplicate returns 200 with the same run. Every request of a known sender also returns 200.',
    params: deployments.deploymentParams,
    body: z.json(),
    reply: messages.messageSchema,
    status: 202,
    problems: [
      ...['deployment_unknown', 'no_hook', 'not_running', 'not_json', 'message_type', 'message_too_large', 'too_many_messages'],
      ...['webhook_unsigned', 'webhook_signature', 'webhook_expired', 'webhook_time', 'webhook_payload', 'webhook_secret'],
      ...['secret_missing', 'too_many_runs', 'backlog_full', 'queue_full'],
    ],
    access: allow.anybody,
    audit: null,
    handler: 'serveMessage',
    isRaw: true,
  }),
  listMessages: defineRoute('GET', 'deployments/{id}/messages', {
    tag: 'Deployments',
    summary: 'Lists a deployment’s newest webhook requests with the reason for any rejection, but without their bodies.',
    params: deployments.deploymentParams,
    reply: messages.messageListSchema,
    access: allow.deployment.guests,
  }),
  sendTestMessage: defineRoute('POST', 'deployments/{id}/messages', {
    tag: 'Deployments',
    summary:
      'Sends the trigger’s sample as its sender would, signed with the owner’s secret. It starts a run. Needs the session of its owner.',
    params: deployments.deploymentParams,
    reply: messages.messageSchema,
    status: 202,
    problems: ['owner_session_missing', 'act_foreign', 'deployment_unknown', 'no_hook', 'not_running', 'sender_signs', 'secret_missing'],
    access: allow.deployment.editors,
    audit: { title: 'Send a test message' },
  }),
  listRequests: defineRoute('GET', 'deployments/{id}/requests', {
    tag: 'Deployments',
    summary: 'Lists the requests that contracts made to a deployment, newest first, with their state on the chain and their runs.',
    description:
      '`limit` is at most 50. The status is 200 even if the chain is down: `problem` then says why, and a request whose state cannot be read is `unknown`. On a public chain, the logs may be 5 seconds old.',
    params: deployments.deploymentParams,
    query: requests.requestListQuery,
    reply: requests.requestListSchema,
    problems: ['deployment_unknown'],
    access: allow.deployment.guests,
  }),
  getOwner: defineRoute('GET', 'owners/{key}', {
    tag: 'Deployments',
    summary: 'Returns an owner’s test PHA and next nonce; the key is 0x-hex or an ss58 address.',
    params: owners.ownerParams,
    reply: owners.ownerReplySchema,
    problems: ['bad_address'],
    access: allow.viewers,
  }),
  getOwnerWork: defineRoute('GET', 'owners/{key}/work', {
    tag: 'Deployments',
    summary: 'Summarises an owner’s deployments: runs by outcome, values written, gas and worker time.',
    description:
      'A run is counted about a minute after it ends. Worker time is an estimate: a deployment’s number of runs, times the duration of its latest run from committee selection to the last signature, times its committee size.',
    params: owners.ownerParams,
    reply: ownerWorkSchema,
    problems: ['bad_address'],
    access: allow.viewers,
  }),
} as const

function act(action: string, auditTitle: string, summary: string, problems: readonly string[] = []) {
  return defineRoute('POST', `deployments/{id}/${action}`, {
    tag: 'Deployments',
    summary: `${summary} Signed by the owner.`,
    params: deployments.deploymentParams,
    body: acts.actRequestSchema,
    reply: acts.actedSchema,
    problems: [...signatureProblems, 'deployment_unknown', 'not_running', ...problems],
    access: allow.deployment.editors,
    audit: { title: auditTitle, describe: describeSigner },
  })
}
