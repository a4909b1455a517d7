import { toFunctionSignature } from 'viem'
import type * as z from 'zod'
import { type BrickDefinition, formatCount, type InputPort } from '../kit'
import { readFunction } from '../kit/abi/write-signature'
import { acceptedTypes, checkShortTexts } from '../kit/abi/write-text'
import type { Field } from '../kit/codec/shape'
import { RESULT_OUTPUTS } from '../kit/definition/write-result'
import { checkDecimals, checkPayable, proposeUsualDecimals, scalableIntegersOf } from './check'
import type { CallConfig, contractWriteConfig, version2Config } from './config'
import { encodeCall, parametersOf } from './encode'
import { formatSignature } from './format-signature'
import { isIdOrAmount } from './ids'
import { layoutOf } from './layout'
import { unverifiedInputsOf } from './unverified'

type CallSchema = z.ZodObject<Pick<typeof contractWriteConfig.shape, keyof typeof version2Config.shape>>

/** Checks a call’s decimals, fixed texts and coins. `refusedAs` is the severity of a text that no run can encode. */
export const checkCall = (
  context: Parameters<typeof checkShortTexts>[1] & { config: CallConfig },
  refusedAs: 'error' | 'warning',
  ask = proposeUsualDecimals,
) => [
  ...checkDecimals(context.config, context.inputs, ask),
  ...checkShortTexts(parametersOf(context.config), context, refusedAs),
  ...checkPayable(context.config),
]

/** What the versions from 2 on share. */
export const shared = {
  id: 'contract-write',
  kind: 'settle',
  title: 'Contract write',
  summary: 'Calls a function of your contract with agreed values.',
  keywords: [
    'on-chain write',
    'transaction',
    'write on chain',
    'call contract',
    'contract call',
    'send transaction',
    'erc20',
    'erc-20',
    'transfer',
    'mint',
    'call',
    'ethereum',
    'keeper',
    'upkeep',
    'performupkeep',
    'automation',
    'tx',
    'payout',
  ],
  icon: 'file-pen-line',
  needs: [],
  inputs: (config) => Object.fromEntries(parametersOf(config).map((parameter) => [parameter.name, portOf(config, parameter)])),
  outputs: {},
  check: (context) => checkCall(context, 'warning'),
  summaryPhrase: (config) => `call ${nameOf(config)} on your contract`,
  editor: {
    fixedPorts: { inputs: [] },
    decimals: { setting: 'decimalsOf', integers: scalableIntegersOf },
    subtitle: nameOf,
    rows: (config) => [
      { label: 'Decimals', value: formatDecimals(config), unlessDefault: 'decimalsOf' },
      { label: 'Gas limit', value: formatCount(config.deliveryGas), unlessDefault: 'deliveryGas' },
    ],
  },
  codes: {
    decimals_unset: {
      title: 'An amount without decimals',
      cause: 'The parameter receives an amount, but has no decimals set, so it is written unscaled.',
      remedy: 'Set the decimals that your contract uses, such as 8 for a price, or 0 if it takes plain integers.',
    },
    payable_unfunded: {
      title: 'A payable function gets no coins',
      cause: 'The function is payable, but Contract write calls it from the deployment’s forwarder, which never sends coins.',
      remedy: 'Use Safe calls to send coins from your Safe. If the function needs none, remove “payable” from the signature.',
    },
    id_scaled: {
      title: 'An id with decimals',
      cause:
        'The brick applies decimals to an integer that is probably not an amount. Either its name suggests an id, a tick or a count, or its type is too small for an amount.',
      remedy: 'Set its decimals to 0 under “Decimals”.',
    },
  },
  settle: {
    interface: (config) => (config.mode !== 'function' ? 'onReport(bytes,bytes)' : toFunctionSignature(readFunction(config.signature).abi)),
    signature: formatSignature,
    layout: layoutOf,
    inside: ({ mode, report }) => (mode === 'function' ? undefined : report),
    decimals: ({ decimalsOf }) => decimalsOf,
    withDecimals: ({ decimalsOf }, port, decimals) => ({ path: 'decimalsOf', value: { ...decimalsOf, [port]: decimals } }),
    unverifiedInputs: unverifiedInputsOf,
    results: (config) => [{ kind: 'action', verb: 'call', object: nameOf(config) }],
    resultOutputs: RESULT_OUTPUTS,
    deliveryGas: ({ deliveryGas }) => deliveryGas,
    call: (context) => ({ data: encodeCall(context), deliveryGas: context.config.deliveryGas }),
  },
} satisfies Omit<BrickDefinition<CallSchema, never>, 'version' | 'config'>

function portOf({ mode, signature }: CallConfig, parameter: Field): InputPort {
  const port = { title: parameter.name, accepts: acceptedTypes(parameter.shape) }
  return isIdOrAmount(mode === 'function' ? signature : '', parameter) ? { ...port, isPayment: true } : port
}

function nameOf({ mode, signature }: CallConfig): string {
  return mode !== 'function' ? 'onReport' : (/^\s*(?:function\s+)?([\w$]+)/.exec(signature)?.[1] ?? 'a function')
}

function formatDecimals({ decimalsOf }: CallConfig): string {
  const all = Object.entries(decimalsOf)
  return all.length === 0 ? 'none' : all.map(([name, decimals]) => `${name} ${decimals}`).join(', ')
}
