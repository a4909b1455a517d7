import type { Hex } from 'viem'
import * as z from 'zod'
import { type Database, Prisma } from '../client'
import { hex } from '../column-schemas'

/** What is published: a run’s evidence, whose `subject` is the run’s id, or a bundle, whose `subject` is the bundle id. */
export type PublicationSubject = { deploymentId: Hex; owner: Hex; version: number } & (
  | { kind: 'evidence'; subject: Hex }
  | { kind: 'bundle'; subject: string }
)

/** A queued publication that one engine has claimed. `tries` includes this attempt. */
export type ClaimedPublication = PublicationSubject & { claim: string; tries: number; isAutomatic: boolean }

/** An address that a storage service has confirmed. */
export interface PublishedAddress {
  uri: string
  link: string | null
  gateway: string | null
  /** When the run had ended, as of the uploaded evidence. Null for a bundle. */
  runEndedMs: number | null
}

/** Why an attempt failed. */
export interface PublicationProblem {
  code: string
  message: string
  remedy: string
}

/** Stores queued and completed publications. The database itself queues the runs of deployments that publish every run. */
export interface PublicationStore {
  /** Queues a publication, or restarts the one that is queued for its subject. Returns false if the deployment’s backlog is full. */
  queuePublication(publication: PublicationSubject, atMs: number): Promise<boolean>
  /** Claims the publication that has been due longest, except those of `busyOwners`. Unless it is completed, it is due again after `leaseMs`. */
  claimPublication(nowMs: number, leaseMs: number, busyOwners: readonly Hex[]): Promise<ClaimedPublication | null>
  /** Returns when the next publication of an owner other than `busyOwners` is due, or null if none is pending. */
  nextPublicationMs(busyOwners: readonly Hex[]): Promise<number | null>
  /** Records an address even if the claim was lost, because the content is public by then. The queued row is removed only if the claim holds. */
  completePublication(claimed: ClaimedPublication, address: PublishedAddress, atMs: number): Promise<void>
  /** Records a failed attempt, if the claim still holds. The publication is retried at `nextMs`, or has failed if that is null. */
  failPublication(claimed: ClaimedPublication, problem: PublicationProblem, nextMs: number | null, atMs: number): Promise<void>
  /** Gives up a claim without counting its attempt, so that another engine takes over at once. */
  releasePublication(claimed: ClaimedPublication, atMs: number): Promise<void>
  /** Restarts a deployment’s publications whose last attempt failed, and returns their number. */
  retryPublications(deployment: Hex, atMs: number): Promise<number>
  /** Removes a deployment’s queued publications, clears its `overflowMs`, and returns the number removed. */
  discardPublications(deployment: Hex): Promise<number>
  startAutoPublish(deployment: Hex, owner: Hex): Promise<void>
  /** Also removes the publications that were queued automatically. */
  stopAutoPublish(deployment: Hex): Promise<void>
  /** Stops automatic publishing for all of an owner’s deployments, and removes their queued publications. */
  stopPublishing(owner: Hex): Promise<void>
  /** Returns the size of a run’s input and recorded responses as JSON. The database measures them, so they are not loaded. */
  recordingBytes(run: Hex): Promise<number>
}

const claimed = z.object({ deploymentId: hex, owner: hex, version: z.int(), claim: z.string(), tries: z.int(), isAutomatic: z.boolean() })
const claimsSchema = z.array(
  z.discriminatedUnion('kind', [
    claimed.extend({ kind: z.literal('evidence'), subject: hex }),
    claimed.extend({ kind: z.literal('bundle'), subject: z.string() }),
  ]),
)
const resultSchema = z.tuple([z.object({ result: z.boolean() })])
const sizeSchema = z.tuple([z.object({ bytes: z.bigint().transform(Number) })])
const nextSchema = z.tuple([z.object({ ms: z.bigint().transform(Number).nullable() })])

const queuedRow = ({ deploymentId, subject, claim }: ClaimedPublication) => ({ deploymentId, subject, uri: '', claim })

/** Implements `PublicationStore` in Postgres. The trigger `run_publish` queues the evidence of deployments that publish every run. */
export function createPublicationStore(db: Database): PublicationStore {
  const wakeEngines = () => db.$queryRaw`select pg_notify('phat_publications', '')::text`
  return {
    async queuePublication({ deploymentId, subject, kind, owner, version }, atMs) {
      const rows = await db.$queryRaw`select queue_publication(${deploymentId}, ${subject}, ${kind}, ${owner}, ${version}::int, false,
        ${atMs}::bigint) as result`
      return resultSchema.parse(rows)[0].result
    },
    async claimPublication(nowMs, leaseMs, busyOwners) {
      const rows = await db.$queryRaw`with due as materialized (select deployment_id, subject, uri from publication
          where status = 'pending' and next_ms <= ${nowMs} and owner <> all(${[...busyOwners]}::text[])
          order by next_ms limit 1 for update skip locked)
        update publication p set claim = gen_random_uuid(), tries = tries + 1, next_ms = ${nowMs + leaseMs}
        from due where (p.deployment_id, p.subject, p.uri) = (due.deployment_id, due.subject, due.uri)
        returning p.deployment_id as "deploymentId", p.subject, kind, owner, version, claim, tries, is_automatic as "isAutomatic"`
      return claimsSchema.parse(rows)[0] ?? null
    },
    async nextPublicationMs(busyOwners) {
      const rows = await db.$queryRaw`select min(next_ms) as ms from publication
        where status = 'pending' and owner <> all(${[...busyOwners]}::text[])`
      return nextSchema.parse(rows)[0].ms
    },
    async completePublication(publication, { uri, link, gateway, runEndedMs }, atMs) {
      const { deploymentId, subject, kind, owner, version, isAutomatic, tries, claim } = publication
      await db.$executeRaw`with done as (
          delete from publication where deployment_id = ${deploymentId} and subject = ${subject} and uri = '' and claim = ${claim} returning queued_ms)
        insert into publication (deployment_id, subject, uri, kind, owner, version, is_automatic, status, link, gateway, run_ended_ms, tries,
          queued_ms, updated_ms)
        values (${deploymentId}, ${subject}, ${uri}, ${kind}, ${owner}, ${version}, ${isAutomatic}, 'published', ${link}, ${gateway},
          ${runEndedMs}, ${tries}, coalesce((select queued_ms from done), ${atMs}), ${atMs})
        on conflict (deployment_id, subject, uri) do update set version = excluded.version, link = excluded.link, gateway = excluded.gateway,
          run_ended_ms = excluded.run_ended_ms, tries = excluded.tries, updated_ms = excluded.updated_ms`
    },
    async failPublication(publication, problem, nextMs, atMs) {
      await db.publication.updateMany({
        where: queuedRow(publication),
        data: { status: nextMs === null ? 'failed' : 'pending', claim: null, problem: { ...problem }, nextMs, updatedMs: atMs },
      })
    },
    async releasePublication(publication, atMs) {
      await db.publication.updateMany({ where: queuedRow(publication), data: { claim: null, tries: { decrement: 1 }, nextMs: atMs } })
      await wakeEngines()
    },
    async retryPublications(deploymentId, atMs) {
      const { count } = await db.publication.updateMany({
        where: { deploymentId, uri: '', claim: null, problem: { not: Prisma.DbNull } },
        data: { status: 'pending', tries: 0, problem: Prisma.DbNull, nextMs: atMs, queuedMs: atMs, updatedMs: atMs },
      })
      await wakeEngines()
      return count
    },
    // The next methods all write `auto_publish` before `publication`, because an audited request holds its row locks until it commits.
    async discardPublications(deploymentId) {
      await db.autoPublish.updateMany({ where: { deploymentId }, data: { overflowMs: null } })
      return (await db.publication.deleteMany({ where: { deploymentId, uri: '' } })).count
    },
    async startAutoPublish(deploymentId, owner) {
      await db.autoPublish.createMany({ data: { deploymentId, owner }, skipDuplicates: true })
    },
    async stopAutoPublish(deploymentId) {
      await db.autoPublish.deleteMany({ where: { deploymentId } })
      await db.publication.deleteMany({ where: { deploymentId, uri: '', isAutomatic: true } })
    },
    async stopPublishing(owner) {
      await db.autoPublish.deleteMany({ where: { owner } })
      await db.publication.deleteMany({ where: { owner, uri: '' } })
    },
    async recordingBytes(run) {
      const rows = await db.$queryRaw`select coalesce(sum(octet_length(value::text)), 0)
          + coalesce((select text_bytes from packed_run where run_id = ${run}), 0) as bytes from (
        select input as value from run where id = ${run} union all select exchanges from observation where run_id = ${run}) as recorded`
      return sizeSchema.parse(rows)[0].bytes
    },
  }
}
