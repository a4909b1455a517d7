import { defineBrick, requireExamples, type SettleCall, type SettleContext, scaleToInteger } from '../kit'
import { checkFixedArguments, withShapes } from '../kit/abi/argument-ports'
import type { IntegerRule } from '../kit/codec/plain'
import { askWithoutGuess } from './check'
import { type ContractWriteConfig, contractWriteConfig, longSignatureConfig } from './config'
import { checkCreMetadata, encodeCreMetadata, encodeWorkflowName } from './cre-metadata'
import { checkCall, shared } from './definition'
import { encodeCall, parametersOf, ruleOf } from './encode'
import version1 from './v1'
import version2 from './v2'

const FOR_CRE = { mode: ['cre'] }

const checkCre = (config: ContractWriteConfig) => (config.mode === 'cre' ? checkCreMetadata(config) : [])

function callOf(context: SettleContext<ContractWriteConfig>, rule: IntegerRule): SettleCall {
  const { config, deployment } = context
  const metadata = config.mode === 'cre' ? encodeCreMetadata(config, deployment) : undefined
  return { data: encodeCall(context, metadata, rule), deliveryGas: config.deliveryGas }
}

const version3 = defineBrick({
  ...shared,
  version: 3,
  earlier: [version1, version2],
  keywords: [...shared.keywords, 'cre', 'keystone', 'onreport', 'receiver'],
  config: contractWriteConfig,
  settingConditions: {
    signature: { mode: ['function'] },
    report: { mode: ['onReport', 'cre'] },
    workflowName: FOR_CRE,
    workflowOwner: FOR_CRE,
    workflowId: FOR_CRE,
    reportId: FOR_CRE,
  },
  check: (context) => [...shared.check(context), ...checkCre(context.config)],
  editor: {
    ...shared.editor,
    rows: (config) => [
      ...shared.editor.rows(config),
      ...(config.mode === 'cre' ? [{ label: 'Name sent', value: encodeWorkflowName(config.workflowName) }] : []),
    ],
  },
  codes: {
    ...shared.codes,
    workflow_name_suspect: {
      title: 'A workflow name that is probably mistyped',
      cause: 'The name has a space at its start or end, or looks like hex but is not 10 bytes. It is hashed exactly as it is written.',
      remedy: 'Enter the name as it is in the CRE workflow, or the receiver’s bytes10 value as 0x and 20 hexadecimal digits.',
    },
  },
  settle: {
    ...shared.settle,
    call: (context) => callOf(context, ruleOf(context.config)),
  },
})

const { earlier = [], ...version4 } = defineBrick({
  ...requireExamples(version3),
  check: (context) => [...checkCall(context, 'error'), ...checkCre(context.config)],
})

/** Version 5 reads typed text and wired JSON by each parameter’s type. The compiler warns where an earlier version misreads a text. */
export default defineBrick({
  ...version4,
  version: 5,
  earlier: [...earlier, { ...version4, replaced: { differs: () => undefined } }],
  config: longSignatureConfig,
  inputs: (config) => withShapes(shared.inputs(config), parametersOf(config)),
  check: (context) => [
    ...checkCall(context, 'error', askWithoutGuess),
    ...checkCre(context.config),
    ...checkFixedArguments(parametersOf(context.config), context, ruleOf(context.config, scaleToInteger)),
  ],
  settle: { ...shared.settle, call: (context) => callOf(context, ruleOf(context.config, scaleToInteger)) },
})
