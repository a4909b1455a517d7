import { decodeErrorResult, formatUnits, type Hex, zeroAddress, zeroHash } from 'viem'
import { type SettleAccount, truncate } from '../../../../bricks/kit'
import { LOCAL_CHAIN } from '../../../../bricks/kit/chains/chain-id'
import { lowerHex, type SafePayload } from '../../../../bricks/kit/safe/payload'
import { safeCallsAbi } from '../../../contracts/abi.gen'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import { isTestSafe } from '../../../contracts/sample-addresses'
import { symbolOf } from '../profiles/coin-symbols'
import { decodeRevert, type Revert } from '../revert'
import type { BatchNames } from './batch'
import { costOf } from './fit-rows'
import { askForFunds, SHORT_OF_FUNDS } from './short-of-funds'

interface Explanation {
  code: string
  message: string
  remedy: string
}

const MAX_NAMED_ITEMS = 3
const SETUP_REMEDY = 'Download the setup file from the deployment’s page, and execute it in the Safe’s Transaction Builder.'
export const TEST_SAFE_REMEDY = 'Choose “Use a test Safe” on the deployment’s page.'
const BY_HAND = 'Pay it by hand only once that is final, and doneBy shows a run of zero for its key.'
const MORE_GAS = 'Raise the gas limit of that call in the brick and deploy the new version, or shorten the list.'

const nameItem = ({ ids }: BatchNames, key: Hex): string => (ids.has(key) ? `“${truncate(ids.get(key) ?? '', 66)}”` : `with the key ${key}`)

/** Says how the owner makes a job skip these keys. */
export const markDoneCall = ({ job }: Pick<SafePayload, 'job'>, keys: readonly Hex[]): string =>
  `have the Safe call markDone(${job}, [${keys.join(', ')}]) on ${SAFE_CALLS_ADDRESS}`

/** Says how the owner takes an unpaid item out of a job. */
export const leaveOutAdvice = (job: Pick<SafePayload, 'job'>, key: Hex): string =>
  `To leave the item out, ${markDoneCall(job, [key])}. ${BY_HAND}`

function decodeModuleError(data: Hex) {
  try {
    return decodeErrorResult({ abi: safeCallsAbi, data })
  } catch {
    // The node has dropped the revert data.
    return undefined
  }
}

type ModuleError = NonNullable<ReturnType<typeof decodeModuleError>>
type CallError = Extract<ModuleError, { args: readonly [bigint, bigint, ...unknown[]] }>

const CALL_ERRORS = ['SafeRefused', 'NotAllowed', 'NoCode', 'OverAllowance', 'ShortOfFunds', 'CallFailed', 'TokenRefused', 'NotTrue']
const isCallError = (error: ModuleError): error is CallError => CALL_ERRORS.includes(error.errorName)
const isModuleDisabled = (error: CallError): boolean => error.errorName === 'SafeRefused' && decodeRevert(error.args[2]).reason === 'GS104'

/** Returns the position of the item that a revert names, and why it fails. Returns undefined if the cause is the job’s, and no item’s. */
export function explainRowRevert(revert: Revert, items: SafePayload['items'], account: SettleAccount) {
  const error = decodeModuleError(revert.data)
  if (!error || !isCallError(error) || isModuleDisabled(error) || error.errorName === 'NoCode') return undefined
  const at = Number(error.args[0])
  const rule = Number(items[at]?.calls[Number(error.args[1])]?.rule ?? 0)
  const { code, cause, remedy } = causeOfCall(error, { safe: account.safe, items }, { account, ids: new Map() })
  return { at, refusal: { code, message: `Call ${rule + 1} (${account.calls[rule]?.name}) failed in a simulation: ${cause}.`, remedy } }
}

/** Explains why the Safe module refuses a batch. The result names the item by its id and the call, and replaces the revert’s reason. */
export function explainBatchRevert(revert: Revert, batch: SafePayload, names: BatchNames, chainName: string) {
  const { code, cause, remedy, subject } = findCause(revert, batch, names, chainName)
  const message = `${subject ? `${subject} failed` : 'The calls failed'}, so the Safe made none of this report’s calls: ${cause}.`
  return { code, message, remedy, revert: { ...revert, reason: cause } } satisfies Explanation & { revert: Revert }
}

interface Cause extends Omit<Explanation, 'message'> {
  cause: string
  subject?: string
}

const notGranted = (cause: string, remedy: string): Cause => ({ code: 'safe_not_granted', cause, remedy })
/** An account does not say whether its chain is the installation’s own, so the local chain’s id has to do. */
const setupRemedyOf = ({ safe }: SafePayload, { account }: BatchNames): string =>
  account && isTestSafe({ id: account.chain, local: true }, safe) ? TEST_SAFE_REMEDY : SETUP_REMEDY
const callFailed = (cause: string, remedy: string): Cause => ({ code: 'safe_call_failed', cause, remedy })

function findCause(revert: Revert, batch: SafePayload, names: BatchNames, chainName: string): Cause {
  const { safe, job } = batch
  const jobName = names.account ? `“${names.account.jobName}”` : job
  const setup = setupRemedyOf(batch, names)
  if (revert.kind === 'no_code') return notGranted(`the Safe module has not been created on ${chainName}`, setup)
  const error = decodeModuleError(revert.data)
  if (error && isCallError(error)) return explainCall(error, revert.kind === 'out_of_gas', batch, names)
  switch (error?.errorName) {
    case 'NotGranted':
      return notGranted(`the Safe ${safe} has not granted the job ${jobName} to this deployment, or has revoked it`, setup)
    case 'RulesDiffer':
      return notGranted(
        `the Safe ${safe} has granted the job ${jobName} other rules than this run’s version needs`,
        `If this is the newest version: ${setup} Otherwise have the newest version do this work, because a signed call keeps its rules.`,
      )
    default:
      return revert.kind === 'out_of_gas'
        ? {
            code: 'delivery_out_of_gas',
            cause: 'they ran out of gas',
            remedy: 'Raise their gas limits in the brick and deploy the new version, or shorten the list.',
          }
        : callFailed(error?.errorName ?? revert.reason, 'Check the Safe’s permissions and balance on the deployment’s page.')
  }
}

function explainCall(error: CallError, isOutOfGas: boolean, batch: SafePayload, names: BatchNames): Cause {
  if (isModuleDisabled(error)) return notGranted(`the Safe ${batch.safe} has not enabled the module`, setupRemedyOf(batch, names))
  const [itemIndex, callIndex] = error.args
  const { key = zeroHash, calls = [] } = batch.items[Number(itemIndex)] ?? {}
  const { rule = callIndex, to = zeroAddress } = calls[Number(callIndex)] ?? {}
  const name = names.account?.calls[Number(rule)]?.name
  const subject = `Call ${rule + 1n}${name ? ` (${name})` : ''} to ${to}${key === zeroHash ? '' : ` for the item ${nameItem(names, key)}`}`
  const found = isOutOfGas
    ? { code: 'delivery_out_of_gas', cause: 'it ran out of gas', remedy: MORE_GAS }
    : causeOfCall(error, batch, names)
  const leaveOut = key === zeroHash ? '' : ` ${leaveOutAdvice(batch, key)}`
  return { ...found, subject, remedy: found.remedy + leaveOut }
}

function causeOfCall(error: CallError, batch: Pick<SafePayload, 'safe' | 'items'>, names: BatchNames): Cause {
  switch (error.errorName) {
    case 'OverAllowance': {
      const [amount, left] = formatAmounts(names, error.args)
      return {
        code: 'safe_over_allowance',
        cause: `it needs ${amount}, and the allowance has ${left} left after the calls before it`,
        remedy: 'Check the amount. Wait until the allowance refills, or raise it in the brick and execute the new setup file.',
      }
    }
    case 'ShortOfFunds': {
      const [amount, balance] = formatAmounts(names, error.args)
      const cause = `it needs ${amount}, and the Safe has ${balance} left after the calls before it`
      const remedy = askForFunds(formatMissing(names, batch, error.args), batch.safe)
      return { code: SHORT_OF_FUNDS, cause, remedy }
    }
    case 'CallFailed':
      return error.args[2] === '0x'
        ? callFailed(
            'its target refused it without a reason, or used up its gas',
            'Check that the target accepts this call from the Safe, within the call’s gas limit.',
          )
        : callFailed(`it reverted with “${decodeRevert(error.args[2]).reason}”`, 'Fix the cause in the target contract, or in the data.')
    case 'SafeRefused':
      return callFailed(
        error.args[2] === '0x'
          ? 'the Safe reverted without a reason, as it does when a target uses up its gas'
          : `the Safe refused it with “${decodeRevert(error.args[2]).reason}”`,
        'Check the target, the call’s gas limit, and the Safe’s module guard if it has one.',
      )
    case 'TokenRefused':
      return callFailed(
        'the token returned false, or its balance or allowance showed no change',
        'Check that it is an ERC-20 token that has blocked neither side, and that the call’s gas limit also covers reading it.',
      )
    case 'NotTrue':
      return callFailed('it did not return true', 'Fix the cause in the target. If false is no failure, remove “returns (bool)”.')
    case 'NoCode':
      return callFailed('that address has no contract', 'Correct the address or the chain in the brick, and deploy the new version.')
    default:
      return callFailed('the Safe’s rules do not permit it', 'Check its recipient and amount in the data.')
  }
}

/** The module stops at the first call that it cannot cover, so the amount is a lower bound if later calls spend the asset too. */
function formatMissing(
  { account }: BatchNames,
  { items }: Pick<SafePayload, 'items'>,
  [item, call, token, needed, left]: readonly [bigint, bigint, Hex, bigint, bigint],
): string {
  const asset = lowerHex(token)
  const later = items
    .slice(Number(item))
    .flatMap(({ calls }) => calls)
    .slice(Number(call) + 1)
  const decimals = account?.allowances.find((allowance) => allowance.asset === asset)?.decimals
  const tokenName = `of the token ${asset}`
  const unit = asset !== zeroAddress ? tokenName : account ? symbolOf(account.chain, account.chain === LOCAL_CHAIN) : 'of the chain’s coin'
  const amount = decimals === undefined ? `${needed - left} base units` : formatUnits(needed - left, decimals)
  return `${costOf({ kind: 'balance', asset }, later) > 0n ? 'at least ' : ''}${amount} ${unit}`
}

function formatAmounts({ account }: BatchNames, [, , asset, needed, left]: readonly [bigint, bigint, Hex, bigint, bigint]) {
  const decimals = account?.allowances.find((allowance) => allowance.asset === asset.toLowerCase())?.decimals
  const format = (amount: bigint) => (decimals === undefined ? `${amount} base units` : formatUnits(amount, decimals))
  return [`${format(needed)} of ${asset === zeroAddress ? 'the chain’s coin' : `the token ${asset.toLowerCase()}`}`, format(left)]
}

/** Explains the items of a finished batch that were not carried out as it lists them. Returns undefined if there are none. */
export function explainMismatch(
  batch: SafePayload,
  names: BatchNames,
  unused: readonly Hex[],
  changed: readonly Hex[],
): Explanation | undefined {
  if (unused.length + changed.length === 0) return undefined
  const list = (keys: readonly Hex[]) => {
    const named = keys.slice(0, MAX_NAMED_ITEMS).map((key) => nameItem(names, key))
    const rest = keys.length > named.length ? ` and ${keys.length - named.length} more` : ''
    return keys.length === 1 ? `The item ${named[0]} was` : `The items ${named.join(', ')}${rest} were`
  }
  const parts = [
    unused.length > 0 && {
      message: `${list(unused)} not paid, because this run had delivered another list before the restore.`,
      remedy: 'A later run pays an unpaid item if it is listed again.',
    },
    changed.length > 0 && {
      message: `${list(changed)} skipped, because the same id was used before with another recipient, amount or argument.`,
      remedy: `Find that payment under Payments on the deployment’s page. List anything that is still owed under a new id. If the old id stays in the list, ${markDoneCall(batch, changed.slice(0, MAX_NAMED_ITEMS))}.`,
    },
  ].flatMap((part) => part || [])
  const join = (field: 'message' | 'remedy') => parts.map((part) => part[field]).join(' ')
  return { code: 'safe_items_differ', message: join('message'), remedy: join('remedy') }
}
