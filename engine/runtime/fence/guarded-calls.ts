import { decodeFunctionData, type Hex, keccak256, parseAbi, stringToHex } from 'viem'
import { retryKey } from '../../protocol/attest/retry'
import type { WritePolicy } from '../../protocol/delivery/policy'
import { runIdOf } from '../../protocol/observe/witness'
import { batchOf, hashCalls } from '../../protocol/settle/safe-batch/batch'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import { MAX_RETRY_DEPTH } from '../relayer/written-before-restore'
import type { LoadedVersion } from '../runs/load'
import { policyOfVersion } from '../runs/policy'

type Version = Pick<LoadedVersion, 'bundle' | 'terms'>

/** Returns the writes that the fence holds. Repeating a latest value does no harm, and a request accepts only one answer. */
export function guardedWritesOf(catalogue: Catalogue, version: Version): WritePolicy[] {
  const { settlements } = version.bundle.content
  return policyOfVersion(catalogue, version).writes.filter(
    ({ node, isLatestValue }) => !isLatestValue && !settlements.some((point) => point.node === node && (point.feed || point.answer)),
  )
}

/** Whether a workflow relies on its state to do each piece of work once, as with Dedupe or Only once. */
export const isDeduplicating = (catalogue: Catalogue, { bundle }: Version): boolean =>
  bundle.content.plan.steps.some(({ brick, version }) => {
    const state = findBrick(catalogue, brick, version)?.state
    return Boolean(state?.storedKeys ?? state?.writesOnce)
  })

const receiverAbi = parseAbi(['function onReport(bytes metadata, bytes report)'])

/** Returns the report of an `onReport` call without its metadata, or undefined for any other payload. */
export function reportOfPayload(data: Hex): Hex | undefined {
  try {
    return decodeFunctionData({ abi: receiverAbi, data }).args[1]
  } catch {
    // The payload belongs to another function.
    return undefined
  }
}

/** Hashes what a call does. It leaves out the run’s id and time, which a Safe’s batch and the metadata of `onReport` contain. */
export function workOf(call: { chain: string; receiver: string; payload: Hex }): Hex {
  const batch = batchOf(call)
  const content = batch
    ? [batch.safe, ...batch.items.flatMap(({ key, calls }) => [key, hashCalls(calls)])]
    : [reportOfPayload(call.payload) ?? call.payload]
  return keccak256(stringToHex([call.chain, call.receiver, ...content].join().toLowerCase()))
}

/** Returns the ids of the runs that would sign a call again, each after the one before. */
export function retryIdsOf(deployment: Hex, { run, slot }: { run: Hex; slot: number }): Hex[] {
  const ids: Hex[] = []
  while (ids.length < MAX_RETRY_DEPTH) ids.push(runIdOf(deployment, retryKey({ run: ids.at(-1) ?? run, slot })))
  return ids
}
