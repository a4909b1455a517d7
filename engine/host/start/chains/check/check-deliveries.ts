import { encodeFunctionData, isAddressEqual, keccak256, stringToHex, zeroAddress, zeroHash } from 'viem'
import { oracleAnchorAbi, phatFeedAbi } from '../../../../contracts/abi.gen'
import type { Chain, ChainCall, Receipt } from '../../../../interfaces'
import { DELIVERY_SELECTORS, readDeliveryEvent } from '../../../../protocol/settle/delivery-event'
import { encodeFeedWrite, forwarderAddress } from '../../../../protocol/settle/encode'
import { FEED_DELIVERY_GAS, gasLimitFor } from '../../../../protocol/settle/gas'
import { CALL_DELIVERY_GAS } from '../../../../protocol/settle/setup-work'
import { isStoredForRedelivery } from '../../../../runtime/relayer/check-delivery'
import { simulateDelivery } from '../../../../runtime/relayer/simulate-delivery'
import { awaitTrialValue, readWithRetries, TRIAL_VALUE, type TrialDeployment, type TrialReport } from '../trial-deployment'
import type { CheckAccount } from './check-account'
import { scaleDeliveryGas } from './check-cost'
import { checkFault } from './check-fault'

/** What the steps of a check work with. Each step returns a sentence on what it has seen, or throws. */
export interface StepContext {
  chain: Chain
  account: CheckAccount
  trial: TrialDeployment
  signal: AbortSignal
}

type Target = Pick<TrialReport, 'receiver' | 'payload' | 'deliveryGas'>

/** Both generations of the anchor reject the redelivery of an unknown report with this custom error. */
const EXPECTED_REVERT = 'NotKept()'

/** Creates the trial’s feed and signer set, writes a value, and reads it back. Returns the write’s receipt. */
export async function checkFeed(context: StepContext): Promise<Receipt> {
  const { chain, account, trial, signal } = context
  await account.send('create a feed', trial.createFeed, signal)
  await account.send('register a committee', trial.registerSet((await chain.head()).timeMs), signal)
  const payload = encodeFeedWrite(TRIAL_VALUE, BigInt((await chain.head()).timeMs))
  const deliveryGas = scaleDeliveryGas(chain, FEED_DELIVERY_GAS)
  const receipt = await deliver(context, 'write the feed', { receiver: trial.feed, payload, deliveryGas }, true)
  await awaitTrialValue(chain, trial.feed)
  return receipt
}

/** Delivers a call to a contract. */
export async function checkCall(context: StepContext): Promise<string> {
  const payload = encodeFunctionData({ abi: phatFeedAbi, functionName: 'decimals' })
  const deliveryGas = scaleDeliveryGas(context.chain, CALL_DELIVERY_GAS)
  await deliver(context, 'call a contract', { receiver: context.trial.feed, payload, deliveryGas }, true)
  return 'The anchor delivered a call to a contract.'
}

/** Delivers a call that reverts. The node must foresee the revert and give its reason, as the relayer expects before it sends a call. */
export async function checkRevert(context: StepContext): Promise<string> {
  const { chain, trial } = context
  const args = [zeroHash, zeroHash, 0, zeroAddress, 0, 0n, '0x'] as const
  const payload = encodeFunctionData({ abi: oracleAnchorAbi, functionName: 'redeliver', args })
  const target = { receiver: trial.anchor, payload, deliveryGas: scaleDeliveryGas(chain, CALL_DELIVERY_GAS) }
  await deliver(context, 'call a contract that reverts', target, false)
  const reason = await findRevertReason(context, target)
  if (reason === EXPECTED_REVERT) return `The node foresaw a revert, and gave its reason, ${EXPECTED_REVERT}.`
  throw checkFault(
    `${chain.settings.name} does not return the revert data of eth_call: a call that reverts with ${EXPECTED_REVERT} came back as “${reason}”. Runs could not show why a call failed.`,
  )
}

/** Searches for the event of a delivery with `eth_getLogs`. */
export async function checkEvent({ chain, trial }: StepContext, { hash, blockNumber }: Receipt): Promise<string> {
  const filter = { address: trial.anchor, topics: [DELIVERY_SELECTORS, trial.id], from: blockNumber, to: blockNumber }
  const found = await readWithRetries(chain, async () => (await chain.logs(filter)).find((log) => log.hash === hash) ?? null)
  if (found) return `eth_getLogs returned the event of the feed’s write, in block ${blockNumber}.`
  throw checkFault(`eth_getLogs does not return the event that the receipt of ${hash} shows in block ${blockNumber}.`)
}

/** Settles a report as the relayer does: it estimates the gas, simulates the call with that limit, sends it and reads the anchor’s event. */
async function deliver(context: StepContext, purpose: string, target: Target, shouldSucceed: boolean): Promise<Receipt> {
  const { chain, account, trial, signal } = context
  const run = keccak256(stringToHex(purpose))
  const call = trial.settle({ ...target, run, observedAtMs: (await chain.head()).timeMs })
  const simulated = await readWithRetries(chain, () => simulateSettlement(chain, call))
  if (simulated?.succeeds !== shouldSucceed) {
    const outcome = shouldSucceed ? `fails: ${await findRevertReason(context, target)}` : 'succeeds, although its receiver reverts'
    throw checkFault(`In a simulation, the report to ${purpose} ${outcome}.`)
  }
  const receipt = await account.send(purpose, { ...call, gas: simulated.gas }, signal)
  const events = receipt.logs.filter(({ address }) => isAddressEqual(address, trial.anchor)).map(readDeliveryEvent)
  const event = events.find((one) => one?.run === run)
  if (!event) throw checkFault(`The receipt of ${receipt.hash} lacks the anchor’s event.`)
  if (event.delivered === shouldSucceed) return receipt
  throw checkFault(`The delivery in ${receipt.hash} ${event.delivered ? 'succeeded' : 'failed'}, unlike in the node’s simulation.`)
}

async function simulateSettlement(chain: Chain, call: ChainCall): Promise<{ gas: bigint; succeeds: boolean }> {
  const estimate = await chain.simulate(call)
  if (!estimate.ok) throw checkFault(`The anchor would refuse the report: ${estimate.reason}.`)
  const gas = gasLimitFor(estimate.gas, chain.settings.gas.estimateMultiplier)
  const result = await chain.tryCall({ ...call, gas, from: chain.relayer })
  if (!result.ok) throw checkFault(`The report reverts with the ${gas} gas that the node’s estimate leads to: ${result.revert.reason}.`)
  return { gas, succeeds: !isStoredForRedelivery(result.data) }
}

async function findRevertReason({ chain, trial }: StepContext, target: Target): Promise<string> {
  const forwarder = forwarderAddress({ anchor: trial.anchor, deployment: trial.id })
  const result = await simulateDelivery(chain, { ...target, forwarder })
  return result.ok ? 'no error' : result.revert.reason
}
