import { isAddress, maxUint128, toFunctionSelector, zeroAddress } from 'viem'
import { type AccountContext, type ConfigIssue, checkEvmAddress, Fault, formatCount } from '../kit'
import { LOCAL_CHAIN } from '../kit/chains/chain-id'
import { chainName } from '../kit/chains/chain-names'
import { allowanceOf, allowancesOf } from './account'
import { checkArguments, checkSharedPorts, type Reporter } from './check-arguments'
import { checkRules } from './check-rules'
import type { SafeCallsConfig } from './config'
import { itemsThatFit, MAX_REPORT_GAS, reportGas } from './gas'
import { LIST_PORT, type ListedCall, readableCalls, readCall } from './listed-calls'
import { constantOf, ruleOf } from './rules'
import { isUnmetered } from './unmetered'

type Context = AccountContext<SafeCallsConfig>

/** Polkadot Hub and its test network, on which Safe lists no contracts. */
const CHAINS_WITHOUT_SAFE = ['eip155:420420419', 'eip155:420420417']

/**
 * The templates’ placeholders. Two copies of a template with its job name would share their paid ids, and nobody has the recipients’ keys.
 */
const SAMPLE = {
  safe: `0x${'5afe'.padStart(40, '0')}`,
  job: 'Sample payouts',
  operatorsJob: 'Sample operator fees',
  recipient: /^0x0{32}5afe000[1-4]$/i,
}

const SAMPLE_JOB_MESSAGE =
  'This is the template’s job name. Enter one of your own. To continue an earlier job of this Safe, enter its exact name.'

/** The actions that replace the two functions which the module meters. */
const TOKEN_ACTIONS: Record<string, string> = { '0xa9059cbb': 'Send tokens', '0x095ea7b3': 'Approve tokens' }

/** Validates the settings. If it finds no error, the account can be derived. */
export function checkSafeCalls(context: Context): ConfigIssue[] {
  const { config } = context
  const issues = config.calls.flatMap((_, index) => checkCall(index, context))
  const isValid = issues.every(({ severity }) => severity === 'warning')
  return [
    ...checkAccount(context),
    ...issues,
    ...checkSharedPorts(config),
    ...(isValid ? [...checkAllowances(context), ...checkRules(context)] : []),
  ]
}

function checkAccount({ config, inputs }: Context): ConfigIssue[] {
  const { chain, safe, job, forEach, idField } = config
  const issues = checkEvmAddress('safe', safe, { needed: false })
  const report = (code: string, path: string, message: string) => issues.push({ code, path, message })
  if (CHAINS_WITHOUT_SAFE.includes(chain))
    report('safe_unsupported', 'chain', `Safe has no contracts on ${chainName(chain)}. Choose another chain, or use Contract write.`)
  if (safe === '' || safe === zeroAddress) report('setting_missing', 'safe', 'Enter the address of your Safe.')
  if (job.trim() === '')
    report('setting_missing', 'job', 'Enter a name for this job. To continue an earlier job of this Safe, enter its exact name.')
  const isRealSafe = safe.toLowerCase() !== SAMPLE.safe
  if (isRealSafe && job.trim() === SAMPLE.job) report('setting_missing', 'job', SAMPLE_JOB_MESSAGE)
  if (isRealSafe && job.trim() === SAMPLE.operatorsJob)
    issues.push({ severity: 'warning', code: 'sample_kept', path: 'job', message: SAMPLE_JOB_MESSAGE })
  if (forEach && idField.trim() === '')
    report('setting_missing', 'idField', 'Enter the field that identifies an item. If the items are plain values, enter “item”.')
  const list = inputs[LIST_PORT]
  if (forEach && list && list.kind !== 'list' && list.kind !== 'json')
    issues.push({ code: 'not_a_list', port: LIST_PORT, message: '“List” takes a list, or JSON that holds an array.' })
  const fit = itemsThatFit(config)
  if (forEach && (config.maxItems ?? 0) > fit)
    report('too_many_calls', 'maxItems', `One report holds at most ${fit} items with these calls.`)
  const gas = reportGas(config, 1)
  if (gas > MAX_REPORT_GAS)
    report(
      'too_many_calls',
      'calls',
      `These calls need ${formatCount(gas)} gas, but a report has at most ${formatCount(MAX_REPORT_GAS)}. Lower their gas limits.`,
    )
  return issues
}

function checkCall(index: number, context: Context): ConfigIssue[] {
  const issues: ConfigIssue[] = []
  const report: Reporter['report'] = (code, setting, message, more) =>
    void issues.push({ code, path: `calls.${index}.${setting}`, message: `Call ${index + 1}: ${message}`, ...more })
  const attempt: Reporter['attempt'] = (setting, work) => {
    try {
      return work()
    } catch (fault) {
      if (!(fault instanceof Fault)) throw fault
      report(fault.code, setting, `${fault.message} ${fault.remedy}`)
      return undefined
    }
  }
  const { calls, chain, forEach, safe } = context.config
  const settings = calls[index]
  if (!settings) return []
  const { action, contract, decimals, signature, to = '' } = settings
  const isSampleSafe = chain === LOCAL_CHAIN && safe.toLowerCase() === SAMPLE.safe
  if (action !== 'function' && SAMPLE.recipient.test(to.trim()) && !isSampleSafe)
    report('sample_kept', 'to', 'This is the template’s sample recipient, and a payment to it would be lost. Enter a real address.', {
      severity: 'warning',
    })
  const what = action === 'function' ? 'contract' : 'token'
  if (action !== 'pay') {
    if (contract === '') report('setting_missing', 'contract', `Enter the address of the ${what}.`)
    else if (contract.includes('{{'))
      report('target_variable', 'contract', `The ${what} must be a fixed address, because the Safe permits each call for one ${what}.`)
    else if (!isAddress(contract) || contract === zeroAddress)
      report('bad_config', 'contract', `This is not the address of a ${what}, or its checksum is invalid. Copy it again.`)
    else if (contract.toLowerCase() === safe.toLowerCase())
      report(
        'target_forbidden',
        'contract',
        'The Safe cannot be called, because such a call could change its owners. Choose another contract.',
      )
  }
  if ((action === 'transfer' || action === 'approve') && decimals === undefined)
    report('setting_missing', 'decimals', 'Enter the token’s decimals. Amounts are in whole tokens, not in base units.')
  if (action === 'function' && signature.trim() === '') {
    report('setting_missing', 'signature', 'Enter the function, or pick it from the contract’s ABI.')
    return issues
  }
  const call = attempt('signature', () => readCall(settings, index, forEach))
  if (!call) return issues
  if (action === 'function') checkFunction(call, report)
  const allowance = call.spends && attempt('allowance', () => allowanceOf(call))
  if (allowance !== undefined && allowance < 0n) report('allowance_invalid', 'allowance', 'The allowance cannot be negative.')
  if (checkArguments(call, context, { report, attempt })) attempt('signature', () => ruleOf(call, context))
  if (allowance === 0n && !readableCalls(context.config).some((other) => sharesAllowance(call, other)))
    report('allowance_missing', 'allowance', 'Enter how much of this asset the job may spend in one period.')
  return issues
}

const sharesAllowance = (call: ListedCall, other: ListedCall): boolean =>
  other.index !== call.index && other.spends?.asset === call.spends?.asset && /[1-9]/.test(other.settings.allowance)

function checkFunction({ abi, name }: ListedCall, report: Reporter['report']): void {
  if (!abi) return
  const selector = toFunctionSelector(abi)
  const action = TOKEN_ACTIONS[selector]
  if (action)
    report('function_refused', 'signature', `Choose the action “${action}” instead of calling ${name}, so that it has an allowance.`)
  else if (selector === '0x00000000')
    report('function_refused', 'signature', `The selector of ${name} is 0x00000000, which the Safe module reserves for payments of coins.`)
  else if (isUnmetered(abi))
    report(
      'function_refused',
      'signature',
      `${name} could move assets that no allowance counts. Use “Send tokens” or “Approve tokens”, and list each call by itself.`,
    )
}

/** Compares each asset’s allowance with what the module can store, and with the fixed amounts that one item spends. */
function checkAllowances(context: Context): ConfigIssue[] {
  const calls = readableCalls(context.config)
  return allowancesOf(calls, context.config).flatMap(({ asset, limit, decimals }): ConfigIssue[] => {
    const spenders = calls.flatMap(({ index, spends }) => (spends?.asset === asset ? { index, ...spends } : []))
    const fixed = spenders.reduce((sum, { amount }) => sum + BigInt(String(constantOf(amount, context) ?? 0n)), 0n)
    const index = spenders.at(-1)?.index ?? 0
    const issue = (code: string, setting: string, text: string) => [
      { code, path: `calls.${index}.${setting}`, message: `Call ${index + 1}: ${text}` },
    ]
    if (spenders.some((one) => one.decimals !== decimals))
      return issue('bad_config', 'decimals', 'Another call gives this token other decimals.')
    if (limit > maxUint128) return issue('allowance_invalid', 'allowance', 'The allowance is too large. Enter what the job really needs.')
    return fixed > limit
      ? issue('allowance_invalid', 'allowance', 'The fixed amounts exceed the allowance, so every run would fail. Raise it, or lower them.')
      : []
  })
}
