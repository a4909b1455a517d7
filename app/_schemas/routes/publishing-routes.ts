import * as allow from '../access'
import { deploymentParams } from '../deployments'
import * as publishing from '../publishing'
import { defineRoute } from '../route'
import { runParams } from '../runs'

const tag = 'Publishing'
const deploymentProblems = ['owner_session_missing', 'deployment_unknown', 'act_foreign']
const queueProblems = ['publishing_store_missing', 'publication_backlog', 'operator_stopped']

/** Publishing bundles and evidence to an owner’s store. */
export const publishingRoutes = {
  getPublishingStore: defineRoute('GET', 'publishing/store', {
    tag,
    summary: 'Returns the signed-in owner’s store, without its keys.',
    reply: publishing.ownerStoreSchema,
    problems: ['owner_session_missing', 'secret_sealed'],
    access: allow.viewers,
  }),
  putPublishingStore: defineRoute('PUT', 'publishing/store', {
    tag,
    summary: 'Sets or replaces the store to which the signed-in owner publishes. It uploads nothing.',
    body: publishing.putPublishingStoreSchema,
    reply: publishing.publishingStoreSchema,
    problems: ['owner_session_missing', 'publishing_store_invalid', 'bad_wallet_key'],
    access: allow.builders,
    audit: { title: 'Set the archive’s store', describe: (_, { to, host }) => ({ detail: `${to}, at ${host}` }) },
  }),
  deletePublishingStore: defineRoute('DELETE', 'publishing/store', {
    tag,
    summary: 'Removes the store, turns automatic publishing off, and discards what is not published yet.',
    reply: publishing.deletedPublishingStoreSchema,
    problems: ['owner_session_missing'],
    access: allow.viewers,
    audit: { title: 'Remove the archive’s store' },
  }),
  listRunPublications: defineRoute('GET', 'runs/{id}/publications', {
    tag,
    summary: 'Lists the addresses of a run’s published evidence, and the upload that is queued. They remain after the run is pruned.',
    description: 'A publication’s `status` is `pending`, `failed` or `published`, and only a published one has a `uri`.',
    params: runParams,
    reply: publishing.runPublicationsSchema,
    problems: ['run_unknown', 'replies_withheld'],
    // Anyone with the URL of published evidence can read the sources’ responses in it.
    access: { ...allow.run.guests, hasReplies: true },
  }),
  publishEvidence: defineRoute('POST', 'runs/{id}/publications', {
    tag,
    summary: 'Queues the evidence of an ended run for publishing, or retries it. Publishing is public and permanent.',
    params: runParams,
    reply: publishing.runPublicationsSchema,
    status: 202,
    problems: [
      'owner_session_missing',
      'run_unknown',
      'act_foreign',
      'no_evidence',
      'details_cleared',
      'publication_too_large',
      ...queueProblems,
    ],
    access: allow.run.editors,
    audit: { title: 'Archive evidence' },
  }),
  getPublishing: defineRoute('GET', 'deployments/{id}/publishing', {
    tag,
    summary: 'Returns a deployment’s published bundles, whether it publishes every run, and its backlog.',
    params: deploymentParams,
    reply: publishing.deploymentPublishingSchema,
    problems: ['deployment_unknown'],
    access: allow.deployment.viewers,
  }),
  setAutoPublish: defineRoute('PUT', 'deployments/{id}/publishing', {
    tag,
    summary: 'Sets whether the evidence of every run that ends from now on is published. Turning it off discards the runs that it queued.',
    params: deploymentParams,
    body: publishing.autoPublishSchema,
    reply: publishing.deploymentPublishingSchema,
    problems: [...deploymentProblems, 'publishing_store_missing'],
    access: allow.deployment.editors,
    audit: { title: 'Archive the evidence of every run', describe: ({ body }) => ({ detail: body.everyRun ? 'on' : 'off' }) },
  }),
  publishBundle: defineRoute('POST', 'deployments/{id}/publishing/bundle', {
    tag,
    summary: 'Queues a deployment’s bundle for publishing, or retries it. Publishing is public and permanent.',
    description: 'Without `version`, it queues the newest.',
    params: deploymentParams,
    body: publishing.publishBundleSchema,
    reply: publishing.deploymentPublishingSchema,
    status: 202,
    problems: [...deploymentProblems, ...queueProblems],
    access: allow.deployment.editors,
    audit: { title: 'Archive bundle', describe: ({ body }) => ({ detail: `version ${body.version ?? 'newest'}` }) },
  }),
  retryPublications: defineRoute('POST', 'deployments/{id}/publishing/retry', {
    tag,
    summary: 'Retries the failed uploads of a deployment’s bundles and evidence to its archive.',
    params: deploymentParams,
    reply: publishing.changedPublicationsSchema,
    problems: [...deploymentProblems, 'operator_stopped'],
    access: allow.deployment.editors,
    audit: { title: 'Retry publications', describe: (_, { count }) => ({ detail: `${count} restarted` }) },
  }),
  discardPublications: defineRoute('DELETE', 'deployments/{id}/publishing/queue', {
    tag,
    summary: 'Discards a deployment’s publications that are waiting or have failed.',
    params: deploymentParams,
    reply: publishing.changedPublicationsSchema,
    problems: deploymentProblems,
    access: allow.deployment.editors,
    audit: { title: 'Discard publications', describe: (_, { count }) => ({ detail: `${count} discarded` }) },
  }),
} as const
