import * as z from 'zod'
import { deploymentParams } from '../deployments'
import { operations, streamed } from '../operations'
import { defineRoute } from '../route'
import { publicStatusSchema, publishStatusPageSchema, statusPageSchema, statusSlugSchema } from '../status-page'

const tag = 'Status pages'
const ofOwner = ['owner_session_missing', 'deployment_unknown', 'act_foreign']

/** Publishing, revoking and reading a public status page. */
export const statusRoutes = {
  getStatusPage: defineRoute({
    ...operations.getStatusPage,
    tag,
    summary: 'Returns whether a deployment has a public status page, and its slug.',
    params: deploymentParams,
    reply: statusPageSchema,
    problems: ['deployment_unknown'],
  }),
  publishStatusPage: defineRoute({
    ...operations.publishStatusPage,
    tag,
    summary: 'Publishes a status page for the signed-in owner’s deployment. A page that is already published keeps its slug.',
    params: deploymentParams,
    body: publishStatusPageSchema,
    reply: statusPageSchema,
    problems: [...ofOwner, 'status_page_no_feed', 'evidence_private', 'operator_stopped'],
  }),
  revokeStatusPage: defineRoute({
    ...operations.revokeStatusPage,
    tag,
    summary: 'Revokes a status page. Its slug never works again. The caller must be the signed-in owner, or an admin of the installation.',
    params: deploymentParams,
    reply: statusPageSchema,
    problems: ofOwner,
  }),
  getPublicStatus: defineRoute({
    ...operations.getPublicStatus,
    tag,
    summary: 'Returns the content of a published status page. It can be cached, and read from any origin.',
    params: z.object({ slug: statusSlugSchema }),
    reply: publicStatusSchema,
    problems: ['status_page_unknown', 'status_unavailable'],
  }),
} as const

/** The parts of a status page that are files. */
export const statusStreams = {
  statusBadge: { ...streamed.statusBadge, tag, summary: 'Returns an SVG badge with the state of a published status page.' },
  statusEvidence: {
    ...streamed.statusEvidence,
    tag,
    summary: 'Returns the evidence of the run that a status page names in `evidence.run`, if the owner has published evidence.',
  },
} as const
