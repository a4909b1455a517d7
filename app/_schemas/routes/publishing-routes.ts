import { deploymentParams } from '../deployments'
import { operations } from '../operations'
import * as publishing from '../publishing'
import { defineRoute } from '../route'
import { runParams } from '../runs'

const tag = 'Publishing'
const ofDeployment = ['owner_session_missing', 'deployment_unknown', 'act_foreign']
const ofQueue = ['publishing_store_missing', 'publication_backlog', 'operator_stopped']

/** Publishing bundles and evidence to an owner’s store. */
export const publishingRoutes = {
  getPublishingStore: defineRoute({
    ...operations.getPublishingStore,
    tag,
    summary: 'Returns the signed-in owner’s store, without its keys.',
    reply: publishing.ownerStoreSchema,
    problems: ['owner_session_missing', 'secret_sealed'],
  }),
  putPublishingStore: defineRoute({
    ...operations.putPublishingStore,
    tag,
    summary: 'Sets or replaces the store to which the signed-in owner publishes. It uploads nothing.',
    body: publishing.putPublishingStoreSchema,
    reply: publishing.publishingStoreSchema,
    problems: ['owner_session_missing', 'publishing_store_invalid', 'bad_wallet_key'],
  }),
  deletePublishingStore: defineRoute({
    ...operations.deletePublishingStore,
    tag,
    summary: 'Removes the store, turns automatic publishing off, and discards what is not published yet.',
    reply: publishing.deletedPublishingStoreSchema,
    problems: ['owner_session_missing'],
  }),
  listRunPublications: defineRoute({
    ...operations.listRunPublications,
    tag,
    summary: 'Lists the addresses of a run’s published evidence, and the upload that is queued. They remain after the run is pruned.',
    params: runParams,
    reply: publishing.runPublicationsSchema,
    problems: ['run_unknown', 'replies_withheld'],
  }),
  publishEvidence: defineRoute({
    ...operations.publishEvidence,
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
      ...ofQueue,
    ],
  }),
  getPublishing: defineRoute({
    ...operations.getPublishing,
    tag,
    summary: 'Returns a deployment’s published bundles, whether it publishes every run, and its backlog.',
    params: deploymentParams,
    reply: publishing.deploymentPublishingSchema,
    problems: ['deployment_unknown'],
  }),
  setAutoPublish: defineRoute({
    ...operations.setAutoPublish,
    tag,
    summary: 'Sets whether the evidence of every run that ends from now on is published. Turning it off discards the runs that it queued.',
    params: deploymentParams,
    body: publishing.autoPublishSchema,
    reply: publishing.deploymentPublishingSchema,
    problems: [...ofDeployment, 'publishing_store_missing'],
  }),
  publishBundle: defineRoute({
    ...operations.publishBundle,
    tag,
    summary: 'Queues a deployment’s bundle for publishing, or retries it. Publishing is public and permanent.',
    params: deploymentParams,
    body: publishing.publishBundleSchema,
    reply: publishing.deploymentPublishingSchema,
    status: 202,
    problems: [...ofDeployment, ...ofQueue],
  }),
  retryPublications: defineRoute({
    ...operations.retryPublications,
    tag,
    summary: 'Restarts a deployment’s publications whose last attempt failed.',
    params: deploymentParams,
    reply: publishing.changedPublicationsSchema,
    problems: [...ofDeployment, 'operator_stopped'],
  }),
  discardPublications: defineRoute({
    ...operations.discardPublications,
    tag,
    summary: 'Discards a deployment’s publications that are waiting or have failed.',
    params: deploymentParams,
    reply: publishing.changedPublicationsSchema,
    problems: ofDeployment,
  }),
} as const
