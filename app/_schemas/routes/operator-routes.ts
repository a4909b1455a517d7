import * as z from 'zod'
import * as allow from '../access'
import { deploymentParams } from '../deployments'
import * as operator from '../operator'
import { defineRoute } from '../route'

const tag = 'Admin'
const adminActionRoute = {
  tag,
  params: deploymentParams,
  reply: operator.operatedSchema,
  problems: ['deployment_unknown', 'not_running'],
} as const
const describeStop = ({ params, body }: { params: { id: string }; body: { reason: string } | undefined }) => ({
  subject: `deployment:${params.id}`,
  detail: body?.reason ?? '',
})

/** The routes of the Admin page. */
export const operatorRoutes = {
  getUsage: defineRoute('GET', 'operator/usage', {
    tag,
    summary: 'Lists deployments or owners with their runs, worker time, gas, storage and stake.',
    query: operator.usageQuery,
    reply: operator.usageSchema,
    access: allow.admins,
  }),
  listReasons: defineRoute('GET', 'operator/reasons', {
    tag,
    summary: 'Counts, by code, runs that did not settle and webhook requests that were rejected.',
    query: operator.usageScopeQuery,
    reply: operator.reasonListSchema,
    access: allow.admins,
  }),
  pauseAsOperator: defineRoute('POST', 'operator/deployments/{id}/pause', {
    ...adminActionRoute,
    summary: 'Pauses a deployment without its owner’s key, and cancels its runs that are not signed yet.',
    body: operator.stopRequestSchema,
    access: allow.admins,
    audit: { title: 'Pause as admin', describe: describeStop },
  }),
  resumeAsOperator: defineRoute('POST', 'operator/deployments/{id}/resume', {
    ...adminActionRoute,
    summary: 'Lifts an admin’s pause. A pause by the owner stays in force.',
    query: z.object({
      catchUp: z
        .stringbool()
        .optional()
        .meta({ description: 'Runs the chain events that the pause has missed. Otherwise they become an open item.' }),
    }),
    access: allow.admins,
    audit: { title: 'Resume as admin', describe: describeStop },
  }),
  closeAsOperator: defineRoute('POST', 'operator/deployments/{id}/close', {
    ...adminActionRoute,
    summary: 'Closes a deployment permanently without its owner’s key, and returns its stake to the owner.',
    body: operator.stopRequestSchema,
    access: allow.admins,
    audit: { title: 'Close as admin', describe: describeStop },
  }),
} as const
