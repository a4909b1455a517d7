import { setTimeout as sleep } from 'node:timers/promises'
import { formatEther } from 'viem'
import { Fault } from '../../../bricks/kit'
import {
  type AccountToFund,
  accountsToFund,
  chainIdAt,
  type DeployedContracts,
  type DeployOptions,
  deployContracts,
  deployProxied,
  type SurveyedSettings,
  secondAnchor,
  settingsFor,
  surveyChain,
  toChainFault,
} from '../../adapters/evm'
import { estimateUpdateFee, readBalances } from '../../adapters/evm/accounts-to-fund'
import { createCaller } from '../../adapters/evm/calls'
import { findContracts } from '../../adapters/evm/deploy'
import { createRpc } from '../../adapters/evm/rpc/rpc'
import { proposeBudget } from '../../protocol/settle/funding'
import { FUNDED_UPDATES } from '../../protocol/settle/setup-work'
import { measureDeliveryMultiplier } from '../../runtime/relayer/measure-feed-write'

const RPC_TIMEOUT_MS = 15_000
const POLL_INTERVAL_MS = 5_000

/** Sleeps, then prints a blank line as a heartbeat. It shows the parent process that setup is not stuck, and is not shown to the user. */
async function sleepWithHeartbeat(): Promise<void> {
  await sleep(POLL_INTERVAL_MS)
  console.error('')
}

/** Returns the chain id of the node at `rpcUrl`. With `isPatient`, retries until the node responds. @throws {Fault} `chain_unreachable`. */
export async function fetchChainId(rpcUrl: string, isPatient: boolean): Promise<number> {
  let lastMessage = ''
  for (;;) {
    try {
      return await chainIdAt(rpcUrl, { signal: AbortSignal.timeout(RPC_TIMEOUT_MS) })
    } catch (error) {
      const fault = toChainFault({ name: 'The chain of CHAIN_RPC_URL', rpcUrls: [rpcUrl] }, error)
      if (!isPatient) throw fault
      if (fault.message !== lastMessage) console.error(`${fault.message} ${fault.remedy} Retrying until it responds.`)
      lastMessage = fault.message
    }
    await sleepWithHeartbeat()
  }
}

type Options = DeployOptions & Pick<Parameters<typeof accountsToFund>[0], 'relayer'>

/**
 * Deploys both generations of contracts on a chain where gas costs real money, after waiting for the deployer and the relayer to be funded.
 * Surveys the chain for its settings unless `settings` is given. If the first generation exists, nothing is sent and no funds are required.
 */
export async function deployWhenFunded(
  options: Options,
  settings?: SurveyedSettings,
): Promise<DeployedContracts & { settings: SurveyedSettings }> {
  const found = settings ?? (await measureSettings(options, false))
  const id = `eip155:${await fetchChainId(options.rpcUrl, false)}`
  const deployOptions = { ...options, chain: { ...found, id, name: 'The chain', local: false } }
  const { anchor, feedFactory } = await findContracts(deployOptions)
  // Return before the funding check: a start that sends no transaction must not depend on the current gas price.
  if (anchor && feedFactory) return { anchor, feedFactory, settings: found }
  for (;;) {
    await untilFunded(deployOptions)
    try {
      const contracts = await deployContracts(deployOptions)
      await deploySecondAnchor(deployOptions)
      await printProposedBudget(deployOptions)
      // Survey again: a new chain’s block production can only be measured once it has some blocks.
      return { ...contracts, settings: settings ?? (await measureSettings(options, true)) }
    } catch (error) {
      // The gas price may have risen beyond the estimate. In that case, ask for funds again.
      if (!/insufficient funds/i.test(Fault.from(error).message)) throw error
      await sleepWithHeartbeat()
    }
  }
}

/** Deploys the second-generation anchor contract if it is missing. If the chain cannot have it, prints why and returns false. */
export async function deploySecondAnchor(options: DeployOptions): Promise<boolean> {
  const obstacle = await deployProxied(options, secondAnchor())
  if (obstacle) console.error(`The chain has only the first generation of contracts. ${obstacle.problem} ${obstacle.remedy}`)
  return obstacle === null
}

/** Surveys a chain (probes its block time, finality and fees), and measures the gas of a delivery. */
async function measureSettings({ rpcUrl, relayer }: Options, isPatient: boolean): Promise<SurveyedSettings> {
  const survey = await surveyChain(rpcUrl, { isPatient })
  const settings = settingsFor(survey)
  const node = { id: `eip155:${survey.chainId}`, name: 'The chain', rpcUrls: [rpcUrl] }
  const deliveryMultiplier = await measureDeliveryMultiplier({ relayer, ...createCaller(node, createRpc(node), relayer) })
  return deliveryMultiplier === 1 ? settings : { ...settings, gas: { ...settings.gas, deliveryMultiplier } }
}

async function untilFunded(deployOptions: Parameters<typeof accountsToFund>[0]): Promise<void> {
  const [deployer, relayer] = await accountsToFund(deployOptions)
  if (deployer.neededWei === 0n) return
  const underfunded = [deployer, relayer].filter(isUnderfunded)
  if (underfunded.length === 0) return
  console.error(
    [
      'Gas on this chain costs money. Fund these accounts with at least:',
      ...underfunded.map(formatFundingLine),
      'The setup continues automatically once the funds arrive.',
    ].join('\n'),
  )
  let stillUnfunded = underfunded
  while (stillUnfunded.length > 0) {
    await sleepWithHeartbeat()
    // Wait for the amounts that were printed, even if the gas price changes in the meantime.
    const balances = await readBalances(deployOptions, stillUnfunded).catch(() => [])
    stillUnfunded = stillUnfunded.filter((account, index) => isUnderfunded({ ...account, balanceWei: balances[index] ?? 0n }))
  }
}

/** The contracts are deployed by now, so a failed estimate only leaves out the amount. */
async function printProposedBudget(options: Parameters<typeof estimateUpdateFee>[0]): Promise<void> {
  const feeWei = await estimateUpdateFee(options).catch(() => 0n)
  const proposal = feeWei > 0n ? ` Proposed: ${formatEther(proposeBudget(feeWei))} a day for all deployments together.` : ''
  console.error(`Without a gas budget, any owner can spend all of the relayer’s funds. Set one on the Chains page.${proposal}`)
}

const isUnderfunded = ({ balanceWei, neededWei, minimumWei = neededWei }: AccountToFund): boolean => balanceWei < minimumWei

const ROLE_PURPOSES: Record<AccountToFund['role'], string> = {
  deployer: 'deploys the contracts, once, and pays for phat check-chain',
  relayer: `writes what workers agree on; enough for a first value and ${FUNDED_UPDATES} updates, or ${Math.floor(FUNDED_UPDATES / 24)} days at one an hour`,
}

/** Formats one line of the funding request. The amount is rounded up to four significant digits, so that it is easy to type. */
function formatFundingLine({ role, address, balanceWei, neededWei }: AccountToFund): string {
  const missing = neededWei - balanceWei
  const unit = 10n ** BigInt(Math.max(String(missing).length - 4, 0))
  return `  ${formatEther(((missing + unit - 1n) / unit) * unit)} to ${address} (the ${role}: ${ROLE_PURPOSES[role]})`
}
