import * as allow from '../access'
import { deploymentParams } from '../deployments'
import { roundsRequestSchema, roundsReviewSchema } from '../rounds'
import { defineRoute } from '../route'

/** Pay lists whose rounds the owner names. */
export const roundRoutes = {
  reviewRounds: defineRoute('POST', 'deployments/{id}/rounds', {
    tag: 'Deployments',
    summary: 'Lists a pay list’s earlier rounds, and with `values`, dry-runs the round that they name. Needs the session of the owner.',
    description: 'It pays nothing. A run reads the list again, so it pays what the source shows then.',
    params: deploymentParams,
    body: roundsRequestSchema,
    reply: roundsReviewSchema,
    problems: [
      'owner_session_missing',
      'act_foreign',
      'deployment_unknown',
      'bad_value',
      'dry_runs_busy',
      'time_exceeded',
      'job_too_large',
    ],
    access: allow.deployment.editors,
    audit: null,
  }),
}
