import * as z from 'zod'
import { ownerKeySchema } from '@/engine/core'
import { hex32, timeMs } from './ids'

const storage = z.enum(['ipfs', 'filecoin', 'arweave'])
const service = z.enum(['kubo', 'pinata', 's3'])
const setting = (description: string, maxLength = 2_000) => z.string().trim().max(maxLength).exactOptional().meta({ description })

/** `PUT publishing/store`. Keys are encrypted, and never returned. A key may also be `{secret:NAME}`, one of the owner’s secrets. */
export const putPublishingStoreSchema = z.strictObject({
  to: storage,
  service: service.exactOptional().meta({ description: 'IPFS only. The default is `kubo`.' }),
  nodeUrl: setting('kubo: the URL of its RPC API.'),
  nodeAuthorization: setting('kubo: the Authorization header, if the node requires one.'),
  pinataJwt: setting('Pinata: the JWT of an API key that may write files.'),
  pinataUrl: setting('Pinata: replaces its upload URL.'),
  url: setting('S3: the URL of the bucket, or of a folder in it. Each document’s name is appended.'),
  region: setting('S3: the default is `us-east-1`.'),
  accessKey: setting('S3.'),
  secretKey: setting('S3.'),
  lighthouseKey: setting('Filecoin: a Lighthouse API key.'),
  lighthouseUrl: setting('Filecoin: replaces Lighthouse’s upload URL.'),
  walletKey: setting('Arweave: a key file (JWK), or an Ethereum or Solana private key.', 8_000),
  bundlerUrl: setting('Arweave: replaces Turbo’s upload URL.'),
  gateway: setting('The gateway for links and for `phat verify`.'),
})
export type PutPublishingStore = z.output<typeof putPublishingStoreSchema>

/** An owner’s store, without its keys. */
export const publishingStoreSchema = z.object({
  to: storage,
  service: service.nullable(),
  host: z.string(),
  gateway: z.string().nullable(),
  updatedMs: timeMs,
  warning: z.string().optional().meta({ description: 'Only in the reply to PUT: its keys would travel unencrypted.' }),
})
export type PublishingStore = z.output<typeof publishingStoreSchema>
export const ownerStoreSchema = z.object({ owner: ownerKeySchema, store: publishingStoreSchema.nullable() })
export const deletedPublishingStoreSchema = z.object({ deleted: z.boolean() })

const problem = z.object({ code: z.string(), message: z.string(), remedy: z.string() })
const common = {
  version: z.int().meta({ description: 'The deployment’s version.' }),
  subject: z.string().meta({ description: 'The id of the run or the bundle.' }),
  tries: z.int(),
  updatedMs: timeMs,
}

/** A bundle or a run’s evidence that is queued, has failed, or has been published at an address. */
export const publicationSchema = z.discriminatedUnion('status', [
  z.object({ status: z.literal('pending'), ...common, nextMs: timeMs, problem: problem.nullable() }),
  z.object({ status: z.literal('failed'), ...common, problem }),
  z.object({
    status: z.literal('published'),
    ...common,
    uri: z.string().meta({ description: '`ipfs://CID` or `ar://ID`, as the service confirmed it.' }),
    link: z.string().nullable(),
    gateway: z.string().nullable(),
    isOutdated: z.boolean().meta({ description: 'Whether the run was reopened after this evidence was built.' }),
  }),
])
export type Publication = z.output<typeof publicationSchema>

const hasStore = z.boolean().meta({ description: 'Whether the owner has a store.' })

/** `GET runs/{id}/publications`, newest first. */
export const runPublicationsSchema = z.object({ hasStore, publications: z.array(publicationSchema) })

/** `GET deployments/{id}/publishing`. */
export const deploymentPublishingSchema = z.object({
  hasStore,
  everyRun: z.boolean().meta({ description: 'Whether the evidence of every run is published.' }),
  bundles: z.array(publicationSchema).meta({ description: 'The publications of its newest bundles.' }),
  pending: z.int().meta({ description: 'The number of publications that are waiting or being retried.' }),
  failed: z.int().meta({ description: 'The number of publications that are no longer retried.' }),
  lastProblem: problem.extend({ run: z.object({ id: hex32, number: z.int() }).nullable() }).nullable(),
  overflowMs: timeMs.nullable().meta({ description: 'When a run was last left out because the backlog was full.' }),
})
export type DeploymentPublishing = z.output<typeof deploymentPublishingSchema>

export const autoPublishSchema = z.strictObject({ everyRun: z.boolean() })
export const publishBundleSchema = z.strictObject({
  version: z.int().min(1).max(1_000_000).exactOptional().meta({ description: 'The default is the newest version.' }),
})
export const changedPublicationsSchema = z.object({ count: z.int() })
