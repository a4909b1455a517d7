import * as allow from '../access'
import * as acts from '../deployment-acts'
import * as deployments from '../deployments'
import { defineRoute } from '../route'
import { approvedProblems, describeSigner } from './deployment-routes'

/** Releasing the values that Jump limits hold. */
export const releaseRoutes = {
  planRelease: defineRoute('GET', 'deployments/{id}/release', {
    tag: 'Deployments',
    summary: 'Returns the held values, and what a `release` action needs. It fails if the nodes are too old for one.',
    params: deployments.deploymentParams,
    reply: acts.releasePlanSchema,
    problems: ['deployment_unknown', 'not_running', 'operators_not_ready'],
    access: allow.deployment.editors,
  }),
  releaseValues: defineRoute('POST', 'deployments/{id}/release', {
    tag: 'Deployments',
    summary: 'Lets ranges of values through Jump limits until a time, and starts a run if the trigger allows it. Signed by the owner.',
    params: deployments.deploymentParams,
    body: acts.actRequestSchema,
    reply: acts.releasedSchema,
    problems: [...approvedProblems, 'deployment_unknown', 'not_running', 'operators_not_ready', 'too_many_runs', 'backlog_full'],
    access: allow.deployment.editors,
    audit: { title: 'Release held values', describe: describeSigner },
  }),
}
