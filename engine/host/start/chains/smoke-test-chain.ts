import { decodeFunctionResult, encodeFunctionData, type Hex, keccak256, stringToHex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import { oracleAnchorAbi, phatFeedAbi } from '../../../contracts/abi.gen'
import type { Chain, ChainCall, Receipt, Signer } from '../../../interfaces'
import { encodeFeedWrite } from '../../../protocol/settle/encode'
import { DELIVERY_MULTIPLIERS, FEED_DELIVERY_GAS, gasLimitFor } from '../../../protocol/settle/gas'
import { OUT_OF_GAS_REASON } from '../../../protocol/settle/revert'
import { measureDeliveryMultiplier } from '../../../runtime/relayer/measure-feed-write'
import { sendSetupTransaction, smokeTestFault } from './send-setup-transaction'
import type { SetupProgress } from './setup-progress'
import { awaitTrialValue, TRIAL_VALUE, trialDeployment } from './trial-deployment'

/** The result of the test settlement on a new chain. */
export interface SmokeTestResult {
  hash: Hex
  /** The factor by which a delivery’s gas limit must exceed its limit on Ethereum. */
  deliveryMultiplier: number
}

/**
 * Smoke-tests a chain: settles a report to a dedicated test feed, signed by the registrars, and reads the value back. The chain’s relayer
 * pays, within the setup’s budget. A feed or signer set created by an earlier attempt is reused.
 * @throws {Fault} `trial_failed`, `setup_stopped`, and the chain’s own faults.
 */
export async function smokeTestChain(
  chain: Chain,
  registrars: readonly Signer[],
  { meterFor, noteError }: Pick<SetupProgress, 'meterFor' | 'noteError'>,
): Promise<SmokeTestResult> {
  const { anchor, name } = chain.settings
  const trial = trialDeployment(chain.settings, registrars, { generation: 1, name: `phat.trial/1 ${anchor.toLowerCase()}` })
  const receiver = trial.feed

  const hasFeed = async () =>
    (await chain.call({ to: receiver, data: encodeFunctionData({ abi: phatFeedAbi, functionName: 'decimals' }) })) !== null
  if (!(await hasFeed())) await sendSetupTransaction(chain, trial.createFeed, meterFor('feed'))

  const version = await chain.call({
    to: anchor,
    data: encodeFunctionData({ abi: oracleAnchorAbi, functionName: 'currentVersion', args: [trial.id] }),
  })
  if (version === null || BigInt(version) === 0n)
    await sendSetupTransaction(chain, trial.registerSet((await chain.head()).timeMs), meterFor('signer_set'))

  const { timeMs, hash: block } = await chain.head()
  const settleCall = (multiplier: number): ChainCall =>
    trial.settle({
      // The anchor settles a run only once, so each multiplier needs a run of its own.
      run: keccak256(stringToHex(`${block} ${multiplier}`)),
      receiver,
      payload: encodeFeedWrite(TRIAL_VALUE, BigInt(timeMs)),
      deliveryGas: FEED_DELIVERY_GAS * multiplier,
      observedAtMs: timeMs,
    })
  const measured = await measureDeliveryMultiplier(chain)
  // The measurement gives the first multiplier to try. Higher ones are for chains where it fails, or where the node’s simulation is wrong.
  for (const deliveryMultiplier of DELIVERY_MULTIPLIERS.filter((multiplier) => multiplier >= measured)) {
    const call = await simulateSettlement(chain, settleCall(deliveryMultiplier))
    if (!call) continue
    const receipt = await sendSetupTransaction(chain, call, meterFor('report'))
    if (isDelivered(receipt, receiver)) {
      await awaitTrialValue(chain, receiver)
      return { hash: receipt.hash, deliveryMultiplier }
    }
    const gas = (FEED_DELIVERY_GAS * deliveryMultiplier).toLocaleString('en-US')
    await noteError(`The feed’s write failed with ${gas} gas in transaction ${receipt.hash}, although the node’s simulation succeeded.`)
  }
  if (!(await hasFeed())) throw smokeTestFault(`The node of ${name} does not have the test feed yet.`)
  throw new Fault('setup_stopped', `The setup stopped: ${name} cannot deliver a report to a feed with any gas limit.`, {
    remedy: 'Check that the chain has the Cancun upgrade, then retry the setup.',
  })
}

/**
 * Returns the call with its gas limit if a simulation delivers the report, else null. The simulation must have the transaction’s own limit.
 * With the node’s default, gas beyond the transaction cap pays for the feed’s storage (EIP-8037), and any delivery limit seems to suffice.
 */
async function simulateSettlement(chain: Chain, call: ChainCall): Promise<ChainCall | null> {
  const estimate = await chain.simulate(call)
  // A delivery limit that no transaction on this chain can provide.
  if (!estimate.ok && ['UnderGassed', OUT_OF_GAS_REASON].some((start) => estimate.reason.startsWith(start))) return null
  if (!estimate.ok) throw smokeTestFault(`The test report would revert on ${chain.settings.name}: ${estimate.reason}.`)
  const limited = { ...call, gas: gasLimitFor(estimate.gas, chain.settings.gas.estimateMultiplier) }
  const data = await chain.call(limited)
  return data !== null && decodeFunctionResult({ abi: oracleAnchorAbi, functionName: 'settle', data }) === 1 ? limited : null
}

/** Whether a settlement’s receipt has the feed’s event, which only a successful write emits. */
const isDelivered = ({ logs }: Receipt, feed: Hex): boolean => logs.some(({ address }) => address.toLowerCase() === feed.toLowerCase())
