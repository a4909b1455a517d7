import { setTimeout as sleep } from 'node:timers/promises'
import { formatEther } from 'viem'
import { Fault } from '../../bricks/kit'
import {
  type AccountToFund,
  accountsToFund,
  chainIdAt,
  type DeployedContracts,
  type DeployOptions,
  deployContracts,
  fundedUpdates,
  type SurveyedSettings,
  settingsFor,
  surveyChain,
  toChainFault,
} from '../adapters/evm'
import { readBalances } from '../adapters/evm/accounts-to-fund'
import { findContracts } from '../adapters/evm/deploy'

const answerWithinMs = 15_000
const askAgainMs = 5_000

/** Waits, and shows whoever started this that it is not stuck: blank lines are told to nobody. */
async function waitOn(): Promise<void> {
  await sleep(askAgainMs)
  console.error('')
}

/** The number of the chain at an address. `isPatient`: waits for one that does not answer. @throws {Fault} `chain_unreachable`. */
export async function askWhichChain(rpcUrl: string, isPatient: boolean): Promise<number> {
  let told = ''
  for (;;) {
    try {
      return await chainIdAt(rpcUrl, { signal: AbortSignal.timeout(answerWithinMs) })
    } catch (error) {
      const fault = toChainFault({ name: 'The chain of CHAIN_RPC_URL', rpcUrls: [rpcUrl] }, error)
      if (!isPatient) throw fault
      if (fault.message !== told) console.error(`${fault.message} ${fault.remedy} It is asked again until it answers.`)
      told = fault.message
    }
    await waitOn()
  }
}

type Options = DeployOptions & Pick<Parameters<typeof accountsToFund>[0], 'relayer'>

/**
 * Creates the contracts on a chain whose gas costs money, once both accounts have what they need, and finds out how the chain is used. Contracts
 * that stand need nobody’s funds.
 */
export async function deployWhenFunded(
  options: Options,
  settings?: SurveyedSettings,
): Promise<DeployedContracts & { settings: SurveyedSettings }> {
  const found = settings ?? settingsFor(await surveyChain(options.rpcUrl))
  const place = { ...options, chain: { ...found, name: 'The chain', local: false } }
  const { anchor, feedFactory } = await findContracts(place)
  // Whatever gas costs today: a start must not fail over what it does not send.
  if (anchor && feedFactory) return { anchor, feedFactory, settings: found }
  for (;;) {
    await untilFunded(place)
    try {
      const contracts = await deployContracts(place)
      // A young chain shows only by and by how it makes its blocks.
      return { ...contracts, settings: settings ?? settingsFor(await surveyChain(options.rpcUrl, { isPatient: true })) }
    } catch (error) {
      // Gas may have become dearer than the sum allowed for.
      if (!/insufficient funds/i.test(Fault.from(error).message)) throw error
      await waitOn()
    }
  }
}

async function untilFunded(place: Parameters<typeof accountsToFund>[0]): Promise<void> {
  const [deployer, relayer] = await accountsToFund(place)
  if (deployer.neededWei === 0n) return
  const asked = [deployer, relayer].filter(isShort)
  if (asked.length === 0) return
  console.error(
    ['Gas on this chain costs money. Send its coin, at least:', ...asked.map(sumOf), 'It goes on by itself once they are there.'].join(
      '\n',
    ),
  )
  let left = asked
  while (left.length > 0) {
    await waitOn()
    // The sums stay as they were told, whatever gas costs meanwhile.
    const balances = await readBalances(place, left).catch(() => [])
    left = left.filter(({ neededWei }, index) => (balances[index] ?? 0n) < neededWei)
  }
}

const isShort = ({ balanceWei, neededWei }: AccountToFund): boolean => balanceWei < neededWei

const uses: Record<AccountToFund['role'], string> = {
  deployer: 'creates the contracts, once',
  relayer: `writes what workers agree on; enough for a first value and ${fundedUpdates} updates`,
}

/** Rounded up to four figures, so that it can be typed. */
function sumOf({ role, address, balanceWei, neededWei }: AccountToFund): string {
  const missing = neededWei - balanceWei
  const unit = 10n ** BigInt(Math.max(String(missing).length - 4, 0))
  return `  ${formatEther(((missing + unit - 1n) / unit) * unit)} to ${address} (the ${role}: ${uses[role]})`
}
