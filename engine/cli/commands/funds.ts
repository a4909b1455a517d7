import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { formatEther, getAddress, type Hex, isAddress, parseEther, zeroAddress } from 'viem'
import { Fault } from '../../../bricks/kit'
import { decodeSs58 } from '../../../bricks/kit/chains/ss58'
import { systemClock } from '../../adapters/clock/system-clock'
import type { Store } from '../../adapters/prisma/store'
import { type GasAccount, openGasAccounts } from '../../host/start/gas-accounts'
import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import { openSubstrateAccounts } from '../../host/start/substrate-accounts'
import type { Chain, SubstrateChain } from '../../interfaces'
import { describeSpending } from '../../protocol/settle/funding'
import { type RelayerFunds, readFunds } from '../../runtime/relayer/funds/read-funds'
import { planWithdrawal, type SignedWithdrawal, signWithdrawal, type Withdrawal } from '../../runtime/relayer/withdraw'
import { type Command, EXIT, UsageError } from '../command'
import { listSubstrateFunds, withdrawOnSubstrate } from '../funds-substrate'
import { matchesName, selectChainAccounts, withRunningInstallation } from '../running-installation'

const help = `Usage: phat funds [--json]
       phat funds withdraw AMOUNT --chain CHAIN --to ADDRESS [--from ACCOUNT] [--yes] [--json]

Lists the installation’s gas accounts and their balances on every chain, or withdraws from one. The installation must be running.
The list also says how long each relayer’s balance lasts, and how much to send for 30 days.

  AMOUNT          in the chain’s native coin, such as 0.25, or “all” for everything except gas
  --chain CHAIN   the chain’s id, number or name; a removed chain must be added again first
  --to ADDRESS    the recipient; on a Substrate chain, an SS58 address
  --from ACCOUNT  relayer (default), deployer, or an address from the list
  --yes           send the transaction; without it, the command only prints what it would send
  --json          print {ok, accounts, substrateAccounts, estimates}, or {ok, chain, from, to, wei, hash}; planck replaces wei on Substrate

“all” leaves enough to pay for pending writes. A withdrawal from the relayer is queued with those writes, and the engine completes it
even if you stop the command. If the withdrawal’s fee must be raised and no other funds are left, the amount is reduced to pay it.
On a Substrate chain the only account is the relayer, and it keeps the existential deposit.
The web app cannot withdraw funds, so that access to it does not give access to the money.

Environment: the same as for the engine. The database and the chain of “phat start” are found through PHAT_DIR.`

const text = { type: 'string' } as const
const flag = { type: 'boolean', default: false } as const
const minedWithinMs = 300_000

/** `phat funds`: shows the balances of the gas accounts, and withdraws from them. */
export const command: Command = {
  help,
  async run(args) {
    const options = { chain: text, to: text, from: text, yes: flag, json: flag }
    const { values, positionals } = parseArgs({ args, allowPositionals: true, options })
    const { chain, to, from, yes, json } = values
    const isList = positionals.length === 0 && (chain ?? to ?? from) === undefined
    const withdrawal = isList ? undefined : readWithdrawal(positionals, to)
    return withRunningInstallation(async (settings, store) => {
      const gasAccounts = await openGasAccounts(settings, store)
      const substrate = await openSubstrateAccounts(settings, store)
      const { outputText, outputJson } = !withdrawal
        ? await list(store, gasAccounts, substrate)
        : 'account' in withdrawal
          ? await withdrawOnSubstrate(chooseSubstrate(substrate, chain, from), withdrawal.amount, withdrawal.account, yes)
          : await withdraw(store, selectAccount(gasAccounts, chain, from), withdrawal, yes)
      console.log(json ? JSON.stringify({ ok: true, ...outputJson }) : outputText)
      return EXIT.ok
    })
  },
}

/**
 * The format of the recipient’s address decides the chain family. An amount on a Substrate chain stays text until the chain’s decimals are
 * known.
 */
function readWithdrawal([act, amount, ...more]: readonly string[], to: string | undefined): Withdrawal | { account: Hex; amount: string } {
  if (act !== 'withdraw' || amount === undefined || more.length > 0) throw new UsageError('Expected “withdraw” followed by an amount.')
  if (amount !== 'all' && !(/^\d+(\.\d{1,18})?$/.test(amount) && parseEther(amount) > 0n))
    throw new UsageError(`The amount must be “all” or a positive number with up to 18 decimals after a point, not “${amount}”.`)
  if (to === undefined) throw new UsageError('Specify the recipient with --to.')
  const account = decodeSs58(to)
  if (account && BigInt(account) !== 0n) return { account, amount }
  if (!isAddress(to) || to === zeroAddress) throw new UsageError('--to is not a valid recipient address. Copy it again.')
  return { to: getAddress(to), wei: amount === 'all' ? amount : parseEther(amount) }
}

function selectAccount(gasAccounts: readonly GasAccount[], chain = '', from = 'relayer'): Chain {
  const accountsOnChain = selectChainAccounts(gasAccounts, chain, '--chain')
  const gasAccount = accountsOnChain.find((one) => matchesName(from, one.chain.relayer, ...(one.role === 'spare' ? [] : [one.role])))
  if (!gasAccount)
    throw new UsageError(`--from takes relayer, deployer, or one of: ${accountsOnChain.map((one) => one.chain.relayer).join(', ')}.`)
  return gasAccount.chain
}

type SubstrateAccounts = Awaited<ReturnType<typeof openSubstrateAccounts>>

function chooseSubstrate(accounts: SubstrateAccounts, chain = '', from = 'relayer'): SubstrateAccounts[number] {
  const [account, ...others] = accounts.filter(({ chain: { settings } }) =>
    [settings.id, settings.name.toLowerCase()].includes(chain.toLowerCase()),
  )
  const choices = accounts.map(({ chain: { settings } }) => `${settings.id} (${settings.name})`).join(', ')
  if (!account || others.length > 0)
    throw new UsageError(
      `--to is an SS58 address, ${choices ? `so --chain takes one of: ${choices}` : 'but this installation has no Substrate chain'}.`,
    )
  if (from !== 'relayer') throw new UsageError('On a Substrate chain, --from takes only relayer.')
  return account
}

/** A command’s result, both as text and as JSON. */
interface CommandOutput {
  outputText: string
  outputJson: object
}

async function list(store: Store, gasAccounts: readonly GasAccount[], substrateAccounts: SubstrateAccounts): Promise<CommandOutput> {
  const accounts = await Promise.all(
    gasAccounts.map(async ({ role, chain }) => ({
      chain: chain.settings.id,
      name: chain.settings.name,
      role,
      address: chain.relayer,
      ...(await chain.balanceWei(chain.relayer).then(
        (wei) => ({ balanceWei: String(wei), problem: null }),
        (error: unknown) => ({ balanceWei: null, problem: Fault.from(error).message }),
      )),
    })),
  )
  const lines = accounts.flatMap(({ chain, name, role, address, balanceWei, problem }, index) => [
    ...(accounts[index - 1]?.chain === chain ? [] : [`${name} (${chain})`]),
    `  ${role.padEnd(8)}  ${address}  ${balanceWei === null ? problem : formatEther(BigInt(balanceWei))}`,
  ])
  const substrate = await listSubstrateFunds(substrateAccounts)
  const { advice, estimates } = await estimate(store, writingRelayersOf(gasAccounts, substrateAccounts))
  return {
    outputText: [...lines, ...substrate.lines, ...advice].join('\n'),
    outputJson: { accounts, substrateAccounts: substrate.accounts, estimates },
  }
}

/** Returns the accounts that pay for writes. */
export const writingRelayersOf = (gasAccounts: readonly GasAccount[], substrateAccounts: SubstrateAccounts) => [
  ...gasAccounts.filter(({ role }) => role === 'relayer'),
  ...substrateAccounts.filter(({ chain }) => chain.settings.isWritable),
]

async function estimate(store: Store, relayers: readonly { chain: Chain | SubstrateChain }[]) {
  const deps = { store, clock: systemClock, catalogue: await loadWholeCatalogue() }
  const results = await Promise.all(relayers.map(({ chain }) => readFunds(deps, chain).catch(Fault.from)))
  const names = relayers.map(({ chain }) => chain.settings.name)
  return describeEstimates(names, results)
}

/** Says how long each relayer’s funds last, as text and as JSON. `names` are those of their chains, in the same order. */
export function describeEstimates(names: readonly string[], results: readonly (RelayerFunds | Fault | null)[]) {
  const advice = results.flatMap((funds, at) => {
    const sentences =
      funds instanceof Fault
        ? ['There is no estimate.', funds.message]
        : [funds && describeSpending(funds), funds?.toSend && funds.howToFund]
    return sentences.some(Boolean) ? `\n${names[at]}: ${sentences.filter(Boolean).join(' ')}` : []
  })
  const estimates = results
    .flatMap((funds) => (funds instanceof Fault ? [] : (funds ?? [])))
    .map(({ chain, perDay, daysLeft, toSend }) => ({ chain, perDay: String(perDay), daysLeft: Math.floor(daysLeft), toSend }))
  return { advice, estimates }
}

async function withdraw(store: Store, chain: Chain, withdrawal: Withdrawal, isConfirmed: boolean): Promise<CommandOutput> {
  const deps = { store, clock: { nowMs: Date.now } }
  const transfer = { chain: chain.settings.id, from: chain.relayer, to: withdrawal.to }
  const describeTransfer = (wei: bigint) => `${formatEther(wei)} from ${transfer.from} to ${transfer.to} on ${chain.settings.name}`
  if (!isConfirmed) {
    const { wei, feeWei } = await planWithdrawal(deps, chain, withdrawal)
    const outputText = `This would send ${describeTransfer(wei)}, for up to ${formatEther(feeWei)} of gas.\nNothing was sent. Add --yes to send it.`
    return { outputText, outputJson: { ...transfer, wei: String(wei), hash: null } }
  }
  const { receipt, wei } = await untilMined(chain, await signWithdrawal(deps, chain, withdrawal))
  if (receipt.status === 'reverted')
    throw new Fault('withdrawal_refused', `${transfer.to} rejected the transfer: ${receipt.hash} reverted.`, {
      remedy: 'Only gas was paid. Use another address.',
    })
  if (wei === 0n)
    throw new Fault('withdrawal_cancelled', `The withdrawal was replaced by ${receipt.hash}, which transfers nothing.`, {
      remedy: 'Only gas was paid. The Chains page shows why it was cancelled.',
    })
  const outputText = `Sent ${describeTransfer(wei)}: ${receipt.hash} in block ${receipt.blockNumber}.`
  return { outputText, outputJson: { ...transfer, wei: String(wei), hash: receipt.hash } }
}

/** A signed transaction may be mined whatever a node replies, so no error may suggest that a retry is safe. */
async function untilMined(chain: Chain, { transaction: { hash, raw }, isStored, mined }: SignedWithdrawal) {
  const { name, blockTimeMs } = chain.settings
  console.error(`Signed as ${hash}. Waiting for a block.`)
  let lastError = ''
  let isSent = false
  for (const untilMs = performance.now() + minedWithinMs; performance.now() < untilMs; await sleep(Math.max(blockTimeMs, 1_000))) {
    try {
      const found = await mined()
      if (found) return found
      if (!isSent) await chain.broadcast(raw)
      isSent = true
    } catch (error) {
      const { message } = Fault.from(error)
      if (message !== lastError) console.error(message)
      lastError = message
    }
  }
  throw new Fault('not_mined_yet', `${name} has not mined ${hash} yet.`, {
    remedy: isStored
      ? 'Do not withdraw again. The engine keeps resending the transaction, and the Chains page lists it.'
      : 'It may still be mined. Check its status before you withdraw again.',
  })
}
