import { chainDefaultSetting, defineBrick, requireExamples } from '../kit'
import { amountScales } from '../kit/abi/amount-fields'
import { decodeReturn } from '../kit/abi/decode-return'
import { pinTriggerBlock, readsAtTrigger, triggerBlockRead } from '../kit/chains/trigger-block'
import { amountsOf } from './amounts'
import { checkArgumentScale } from './check-arguments'
import { evmReadAt } from './definition'
import { withResultPorts } from './result-ports'
import v1 from './v1'
import v2 from './v2'

const shared = withResultPorts(evmReadAt(3, { pinBlock: pinTriggerBlock, decodeReturn, scalesOf: amountScales }))

const v3 = defineBrick({
  ...shared,
  earlier: [v1, v2],
  check: (context) => [...(shared.check?.(context) ?? []), ...checkArgumentScale(context.config, context.inputs)],
  source: {
    ...shared.source,
    readsAtTrigger,
    blockRead: triggerBlockRead,
    tokenAmounts: amountsOf,
  },
  codes: {
    ...shared.codes,
    argument_unscaled: {
      title: 'An amount is passed without its decimals',
      cause: 'A parameter of the call seems to be in whole tokens, and the contract expects base units. “Decimals” scales only results.',
      remedy: 'Set the parameter’s decimals under “Decimals by name”, or 0 if it is already in base units.',
    },
  },
})

/** Version 4 follows the chain’s finality by default. */
export default defineBrick({ ...requireExamples(v3), config: v3.config.extend(chainDefaultSetting()) })
