import { defineBrick, truncate } from '../kit'
import { withShapes } from '../kit/abi/argument-ports'
import { chainName } from '../kit/chains/chain-names'
import { checkSafeCalls } from './check'
import { codes } from './codes'
import { type SafeCallsConfig, safeCallsConfig } from './config'
import { checkConfirmation, columnSettings, confirmationCodes, payListOf } from './confirmed-list'
import { filterCodes } from './filter-warning'
import { checkFixedValues, withStoredTexts } from './fixed-values'
import { inputsOf, LIST_PORT, readableCalls, wiredArguments } from './listed-calls'
import { migrate } from './migrate'
import { checkPayday } from './payday'
import { checkRounds, ROUND_PORT, roundCodes, roundInputs, roundSourceOf, settingsOfRounds } from './rounds'
import { readRows } from './rows'
import { settingRoles } from './setting-roles'
import { settle } from './settle'

const FOR_LIST = { forEach: ['true'] }
const ACTION_NAMES = { transfer: 'send tokens', pay: 'send coins', approve: 'approve' }

export default defineBrick({
  id: 'safe-calls',
  version: 3,
  migrate,
  kind: 'settle',
  title: 'Safe calls',
  summary: 'Pays each item of a list once, or makes ordered calls, from your Safe. Experimental.',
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
  config: safeCallsConfig.overwrite(withStoredTexts),
  settingConditions: {
    idField: FOR_LIST,
    maxItems: FOR_LIST,
    caseSensitiveIds: FOR_LIST,
    optionalFields: FOR_LIST,
    confirmedList: FOR_LIST,
    rounds: FOR_LIST,
    roundField: { ...FOR_LIST, rounds: ['column'] },
  },
  inputs: (config) =>
    withShapes(
      { ...inputsOf(config), ...roundInputs(config) },
      wiredArguments(config).map(({ port, argument }) => ({ name: port, shape: argument.shape })),
    ),
  outputs: {},
  check({ config, inputs, constants = {} }) {
    const refusals = checkFixedValues(config)
    const others = [...checkSafeCalls({ config, inputs, constants }), ...checkPayday(config, inputs), ...checkConfirmation(config)]
    return [...refusals, ...others.filter(({ path }) => !refusals.some((refusal) => refusal.path === path)), ...checkRounds(config)]
  },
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
  codes: { ...codes, ...filterCodes, ...confirmationCodes, ...roundCodes },
  data: {
    settingRoles,
    payList: (config) => (config.forEach ? payListOf(config) : undefined),
    columnSettings: (config, columns, rounds) => [...columnSettings(config, columns), ...settingsOfRounds(config, rounds)],
    previewRows: (config, rows, filterFields = []) =>
      readRows({ config, inputs: { [LIST_PORT]: rows, [ROUND_PORT]: 'this round' }, inputTypes: {}, filterFields }),
  },
  settle,
})

function namesOf(config: SafeCallsConfig): string[] {
  const readable = readableCalls(config)
  return config.calls.map(({ action }, at) =>
    action === 'function' ? `call ${readable.find(({ index }) => index === at)?.name ?? 'a function'}` : ACTION_NAMES[action],
  )
}
