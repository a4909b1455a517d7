import * as z from 'zod'
import * as acts from '../deployment-acts'
import { deploymentStatisticsSchema } from '../deployment-health'
import * as deployments from '../deployments'
import * as feeds from '../feeds'
import * as messages from '../messages'
import { operations } from '../operations'
import { ownerWorkSchema } from '../owner-work'
import * as owners from '../owners'
import * as quotes from '../quotes'
import * as requests from '../requests'
import { defineRoute, type Route } from '../route'

const signature = ['act_altered', 'act_expired', 'act_foreign', 'act_replayed', 'bad_signature', 'act_unfit'] as const

/** Deployments and what their owner signs. */
export const deploymentRoutes = {
  quote: defineRoute({
    ...operations.quote,
    tag: 'Deployments',
    summary: 'Returns a deployment’s permissions, targets and estimated cost, before anything is signed.',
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
    ],
  }),
  listDeployments: defineRoute({
    ...operations.listDeployments,
    tag: 'Deployments',
    summary: 'Lists deployments with their health, newest first unless `sort` is given.',
    query: deployments.deploymentListQuery,
    reply: deployments.deploymentListSchema,
  }),
  deploy: defineRoute({
    ...operations.deploy,
    tag: 'Deployments',
    summary: 'Creates a deployment. Signed by the owner.',
    body: acts.deployRequestSchema,
    reply: acts.deployedSchema,
    status: 201,
    problems: [
      ...signature,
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
      'randomness_unsupported',
    ],
  }),
  getDeployment: defineRoute({
    ...operations.getDeployment,
    tag: 'Deployments',
    summary: 'Returns a deployment with its versions and its feeds’ latest values.',
    params: deployments.deploymentParams,
    reply: deployments.deploymentSchema,
    problems: ['deployment_unknown'],
  }),
  getFeedValues: defineRoute({
    ...operations.getFeedValues,
    tag: 'Deployments',
    summary: 'Returns the values that the newest runs wrote to feeds, as one series per pair, unit and feed.',
    params: deployments.deploymentParams,
    query: feeds.feedValuesQuery,
    reply: feeds.feedValuesSchema,
    problems: ['deployment_unknown'],
  }),
  getDeploymentStatistics: defineRoute({
    ...operations.getDeploymentStatistics,
    tag: 'Deployments',
    summary: 'Returns a deployment’s uptime and gas per day, the statistics of its sources, and its incidents.',
    params: deployments.deploymentParams,
    reply: deploymentStatisticsSchema,
    problems: ['deployment_unknown'],
  }),
  upgradeDeployment: defineRoute({
    ...operations.upgradeDeployment,
    tag: 'Deployments',
    summary:
      'Deploys a new version. The forwarder’s address does not change, and a quote shows whether a feed’s does. Signed by the owner.',
    params: deployments.deploymentParams,
    body: acts.deployRequestSchema,
    reply: acts.deployedSchema,
    status: 201,
    problems: [
      ...signature,
      'deployment_unknown',
      'not_running',
      'does_not_compile',
      'bundle_differs',
      'stake_short',
      'anchor_missing',
      'target_no_feed',
      'target_unfit',
      'chain_not_writable',
      'operators_not_ready',
      'demo_beacon',
      'randomness_unsupported',
    ],
  }),
  pauseDeployment: act(operations.pauseDeployment, 'Pauses a deployment. Runs in progress finish.'),
  resumeDeployment: act(operations.resumeDeployment, 'Resumes a paused deployment.', ['operator_stopped']),
  closeDeployment: act(operations.closeDeployment, 'Closes a deployment permanently and returns its stake.'),
  runDeployment: defineRoute({
    ...operations.runDeployment,
    tag: 'Deployments',
    summary: 'Starts one run now. Signed by the owner.',
    params: deployments.deploymentParams,
    body: acts.actRequestSchema,
    reply: acts.ranSchema,
    status: 202,
    problems: [
      ...signature,
      'deployment_unknown',
      'not_running',
      'operator_stopped',
      'run_under_way',
      'too_many_runs',
      'backlog_full',
      'run_needs_message',
      'run_needs_chain',
      'run_needs_schedule',
    ],
  }),
  sendMessage: defineRoute({
    ...operations.sendMessage,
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
      ...['secret_missing', 'too_many_runs', 'backlog_full'],
    ],
  }),
  listMessages: defineRoute({
    ...operations.listMessages,
    tag: 'Deployments',
    summary: 'Lists a deployment’s newest webhook requests with the reason for any rejection, but without their bodies.',
    params: deployments.deploymentParams,
    reply: messages.messageListSchema,
  }),
  sendTestMessage: defineRoute({
    ...operations.sendTestMessage,
    tag: 'Deployments',
    summary:
      'Sends the trigger’s sample as its sender would, signed with the owner’s secret. It starts a run. Needs the session of its owner.',
    params: deployments.deploymentParams,
    reply: messages.messageSchema,
    status: 202,
    problems: ['owner_session_missing', 'act_foreign', 'deployment_unknown', 'no_hook', 'not_running', 'sender_signs', 'secret_missing'],
  }),
  listRequests: defineRoute({
    ...operations.listRequests,
    tag: 'Deployments',
    summary: 'Lists the requests that contracts made to a deployment, newest first, with their state on the chain and their runs.',
    params: deployments.deploymentParams,
    query: requests.requestListQuery,
    reply: requests.requestListSchema,
    problems: ['deployment_unknown'],
  }),
  getOwner: defineRoute({
    ...operations.getOwner,
    tag: 'Deployments',
    summary: 'Returns an owner’s test PHA and next nonce; the key is 0x-hex or an ss58 address.',
    params: owners.ownerParams,
    reply: owners.ownerSchema,
    problems: ['bad_address'],
  }),
  getOwnerWork: defineRoute({
    ...operations.getOwnerWork,
    tag: 'Deployments',
    summary: 'Summarises an owner’s deployments: runs by outcome, values written, gas and worker time.',
    params: owners.ownerParams,
    reply: ownerWorkSchema,
    problems: ['bad_address'],
  }),
} as const

function act(operation: Pick<Route, 'method' | 'path'>, summary: string, problems: readonly string[] = []) {
  return defineRoute({
    ...operation,
    tag: 'Deployments',
    summary: `${summary} Signed by the owner.`,
    params: deployments.deploymentParams,
    body: acts.actRequestSchema,
    reply: acts.actedSchema,
    problems: [...signature, 'deployment_unknown', 'not_running', ...problems],
  })
}
