import { defineBrick, type SettleSpec, truncate } from '../kit'
import { trustsItsBytes } from '../kit/abi/trusted-bytes'
import { chainName } from '../kit/chains/chain-names'
import { isOpaque } from '../kit/codec/shape'
import { RESULT_OUTPUTS } from '../kit/definition/write-result'
import { warnOfId } from '../kit/safe/id-texts'
import { EXECUTE_SIGNATURE, encodeSafePayload } from '../kit/safe/payload'
import { summarizeItems } from '../kit/safe/summary'
import { accountOf } from './account'
import { checkSafeCalls } from './check'
import { codes } from './codes'
import { type SafeCallsConfig, safeCallsConfig } from './config'
import { describeCalls } from './describe'
import { checkFilters, filterCodes } from './filter-warning'
import { maxItemsOf, reportGas } from './gas'
import { encodeItems, listedKeys } from './items'
import { layoutOf } from './layout'
import { inputsOf, readableCalls, wiredArguments } from './listed-calls'
import { checkPayday } from './payday'
import { resultsOf } from './results'
import { roundSourceOf, warnOfRecipientIds } from './rounds'
import { settingRoles } from './setting-roles'

const ACTION_NAMES = { transfer: 'send tokens', pay: 'send coins', approve: 'approve' }

/** Makes all of a run’s calls in one report. */
export const singleReport: SettleSpec<SafeCallsConfig> = {
  interface: () => EXECUTE_SIGNATURE,
  signature: () => EXECUTE_SIGNATURE,
  account: accountOf,
  items: (context) => encodeItems(context).map(({ calls: _, ...item }) => item),
  listedKeys,
  describe: describeCalls,
  layout: layoutOf,
  results: resultsOf,
  warnOfId,
  warnOfPolledIds: warnOfRecipientIds,
  checkFilters,
  decimals: (config) =>
    Object.fromEntries(
      wiredArguments(config).flatMap(({ port, argument: { name, decimalsOf } }) =>
        Object.entries(decimalsOf).flatMap(([path, decimals]) => (path === name ? [[port, decimals]] : [])),
      ),
    ),
  unverifiedInputs(config) {
    const wired = wiredArguments(config)
    return [...new Set(wired.map(({ port }) => port))].filter((port) =>
      wired.every(
        ({ port: other, argument, call: { abi } }) => other !== port || (isOpaque(argument.shape) && !(abi && trustsItsBytes(abi))),
      ),
    )
  },
  resultOutputs: { ...RESULT_OUTPUTS, paid: 'list<text>', skipped: 'list<text>', summary: 'text' },
  assumeDelivered: (context) =>
    summarizeItems(
      encodeItems(context).flatMap(({ id }) => id ?? []),
      [],
    ),
  deliveryGas: (config) => reportGas(config, maxItemsOf(config)),
  call(context) {
    const { config, inputTypes, constants = {}, run } = context
    const items = encodeItems(context)
    const { safe, job, rules } = accountOf({ config, inputs: inputTypes, constants })
    const call = { data: encodeSafePayload({ safe, job, run, rules, items }), deliveryGas: reportGas(config, items.length) }
    if (items.length > 0) return call
    return { ...call, nothingDue: config.forEach ? 'The list has nothing to pay.' : 'The amount is 0, so there is nothing to pay.' }
  },
}

/** What the versions have in common. */
export const shared = defineBrick({
  id: 'safe-calls',
  version: 1,
  kind: 'settle',
  title: 'Safe calls',
  summary: 'Pays and calls contracts from your Safe, in order and all or nothing. Experimental.',
  keywords: [
    'pay',
    'payment',
    'payout',
    'payroll',
    'airdrop',
    'batch',
    'atomic',
    'approve',
    'deposit',
    'payable',
    'coins',
    'gnosis',
    'top up',
    'send money',
  ],
  icon: 'vault',
  needs: [],
  config: safeCallsConfig,
  settingConditions: { idField: { forEach: ['true'] }, maxItems: { forEach: ['true'] } },
  inputs: inputsOf,
  outputs: {},
  check: ({ constants = {}, ...context }) => [...checkSafeCalls({ ...context, constants }), ...checkPayday(context.config, context.inputs)],
  summaryPhrase: (config) => `${namesOf(config).join(', then ')} from your Safe${config.forEach ? ', once for each item of the list' : ''}`,
  editor: {
    subtitle: (config) => truncate(namesOf(config).join(', '), 60),
    rows: (config) => [
      { label: 'Chain', value: chainName(config.chain) },
      { label: 'Job', value: config.job.trim() || 'not set' },
      config.forEach
        ? { label: 'Once per', value: `${config.idField.trim() || 'not set'}${roundSourceOf(config) ? ' and round' : ''}` }
        : { label: 'Calls', value: `${config.calls.length}` },
    ],
    autoWireHints: { first: 'summary' },
    searchPresets: [{ terms: ['pay each', 'pay a list', 'payouts', 'payroll', 'airdrop'], settings: { forEach: true } }],
  },
  codes: { ...codes, ...filterCodes },
  data: { settingRoles },
  settle: singleReport,
})

function namesOf(config: SafeCallsConfig): string[] {
  const readable = readableCalls(config)
  return config.calls.map(({ action }, at) =>
    action === 'function' ? `call ${readable.find(({ index }) => index === at)?.name ?? 'a function'}` : ACTION_NAMES[action],
  )
}
