import { toFunctionSignature } from 'viem'
import { defineBrick, formatCount, type InputPort } from '../kit'
import { checkFixedArguments, withShape } from '../kit/abi/argument-ports'
import { readFunction } from '../kit/abi/write-signature'
import { acceptedTypes, checkShortTexts } from '../kit/abi/write-text'
import type { Field } from '../kit/codec/shape'
import { RESULT_OUTPUTS } from '../kit/definition/write-result'
import { checkDecimals, checkPayable, scalableIntegersOf } from './check'
import { codes } from './codes'
import { type ContractWriteConfig, contractWriteConfig } from './config'
import { checkCreMetadata, encodeWorkflowName } from './cre-metadata'
import { encodeCall, parametersOf, ruleOf } from './encode'
import { formatSignature } from './format-signature'
import { isIdOrAmount } from './ids'
import { layoutOf } from './layout'
import { migrate } from './migrate'
import { unverifiedInputsOf } from './unverified'

const FOR_CRE = { mode: ['cre'] }

export default defineBrick({
  id: 'contract-write',
  version: 5,
  migrate,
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
    'cre',
    'keystone',
    'onreport',
    'receiver',
  ],
  icon: 'file-pen-line',
  needs: [],
  config: contractWriteConfig,
  settingConditions: {
    signature: { mode: ['function'] },
    report: { mode: ['onReport', 'cre'] },
    workflowName: FOR_CRE,
    workflowOwner: FOR_CRE,
    workflowId: FOR_CRE,
    reportId: FOR_CRE,
  },
  inputs: (config) => Object.fromEntries(parametersOf(config).map((parameter) => [parameter.name, portOf(config, parameter)])),
  outputs: {},
  check: (context) => [
    ...checkDecimals(context.config, context.inputs),
    ...checkShortTexts(parametersOf(context.config), context),
    ...checkPayable(context.config),
    ...(context.config.mode === 'cre' ? checkCreMetadata(context.config) : []),
    ...checkFixedArguments(parametersOf(context.config), context, ruleOf(context.config)),
  ],
  summaryPhrase: (config) => `call ${nameOf(config)} on your contract`,
  editor: {
    fixedPorts: { inputs: [] },
    decimals: { setting: 'decimalsOf', integers: scalableIntegersOf },
    subtitle: nameOf,
    rows: (config) => [
      { label: 'Decimals', value: formatDecimals(config), unlessDefault: 'decimalsOf' },
      { label: 'Gas limit', value: formatCount(config.deliveryGas), unlessDefault: 'deliveryGas' },
      ...(config.mode === 'cre' ? [{ label: 'Name sent', value: encodeWorkflowName(config.workflowName) }] : []),
    ],
  },
  codes,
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
})

function portOf({ mode, signature }: ContractWriteConfig, parameter: Field): InputPort {
  const port = withShape({ title: parameter.name, accepts: acceptedTypes(parameter.shape) }, parameter.shape)
  return isIdOrAmount(mode === 'function' ? signature : '', parameter) ? { ...port, isPayment: true } : port
}

function nameOf({ mode, signature }: ContractWriteConfig): string {
  return mode !== 'function' ? 'onReport' : (/^\s*(?:function\s+)?([\w$]+)/.exec(signature)?.[1] ?? 'a function')
}

function formatDecimals({ decimalsOf }: ContractWriteConfig): string {
  const all = Object.entries(decimalsOf)
  return all.length === 0 ? 'none' : all.map(([name, decimals]) => `${name} ${decimals}`).join(', ')
}
