import * as z from 'zod'
import * as allow from '../access'
import { deploymentParams } from '../deployments'
import { defineRoute, defineStream } from '../route'
import { publicStatusSchema, publishStatusPageSchema, statusPageSchema, statusSlugSchema } from '../status-page'

const tag = 'Status pages'
const ownerProblems = ['owner_session_missing', 'deployment_unknown', 'act_foreign']

/** Publishing, revoking and reading a public status page. */
export const statusRoutes = {
  getStatusPage: defineRoute('GET', 'deployments/{id}/status-page', {
    tag,
    summary: 'Returns whether a deployment has a public status page, and its slug.',
    params: deploymentParams,
    reply: statusPageSchema,
    problems: ['deployment_unknown'],
    access: allow.deployment.viewers,
  }),
  publishStatusPage: defineRoute('PUT', 'deployments/{id}/status-page', {
    tag,
    summary: 'Creates a status page for the signed-in owner’s deployment. An existing page keeps its slug.',
    description: 'With `evidenceVersion`, the page also serves the evidence of the current version.',
    params: deploymentParams,
    body: publishStatusPageSchema,
    reply: statusPageSchema,
    problems: [...ownerProblems, 'status_page_no_feed', 'evidence_private', 'operator_stopped'],
    access: allow.deployment.editors,
    audit: {
      title: 'Create status page',
      describe: ({ body: { evidenceVersion } }) => ({
        detail: evidenceVersion === null ? 'without evidence' : `with the evidence of version ${evidenceVersion}`,
      }),
    },
  }),
  revokeStatusPage: defineRoute('DELETE', 'deployments/{id}/status-page', {
    tag,
    summary: 'Removes a status page. Its slug never works again. The caller must be the signed-in owner, or an admin of the installation.',
    params: deploymentParams,
    reply: statusPageSchema,
    problems: ownerProblems,
    // An owner who is no longer an editor can still revoke. The use case requires the owner or an admin.
    access: allow.deployment.viewers,
    audit: { title: 'Remove status page' },
  }),
  getPublicStatus: defineRoute('GET', 'status/{slug}', {
    tag,
    summary: 'Returns the content of a status page. It can be cached, and read from any origin.',
    params: z.object({ slug: statusSlugSchema }),
    reply: publicStatusSchema,
    problems: ['status_page_unknown', 'status_unavailable'],
    access: allow.anybody,
    handler: 'serveStatus',
    isRaw: true,
  }),
} as const

/** The parts of a status page that are files. */
export const statusStreams = {
  // The path has no `.svg`, because Cloudflare would then replace the short max-age with its default of 4 hours.
  statusBadge: defineStream('GET', 'status/{slug}/badge', {
    tag,
    summary: 'Returns an SVG badge with the state of a status page.',
    type: 'image/svg+xml',
    access: allow.anybody,
    handler: 'serveBadge',
  }),
  statusEvidence: defineStream('GET', 'status/{slug}/evidence/{run}', {
    tag,
    summary: 'Returns the evidence of the run that a status page names in `evidence.run`, if the owner has made evidence public.',
    type: 'application/json',
    access: allow.anybody,
    handler: 'serveEvidence',
  }),
} as const
