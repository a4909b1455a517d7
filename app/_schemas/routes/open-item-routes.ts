import * as allow from '../access'
import { deploymentParams } from '../deployments'
import {
  dismissedSchema,
  dismissRequestSchema,
  heldCallsSchema,
  openItemListQuery,
  openItemListSchema,
  retryPreviewQuery,
  retryPreviewSchema,
} from '../open-items'
import { defineRoute } from '../route'

/** Accepted work that a deployment did not carry out. */
export const openItemRoutes = {
  listOpenItems: defineRoute('GET', 'deployments/{id}/open-items', {
    tag: 'Deployments',
    summary: 'Lists the messages, events and writes that a deployment accepted but did not carry out, newest run first.',
    params: deploymentParams,
    query: openItemListQuery,
    reply: openItemListSchema,
    problems: ['deployment_unknown'],
    access: allow.deployment.guests,
  }),
  previewRetry: defineRoute('GET', 'deployments/{id}/open-items/retry', {
    tag: 'Deployments',
    summary: 'Returns the stored values that the retry of an undelivered call would sign, or says that it reads its source again.',
    params: deploymentParams,
    query: retryPreviewQuery,
    reply: retryPreviewSchema,
    problems: ['deployment_unknown', 'retry_refused'],
    access: allow.deployment.viewers,
  }),
  reviewHeldCalls: defineRoute('POST', 'deployments/{id}/held-calls', {
    tag: 'Deployments',
    summary: 'Lists the unknown calls that hold a deployment’s calls, and dry-runs its next call. Needs the session of the owner.',
    params: deploymentParams,
    reply: heldCallsSchema,
    problems: ['owner_session_missing', 'act_foreign', 'deployment_unknown', 'dry_runs_busy', 'time_exceeded', 'job_too_large'],
    access: allow.deployment.editors,
    audit: null,
  }),
  dismissOpenItems: defineRoute('POST', 'deployments/{id}/open-items/dismiss', {
    tag: 'Deployments',
    summary: 'Closes one open item, or all that a list has counted, without carrying them out. Needs the session of the owner.',
    description:
      'Send an item’s `runId` and `slot`, or the list’s `openedUntilMs` and `total`. Items that opened later stay open. An item with `holdsCalls` closes only with `resume`, which restarts the calls. A signed report is not revoked: anyone can deliver it until it expires.',
    params: deploymentParams,
    body: dismissRequestSchema,
    reply: dismissedSchema,
    problems: ['owner_session_missing', 'act_foreign', 'deployment_unknown', 'open_items_changed'],
    access: allow.deployment.editors,
    audit: {
      title: 'Dismiss open items',
      describe: ({ body }, { dismissed }) => ({
        detail:
          'runId' in body ? `slot ${body.slot} of run ${body.runId}${body.resume ? ', resuming calls' : ''}` : `${dismissed} in total`,
      }),
    },
  }),
} as const
