import { defineBrick } from '../kit'
import { checkFixedArguments, readWiredJson, withShapes } from '../kit/abi/argument-ports'
import { checkTypedBytes, readFields } from '../kit/codec/fields'
import type { Field } from '../kit/codec/shape'
import { refusingLoss } from './apply'
import v1, { portsOf } from './v1'
import v2, { encodeInputs, unpadded } from './v2'

/** Returns the fields of a format that has types, if they are valid. */
function fieldsOf({ format, types }: { format: string; types: string }): readonly Field[] {
  const hasTypes = format === 'abi' || format === 'scale'
  return hasTypes && checkTypedBytes(format, types, {}).length === 0 ? readFields(format, types) : []
}

/** Version 3 reads typed text and wired JSON by each field’s type. The compiler warns where an earlier version misreads a text. */
export default defineBrick({
  ...v2,
  version: 3,
  refusesExamples: true,
  earlier: [v1, { ...v2, replaced: { differs: () => undefined } }],
  inputs: (config) => withShapes(portsOf(unpadded(config)), fieldsOf(config)),
  editor: { ...v2.editor, fixedPorts: { inputs: [] } },
  check: (context) => [
    ...(v2.check?.(context) ?? []),
    ...checkFixedArguments(fieldsOf(context.config), context, refusingLoss(context.config)),
  ],
  execute({ config, inputs, inputTypes, explain }) {
    const read = fieldsOf(config).flatMap((field) => {
      const value = Object.hasOwn(inputs, field.name) ? inputs[field.name] : undefined
      return value === undefined ? [] : [[field.name, readWiredJson(field, inputTypes?.[field.name], value)] as const]
    })
    return encodeInputs({ config, inputs: { ...inputs, ...Object.fromEntries(read) }, explain })
  },
})
