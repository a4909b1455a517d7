import * as z from 'zod'
import { defineBrick } from '../kit'
import { MAX_SIGNATURE_LENGTH, withShapes } from '../kit/abi/argument-ports'
import { countedListSchema } from '../kit/pay-list/schema'
import { callsSetting, roundSettings, safeCallsV2Config } from './config'
import { columnSettings } from './confirmed-list'
import { checkFixedValues, MAX_ARGUMENT_LENGTH, withStoredTexts } from './fixed-values'
import { inputsOf, wiredArguments } from './listed-calls'
import { replacedV2 } from './replaced-v2'
import { checkRounds, roundCodes, roundInputs, settingsOfRounds } from './rounds'
import v1 from './v1'
import v2, { payingRows } from './v2'

const { chain, safe, job, forEach, idField, ...otherSettings } = safeCallsV2Config.shape

const config = z
  .object({
    chain,
    safe,
    job,
    forEach,
    idField,
    ...roundSettings.shape,
    ...otherSettings,
    calls: callsSetting({ signature: MAX_SIGNATURE_LENGTH, argument: MAX_ARGUMENT_LENGTH }),
    confirmedList: countedListSchema.optional().meta({ ...otherSettings.confirmedList.meta() }),
  })
  .overwrite(withStoredTexts)

const paying = payingRows({ checksAssets: true, dropsUnreadFields: true, countsPayments: true })

/**
 * Version 3 reads typed text and wired JSON by each parameter’s type, can pay a list in rounds, and pays no row of another asset. Jobs,
 * and ids without a round, have the same hashes as in the earlier versions.
 */
export default defineBrick({
  ...v2,
  settle: paying.settle,
  version: 3,
  earlier: [v1, { ...v2, replaced: replacedV2 }],
  config,
  settingConditions: { ...v2.settingConditions, rounds: { forEach: ['true'] }, roundField: { forEach: ['true'], rounds: ['column'] } },
  codes: { ...v2.codes, ...roundCodes },
  data: {
    ...paying.data,
    columnSettings: (settings, columns, rounds) => [...columnSettings(settings, columns), ...settingsOfRounds(settings, rounds)],
  },
  inputs: (settings) =>
    withShapes(
      { ...inputsOf(settings), ...roundInputs(settings) },
      wiredArguments(settings).map(({ port, argument }) => ({ name: port, shape: argument.shape })),
    ),
  check(context) {
    const refusals = checkFixedValues(context.config)
    const others = v2.check?.(context) ?? []
    return [...refusals, ...others.filter(({ path }) => !refusals.some((refusal) => refusal.path === path)), ...checkRounds(context.config)]
  },
})
