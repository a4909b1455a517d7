import { concatHex, decodeFunctionData, encodeEventTopics, type Hex, hexToBigInt, slice } from 'viem'
import { Fault, sightingSchema } from '../../../bricks/kit'
import { coordinatorAbi, operatorAbi, routerAbi } from '../../../bricks/kit/requests/abi'
import type { RequestProtocol } from '../../../bricks/kit/requests/protocol'
import type { Chain } from '../../interfaces'
import type { SlotReport } from '../../protocol/attest/attestation'
import type { FailedDelivery } from '../../protocol/record/failed-deliveries'
import { explainCallbackRevert, OPERATOR_MISMATCH } from '../../protocol/settle/answers/explain-answer'
import { forwarderAddress } from '../../protocol/settle/encode'
import { intrinsicGas } from '../../protocol/settle/payload/intrinsic-gas'
import { decodeRevert } from '../../protocol/settle/revert'
import type { RuntimeDeps } from '../deps'
import type { PreparedRun } from '../runs/load'
import { DeliveryReverts } from './check-delivery'

/** Returns the protocol of a report that answers a request, or undefined for any other report. */
export const answerProtocolOf = ({ bundle }: PreparedRun, { node }: SlotReport): RequestProtocol | undefined =>
  bundle.content.settlements.find((point) => point.node === node)?.answer?.protocol

/**
 * Awaits `checked`, the general delivery check, and adds the checks that apply only to the answer to an oracle request.
 * @throws {DeliveryReverts}
 * @throws {Fault} `delivery_waiting`.
 */
export async function checkAnswer(
  deps: Pick<RuntimeDeps, 'clock'>,
  chain: Chain,
  loaded: PreparedRun,
  report: SlotReport,
  { checked, isRedelivery }: { checked: Promise<void>; isRedelivery: boolean },
): Promise<void> {
  try {
    await checked
  } catch (error) {
    if (!(error instanceof DeliveryReverts)) throw error
    if (error.failure.code === 'request_closed') throw await diagnoseClosedRequest(deps, chain, loaded, report, error.failure)
    // An answer that only needs more gas is sent anyway: the anchor stores the failed report, and only `redeliver` can give it more gas.
    if (isRedelivery || error.failure.revert?.gasNeeded === undefined) throw error
  }
  if (answerProtocolOf(loaded, report) === 'any-api') await checkOperatorCallback(chain, report)
}

const ANSWERED_SELECTORS: Record<RequestProtocol, () => Hex> = {
  functions: () => encodeEventTopics({ abi: routerAbi, eventName: 'Answered' })[0],
  vrf: () => encodeEventTopics({ abi: coordinatorAbi, eventName: 'Answered' })[0],
  'any-api': () => encodeEventTopics({ abi: operatorAbi, eventName: 'OracleResponse' })[0],
}

/**
 * Returns the transaction that answered a report’s request, up to block `to` or the head. Null if there is none, or if the node cannot search
 * that far.
 */
export async function findEarlierAnswer(chain: Chain, loaded: PreparedRun, report: SlotReport, to?: bigint): Promise<Hex | null> {
  const protocol = answerProtocolOf(loaded, report)
  return protocol ? findRequestLog(chain, loaded, report, ANSWERED_SELECTORS[protocol](), to) : null
}

/** Public nodes and free RPC plans search this many blocks at once. The wider pages cover 40 minutes of blocks that take 200 ms. */
const PAGE_BLOCKS = { public: 400n, free: 10n }
const MAX_PAGES = 30n

async function findRequestLog(chain: Chain, { run }: PreparedRun, { receiver, payload }: SlotReport, selector: Hex, upTo?: bigint) {
  const block = sightingSchema.safeParse(run.input).data?.block
  if (!block) return null
  // The request’s id is the first argument of every protocol’s answer.
  const topics = [selector, slice(payload, 4, 36)]
  const find = async (from: bigint, to: bigint) => (await chain.logs({ address: receiver, topics, from, to }))[0]?.hash ?? null
  async function findByPages(first: bigint, last: bigint, size: bigint) {
    for (let from = first; from <= last && from < first + MAX_PAGES * size; from += size) {
      const hash = await find(from, from + size > last ? last : from + size - 1n)
      if (hash) return hash
    }
    return null
  }
  async function search(first: bigint) {
    const last = upTo ?? (await chain.head()).number
    return find(first, last)
      .catch(() => findByPages(first, last, PAGE_BLOCKS.public))
      .catch(() => findByPages(first, last, PAGE_BLOCKS.free))
  }
  return search(BigInt(block.number)).catch(() => null)
}

/** How long an answer waits for a node that has its request’s block, but does not show the request. Later requests wait with it. */
const LAGGING_NODE_WAIT_MS = 60_000

/**
 * Decides on an answer whose request is not open according to the relayer’s node, which may only be lagging.
 * @throws {Fault} `delivery_waiting` while nothing shows that the request was answered, cancelled or removed by a reorg.
 */
async function diagnoseClosedRequest(
  { clock }: Pick<RuntimeDeps, 'clock'>,
  chain: Chain,
  loaded: PreparedRun,
  report: SlotReport,
  failure: FailedDelivery,
): Promise<DeliveryReverts> {
  const hash = await findEarlierAnswer(chain, loaded, report)
  if (hash) return new DeliveryReverts(failure, hash)
  const block = sightingSchema.safeParse(loaded.run.input).data?.block
  const canonical = block && (await chain.block(BigInt(block.number)).catch(() => null))
  if (canonical && canonical.hash !== block.hash) return new DeliveryReverts(failure)
  if (canonical && failure.revert?.reason === OPERATOR_MISMATCH)
    return new DeliveryReverts({
      ...failure,
      code: 'delivery_reverted',
      message: 'The request names another contract for its callback, which the Operator’s event does not show.',
      remedy: 'Have the contract that sends a request receive its answer.',
    })
  const [cancelled] = encodeEventTopics({ abi: operatorAbi, eventName: 'CancelOracleRequest' })
  if (answerProtocolOf(loaded, report) === 'any-api' && (await findRequestLog(chain, loaded, report, cancelled)))
    return new DeliveryReverts(failure)
  const message = `The RPC node of ${chain.settings.name} shows the request neither as open nor as answered.`
  // A node that has had the request’s block for a while is not lagging, so a backlog does not wait for each of its requests.
  const isRecent = clock.nowMs() - (canonical ? canonical.timeMs : Number(report.report.observedAt)) < LAGGING_NODE_WAIT_MS
  // A node that has not reached that block says nothing about the request, however long ago it was made.
  const isBehind = block !== undefined && !canonical && (await chain.head()).number < block.number
  if (isRecent || isBehind)
    throw new Fault('delivery_waiting', message, { remedy: 'It is simulated again once the node has caught up.', retry: true })
  return new DeliveryReverts({
    ...failure,
    code: 'delivery_reverted',
    message,
    remedy: 'Check that the node is in sync, and that it can search the logs since the request.',
  })
}

/**
 * Checks that an Any API consumer would accept its answer. An Operator closes the request even if the callback fails, and only returns
 * false, so such an answer would look delivered and could not be sent again. If the node cannot simulate the call, the check passes.
 * @throws {DeliveryReverts}
 */
async function checkOperatorCallback(chain: Chain, { slot, anchor, receiver, payload, report }: SlotReport): Promise<void> {
  const gas = BigInt(report.deliveryGas + intrinsicGas(payload))
  const call = { from: forwarderAddress({ anchor, deployment: report.deployment }), to: receiver, data: payload, gas }
  const result = await chain.tryCall(call, 'pending').catch(() => chain.tryCall(call).catch(() => null))
  if (!result?.ok || result.data === '0x' || hexToBigInt(result.data) !== 0n) return
  const { functionName, args } = decodeFunctionData({ abi: operatorAbi, data: payload })
  const [id, , consumer, selector, , data] = args
  const input = concatHex(functionName === 'fulfillOracleRequest' ? [selector, id, data] : [selector, data])
  const callback = await chain.tryCall({ from: receiver, to: consumer, data: input, gas }).catch(() => null)
  // The Operator spends part of the gas itself. So a callback that succeeds when called directly ran out of gas inside the Operator.
  const revert = callback?.ok === false ? callback.revert : decodeRevert(null, callback ? 'out of gas' : '')
  throw new DeliveryReverts({ slot, chain: chain.settings.id, receiver, sent: false, revert, ...explainCallbackRevert(revert) })
}
