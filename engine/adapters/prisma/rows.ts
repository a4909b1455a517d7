import * as z from 'zod'
import type { Deployment, DeploymentVersion, Run, Settlement, TriggerCursor, Tx } from '../../../prisma/client/client'
import type { DeploymentRecord, RunRecord, SettlementRecord, TxRecord, VersionRecord } from '../../interfaces'
import { foundersSchema, keyChangesSchema, signedActSchema, signedTransferSchema } from '../../protocol/deploy/act'
import { anyJson } from '../../protocol/observe/storable'
import { runKindSchema, runStateSchema } from '../../protocol/record/run-status'
import { deploymentStatusSchema, operatorStopSchema, settlementStatusSchema } from '../../protocol/record/statuses'
import { unwrittenFeedSchema } from '../../protocol/record/unwritten-feed'
import { hex, preparedSchema, reportFromJson } from './column-schemas'

/** Parses a column that holds 0x-hex. */
export const toHex = (text: string): `0x${string}` => hex.parse(text)
/** Parses a nullable column that holds 0x-hex. */
export const toHexOrNull = (text: string | null): `0x${string}` | null => (text === null ? null : toHex(text))

/** The select list for raw SQL queries on a table or alias `run`, with the column aliases that {@link toRun} expects. */
export const RUN_COLUMNS = `id, number, deployment_id as "deploymentId", version, trigger_key as "triggerKey", input, due_ms as "dueMs", epoch, status,
  kind_of_run(run) as kind, waits_for as "waitsFor", note,
  reason, act, turn, released, prepared, last_seq as "lastSeq", wake_ms as "wakeMs", deadline_ms as "deadlineMs", created_ms as "createdMs", ended_ms as "endedMs",
  pinned, cleared_ms as "clearedMs", retrying_since_ms as "retryingSinceMs"`

const turnSchema = z.enum(['waiting', 'active', 'passed']).nullable()

/** Converts a row of `run` to a `RunRecord`. */
export function toRun(row: Run): RunRecord {
  return {
    id: toHex(row.id),
    number: row.number,
    deploymentId: toHex(row.deploymentId),
    version: row.version,
    triggerKey: row.triggerKey,
    input: anyJson.parse(row.input),
    dueMs: Number(row.dueMs),
    epoch: row.epoch,
    kind: runKindSchema.parse(row.kind),
    ...runStateSchema.parse(row),
    note: row.note ?? '',
    reason: row.reason,
    act: row.act === null ? null : signedActSchema.parse(row.act),
    turn: turnSchema.parse(row.turn),
    letsNextStart: row.released,
    prepared: row.prepared === null ? null : preparedSchema.parse(row.prepared),
    deadlineMs: row.deadlineMs === null ? null : Number(row.deadlineMs),
    wakeMs: row.wakeMs === null ? null : Number(row.wakeMs),
    createdMs: Number(row.createdMs),
    endedMs: row.endedMs === null ? null : Number(row.endedMs),
    retryingSinceMs: row.retryingSinceMs === null ? null : Number(row.retryingSinceMs),
    clearedMs: row.clearedMs === null ? null : Number(row.clearedMs),
  }
}

const originSchema = z.object({ instance: z.string(), nonce: z.int() })

/** Converts a row of `deployment` and its schedule cursor to a `DeploymentRecord`. */
export function toDeployment(row: Deployment & { cursor: TriggerCursor | null }): DeploymentRecord {
  const next = row.status === 'running' ? (row.cursor?.nextMs ?? null) : null
  return {
    id: toHex(row.id),
    owner: toHex(row.ownerKey),
    nonce: row.nonce,
    ...(row.founders === null ? {} : { founders: foundersSchema.parse(row.founders) }),
    ...(row.origin === null ? {} : { nonce: originSchema.parse(row.origin).nonce }),
    ...(row.transfer === null ? {} : { ...originSchema.parse(row.origin), transfer: signedTransferSchema.parse(row.transfer) }),
    ...(row.keyChanges === null ? {} : { keyChanges: keyChangesSchema.parse(row.keyChanges) }),
    name: row.name,
    workflowId: row.workflowId,
    status: deploymentStatusSchema.parse(row.status),
    operatorStop: row.operatorStop === null ? null : operatorStopSchema.parse(row.operatorStop),
    stakePha: Number(row.stakePha),
    version: row.version,
    nextMs: next === null ? null : Number(next),
    createdMs: Number(row.createdMs),
    updatedMs: Number(row.updatedMs),
  }
}

/** Converts a row of `deployment_version` and its bundle’s text to a `VersionRecord`. */
export function toVersion(row: DeploymentVersion & { bundle: { text: string } }): VersionRecord {
  return {
    deploymentId: toHex(row.deploymentId),
    n: row.n,
    bundleId: row.bundleCid,
    bundleText: row.bundle.text,
    signedAct: signedActSchema.parse(row.signedAct),
    revision: row.revision,
    createdMs: Number(row.createdMs),
  }
}

/** Converts a row of `settlement` to a `SettlementRecord`. */
export function toSettlement(row: Omit<Settlement, 'data'>): SettlementRecord {
  return {
    run: toHex(row.runId),
    slot: row.slot,
    chain: row.chain,
    account: toHex(row.account),
    nonce: row.nonce,
    anchor: toHex(row.anchor),
    receiver: toHex(row.receiver),
    payload: toHex(row.payload),
    report: reportFromJson(row.report),
    status: settlementStatusSchema.parse(row.status),
    txHash: toHexOrNull(row.txHash),
    blockNumber: row.blockNumber,
    blockHash: toHexOrNull(row.blockHash),
    gasUsed: row.gasUsed,
    gasPriceWei: row.gasPriceWei === null ? null : BigInt(row.gasPriceWei),
    delivered: row.delivered,
    superseded: row.superseded,
    ...(row.unwritten !== null && { unwritten: unwrittenFeedSchema.array().parse(row.unwritten) }),
    validUntilMs: Number(row.validUntilMs),
  }
}

/** Converts a `TxRecord` to a row of `tx`. */
export const fromTx = (tx: TxRecord, atMs: number): Tx => ({
  hash: tx.hash,
  chain: tx.chain,
  address: tx.address,
  nonce: tx.nonce,
  raw: tx.raw,
  gas: String(tx.gas),
  maxFeePerGasWei: String(tx.maxFeePerGasWei),
  maxPriorityFeePerGasWei: String(tx.maxPriorityFeePerGasWei),
  signedAtBlock: tx.signedAtBlock,
  createdMs: BigInt(atMs),
})
