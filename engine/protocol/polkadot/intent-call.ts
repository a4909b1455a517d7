import { compact } from '@polkadot-api/substrate-bindings'
import type { Hex } from 'viem'
import { readCallPayload } from '../../../bricks/kit/substrate/call-payload'
import { checkedCallData } from '../../../bricks/kit/substrate/call-payload-data'
import type { Metadata } from '../../../bricks/kit/substrate/metadata'
import { multisigAccount } from './accounts'
import { CONTROLLER_DELAY_BLOCKS, collectionCalls, feedUnsupportedFault } from './dialect'
import { account, encodeCall, encoded } from './encode-call'
import { encodeFeedValue, encodeMark, encodeWorkers, MARK_KEY, type Mark, parseReceiver, WORKERS_KEY } from './feed-value'
import type { Holders } from './proxies'
import { encodeRecord, entriesNotIn, NO_COLLECTION } from './proxy-record'
import type { AttestedReport, Intent } from './request'

/** What a call depends on besides its intent. */
export interface CallContext {
  metadata: Metadata
  deployment: Hex
  /** The account’s holders now. */
  holders: Holders
  /** The controller that the terms name. Without one, the current controller stays. */
  controller: Hex | undefined
  /** The roster indexes of the next committee, if it consists of simulated workers. */
  workers: readonly number[] | undefined
}

/** How long a proposal other than a delivery may wait for its approvals. */
export const PROPOSAL_LIFE_MS = 1_800_000

/**
 * A call’s last valid block (`lastBlock`) is computed once for all approval rounds, so members allow this margin for blocks that come slower
 * than expected.
 */
export const LAST_BLOCK_SLACK_MS = 240_000

/**
 * Returns until when a delivery’s call stays valid: at most half as long as members allow, because each converts its limit to blocks with its
 * own measured block time, which may be longer. If the call ends before its report, it is proposed again.
 */
export const deliveryCallEndMs = (fromMs: number, validUntilMs: number): number =>
  Math.min(validUntilMs, (fromMs + validUntilMs + LAST_BLOCK_SLACK_MS) / 2)

const ANY = { type: 'Any' }

/**
 * Builds the call that a multisig account approves for an intent. An update burns the collection’s only item and mints the next in one
 * atomic batch, which is a compare-and-swap: a replay, or the loser of two runs, changes nothing. An account without a collection
 * replaces its proxy record instead.
 * @throws {Fault} `chain_not_writable`, `feed_unsupported`, `runtime_changed`, `call_refused`.
 */
export function callOfIntent(intent: Intent, context: CallContext): Uint8Array {
  const { metadata, deployment } = context
  if (intent.kind === 'create_account')
    return encodeCall(metadata, 'Proxy', ['create_pure', 'anonymous'], { proxy_type: ANY, delay: 0, index: 0 })
  const owner = intent.account.address
  if (intent.kind === 'create_collection') return asProxy(metadata, owner, collectionCalls(metadata, intent.collection, owner).create())
  if (intent.kind === 'close') return asProxy(metadata, owner, batchAll(metadata, replaceHolders(undefined, context)))
  if (intent.account.collection === NO_COLLECTION) return asProxy(metadata, owner, batchAll(metadata, recordUpdate(intent, context)))
  const { counter, lastBlock } = intent
  const { expireAfter, burn, mint, setAttribute } = collectionCalls(metadata, intent.account.collection, owner)
  const calls = [...expireAfter(lastBlock), ...(counter === null ? [mint(0)] : [burn(counter), mint(counter + 1)])]
  if (intent.kind === 'handover') {
    const workers = context.workers && encodeWorkers(context.workers)
    calls.push(...replaceHolders(multisigAccount(intent.nextKeys, deployment), context))
    if (workers) calls.push(setAttribute(WORKERS_KEY, workers))
  } else {
    calls.push(setAttribute(MARK_KEY, encodeMark(markOf(intent.reports))))
    for (const { report, payload } of intent.reports) {
      const { key } = parseReceiver(report.receiver)
      calls.push(key ? setAttribute(key, encodeFeedValue(payload, key, report.run)) : userCall(metadata, payload))
    }
  }
  return asProxy(metadata, owner, batchAll(metadata, calls))
}

/** Returns the calls of an update without a collection. `remove_proxy` fails unless the account has exactly the record that is replaced. */
function recordUpdate(intent: Extract<Intent, { kind: 'handover' | 'deliver' }>, context: CallContext): Uint8Array[] {
  const { metadata, deployment, holders } = context
  const { counter } = intent
  const kept = { mark: null, workers: [], ...holders.record }
  const changed = intent.kind === 'handover' ? { workers: context.workers ?? [] } : { mark: markOf(intent.reports) }
  const before = counter === null ? [] : encodeRecord({ ...kept, counter })
  const after = encodeRecord({ ...kept, ...changed, counter: counter === null ? 0 : counter + 1 })
  const calls = [
    ...entriesNotIn(before, after).map((entry) => proxyCall(metadata, 'remove_proxy', entry)),
    ...entriesNotIn(after, before).map((entry) => proxyCall(metadata, 'add_proxy', entry)),
  ]
  if (intent.kind === 'handover') return [...calls, ...replaceHolders(multisigAccount(intent.nextKeys, deployment), context)]
  if (intent.reports.some(({ report }) => parseReceiver(report.receiver).key)) throw feedUnsupportedFault('This chain')
  return [...calls, ...intent.reports.map(({ payload }) => userCall(metadata, payload))]
}

/** Returns the mark that delivering a run’s reports leaves. */
export function markOf([first]: readonly AttestedReport[]): Mark {
  if (!first) throw new Error('A delivery needs a report.')
  return { observedAtMs: Number(first.report.observedAt), run: first.report.run }
}

function userCall(metadata: Metadata, payload: Hex): Uint8Array {
  const call = checkedCallData(metadata, payload)
  const real = readCallPayload(payload)?.onBehalfOf
  return real ? asProxy(metadata, real, call) : call
}

/**
 * Returns the calls that replace the account’s committee and controller. Each proxy is removed before its successor is added, which needs
 * no further deposit. The list of proxies is never empty in between.
 */
function replaceHolders(committee: Hex | undefined, { metadata, holders, controller = holders.controller }: CallContext): Uint8Array[] {
  const change = (name: string, delegate: Hex | undefined, delay: number) =>
    delegate ? [proxyCall(metadata, name, { delegate, delay })] : []
  const replace = (before: Hex | undefined, after: Hex | undefined, delay: number) =>
    before === after ? [] : [...change('remove_proxy', before, delay), ...change('add_proxy', after, delay)]
  return [...replace(holders.controller, controller, CONTROLLER_DELAY_BLOCKS), ...replace(holders.committee, committee, 0)]
}

const proxyCall = (metadata: Metadata, name: string, { delegate, delay }: { delegate: Hex; delay: number }): Uint8Array =>
  encodeCall(metadata, 'Proxy', [name], { delegate: account(delegate), proxy_type: ANY, delay })

const asProxy = (metadata: Metadata, real: Hex, call: Uint8Array): Uint8Array =>
  encodeCall(metadata, 'Proxy', ['proxy'], { real: account(real), force_proxy_type: undefined, call: encoded(call) })

const batchAll = (metadata: Metadata, calls: Uint8Array[]): Uint8Array =>
  encodeCall(metadata, 'Utility', ['batch_all'], { calls: encoded(compact.enc(calls.length), ...calls) })
