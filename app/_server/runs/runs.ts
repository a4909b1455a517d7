import * as z from 'zod'
import { isFailureStatus } from '@/app/_features/runs/status-labels'
import {
  effectStatusSchema,
  evmAddress,
  hex32,
  type RouteCall,
  type RouteResult,
  type Run,
  type RunSettlement,
  reportJsonSchema,
  type routes,
  settlementStatusSchema,
} from '@/app/_schemas'
import { type Hex, readSettings } from '@/bricks/kit'
import { findBrick, foldFailedDeliveries, loadBundle, missingReports, parseRunEvent, signedActSchema } from '@/engine/core'
import { mergeAttestations, mergeEvents, readPacked, SAFE_CALLS_ADDRESS, type SignedCalls, unknownRun } from '@/engine/server'
import type { Effect } from '@/prisma/client/client'
import { hiddenDeployments } from '../access/hidden'
import { bundleFacts } from '../bundles/bundles'
import { catalogue } from '../catalogue'
import { database } from '../database'
import { findVersionGraph } from '../deployments/version-graphs'
import { pageOf, readCursor } from '../http/pagination'
import { findBrickNames } from '../queries/brick-names'
import { findDemoRuns } from '../queries/demo-runs'
import { withTerms } from '../queries/deployment-rows'
import { SLOTS_PER_STEP, versionFeedsOf } from '../queries/feed-write'
import { areAllMessages } from '../queries/message-only'
import { findResult } from '../queries/results/find-results'
import { findRetriedCalls } from '../queries/retried-calls'
import { findRuns, summaryColumns, toRunSummaries, toRunSummary } from '../queries/run-rows'
import { viewSighting } from '../queries/run-sightings'
import { findRunSources } from '../queries/run-sources'
import { findChainTrigger } from '../queries/version-trigger'
import { failedStepOf } from './failed-step'
import { describeGroupFeeds } from './group-feeds'
import { withoutOvertaken } from './overtaken-reports'
import { hasLargeEvidence } from './run-size'

/** Converts a row of `effect` to its form in the API. */
const toRunEffect = ({ step, status, tries, worker, detail, remedy, nextMs, updatedMs }: Effect): Run['effects'][number] => ({
  step,
  status: effectStatusSchema.parse(status),
  tries,
  worker: evmAddress.nullable().parse(worker),
  detail,
  remedy,
  nextAttemptMs: nextMs === null ? null : Number(nextMs),
  updatedMs: Number(updatedMs),
})

/** A response may hold text from a source, of any length. */
const MAX_VALUE_LENGTH = 600

/** Decodes the payload of a settlement whose step has this kind of target. Returns undefined for any other. */
function describePayload(
  kind: 'answer' | 'account',
  bundle: { cid: string; text: string },
  { slot, payload }: { slot: number; payload: string },
): RunSettlement['answer'] {
  const { settlements, plan } = loadBundle(bundle.text, catalogue, bundle.cid).content
  const point = settlements.find((one) => one[kind] && one.slot === Math.floor(slot / SLOTS_PER_STEP))
  const step = plan.steps.find(({ id }) => id === point?.node)
  const brick = step && findBrick(catalogue, step.brick, step.version)
  const settings = brick && readSettings(brick, step.config)
  const call = settings?.success ? brick?.settle?.describe?.(settings.data, payload) : undefined
  // An answer’s first argument is the request’s id.
  return call?.args.slice(kind === 'answer' ? 1 : 0).map(({ name, type, value }) => ({
    name,
    type,
    value: value.length > MAX_VALUE_LENGTH ? `${value.slice(0, MAX_VALUE_LENGTH)}…` : value,
  }))
}

const withName = { deployment: { select: { name: true, workflowId: true, ownerKey: true } } } as const

/** Lists runs, newest first. */
export async function listRuns(
  { query: { deployment, status, limit, before } }: RouteCall<typeof routes.listRuns>,
  request: Request,
): Promise<RouteResult<typeof routes.listRuns>> {
  const db = database()
  const after = before === undefined ? undefined : readCursor(before, hex32)
  const hidden = deployment === undefined ? await hiddenDeployments(request) : []
  const ids = await findRuns(db, { deployment, hidden, status, after, limit: limit + 1 })
  const rows = await db.run.findMany({
    where: { id: { in: ids } },
    select: summaryColumns,
    orderBy: [{ createdMs: 'desc' }, { id: 'desc' }],
  })
  const { page, cursor } = pageOf(rows, limit, ({ createdMs }) => createdMs)
  return { runs: await toRunSummaries(db, page), cursor }
}

/** Returns a run with everything that is needed to display and to verify it. @throws {Fault} `run_unknown`. */
export async function readRun(
  id: Hex,
  { withTraces, signed }: { withTraces: boolean; signed?: SignedCalls | undefined },
): Promise<RouteResult<typeof routes.getRun>> {
  const db = database()
  const run = await db.run.findUnique({
    where: { id },
    include: {
      ...withName,
      agreement: true,
      events: true,
      observations: { omit: { exchanges: true, trace: !withTraces }, orderBy: { worker: 'asc' } },
      attestations: true,
      settlements: { orderBy: { slot: 'asc' } },
      effects: { orderBy: { step: 'asc' } },
    },
  })
  if (!run) throw await unknownRun(database(), id)
  const version = await db.deploymentVersion.findUniqueOrThrow({
    where: { deploymentId_n: { deploymentId: run.deploymentId, n: run.version } },
    include: { bundle: true },
  })
  const { act } = signedActSchema.parse(version.signedAct)
  const packed = await readPacked(db, id)
  const observations = packed.observations.length > 0 ? packed.observations : run.observations
  const events = mergeEvents(run.events, packed).flatMap(
    ({ seq, type, data, atMs }) => parseRunEvent({ seq, runId: id, at: Number(atMs), type, data }) ?? [],
  )
  const trigger = await findChainTrigger(db, version)
  const sighting = await viewSighting(trigger, run)
  const summary = toRunSummary(run)
  const failedDeliveries = foldFailedDeliveries(events)
  const { terms } = withTerms(act, run.deploymentId)
  const facts = (await bundleFacts(db, [version.bundleCid])).get(version.bundleCid)
  const versionFeeds = versionFeedsOf(hex32.parse(run.deploymentId), facts?.settlements ?? [], terms)
  const groupFeeds = run.settlements.map((row) => describeGroupFeeds(versionFeeds, row, events))
  // The slot of a group’s report does not name a step, because the failure is that of all its feeds.
  const slots = [...failedDeliveries, ...run.settlements.filter(({ delivered }) => !delivered)].flatMap(({ slot }) =>
    versionFeeds.groupAt(slot) ? [] : slot,
  )
  const rejected = groupFeeds.flat().find((feed) => feed?.outcome === 'rejected')?.node
  const { content } = loadBundle(version.bundle.text, catalogue, version.bundleCid)
  const effects = run.effects.map((row) => {
    const write = content.plan.steps.find(({ id, after }) => after !== undefined && (id === row.step || after === row.step))?.after
    return { ...toRunEffect(row), ...(write !== undefined && { write }) }
  })
  const largeEvidence = await hasLargeEvidence(db, id)
  const brickNames = await findBrickNames(db, run.deploymentId, run.version)
  const failedStep = isFailureStatus(summary.status)
    ? (rejected ?? failedStepOf(content, { reason: run.reason, slots, effects }))
    : undefined
  return {
    ...summary,
    ...(await findResult(db, id, signed)),
    failedStep,
    sources: await findRunSources(db, id, content, { isLarge: largeEvidence }),
    ...(sighting?.protocol && { offChain: undefined }),
    ...(areAllMessages(run.settlements) && { messageOnly: true }),
    ...((await findDemoRuns(db, [run])).has(id) && { usesDemoData: true }),
    sighting,
    retryOf: (await findRetriedCalls(db, [run])).get(id),
    owner: run.deployment.ownerKey,
    missing: await withoutOvertaken(db, missingReports(events, terms.validityMs), run.settlements),
    failedDeliveries,
    triggerKey: run.triggerKey,
    input: z.json().parse(run.input),
    epoch: run.epoch,
    deadlineMs: run.deadlineMs === null ? null : Number(run.deadlineMs),
    pinned: run.pinned,
    clearedMs: run.clearedMs === null ? null : Number(run.clearedMs),
    largeEvidence,
    bundleId: version.bundleCid,
    bundle: version.bundle.text,
    signed: z.json().parse(version.signedAct),
    graph: (await findVersionGraph(db, run.deploymentId, run.version)).graph,
    ...(brickNames.size > 0 && { brickNames: Object.fromEntries(brickNames) }),
    events,
    observations: observations.map(({ worker, body, signature, hash, receivedMs, trace }) => ({
      worker,
      body: z.json().parse(body),
      signature,
      hash,
      receivedMs: Number(receivedMs),
      trace: withTraces ? z.json().parse(trace) : null,
    })),
    agreement: run.agreement ? z.json().parse(packed.agreement ?? run.agreement.agreement) : null,
    attestations: mergeAttestations(run.attestations, packed)
      .sort((a, b) => a.slot - b.slot)
      .map(({ worker, slot, digest, signature }) => ({ worker, slot, digest, signature })),
    settlements: run.settlements.map((row, index) => ({
      slot: row.slot,
      chain: row.chain,
      anchor: row.anchor,
      receiver: row.receiver,
      payload: row.payload,
      answer: trigger?.watch.kind === 'event' && trigger.watch.requests ? describePayload('answer', version.bundle, row) : undefined,
      calls: row.receiver === SAFE_CALLS_ADDRESS ? describePayload('account', version.bundle, row)?.map(({ value }) => value) : undefined,
      feeds: groupFeeds[index],
      report: reportJsonSchema.parse(row.report),
      status: settlementStatusSchema.parse(row.status),
      txHash: row.txHash,
      blockNumber: row.blockNumber === null ? null : Number(row.blockNumber),
      blockHash: row.blockHash,
      gasUsed: row.gasUsed === null ? null : Number(row.gasUsed),
      gasPriceWei: row.gasPriceWei,
      delivered: row.delivered,
      superseded: row.superseded,
      validUntilMs: Number(row.validUntilMs),
    })),
    effects,
  }
}
