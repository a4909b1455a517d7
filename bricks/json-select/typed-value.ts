import * as z from 'zod'
import { type Brick, type ExecuteContext, Fault, type PortValues, parseType, type Value } from '../kit'
import type { Confirmed } from '../kit/confirmed/schema'
import { TEXT_TYPES, type TextType } from '../kit/confirmed/text-types'
import { readTimestamp } from '../kit/time/timestamp'
import { readJsonAs } from '../kit/typed-text'

const textAs = z
  .enum(['address', 'bytes32', 'time'])
  .optional()
  .meta({
    title: 'Read confirmed text as',
    widget: 'select',
    placeholder: 'text',
    names: { address: 'EVM address', bytes32: '32 bytes' },
    description: 'For a confirmed source whose value is text. A time needs its zone, or must be a Unix time.',
    advanced: true,
  })

type Config = { confirmed?: Confirmed; textAs?: TextType }

const readsOneText = ({ confirmed }: Config): boolean => confirmed?.value.as === 'text' && confirmed.rows?.take !== 'all'

/** Reads a confirmed text as a type. @throws {Fault} `path_type`, `bad_value`, `address_checksum`. */
function readTextAs(type: TextType, text: string, path: string): Value {
  if (type !== 'time') return readJsonAs(parseType(TEXT_TYPES[type]), text, { name: path })
  const timestamp = readTimestamp(text)
  if (timestamp?.kind === 'instant') return timestamp.timeMs
  throw new Fault('path_type', `“${path}” holds “${text.slice(0, 40)}”, not a time with its zone.`, {
    remedy: 'Check the source, or clear “Read confirmed text as” and convert the text with a Time brick.',
  })
}

/** Adds the setting `textAs`, which gives a confirmed text one of the types that a confirmation does not have. */
export function withTextTypes(brick: Brick): Brick {
  const schema: z.ZodObject = brick.config
  return {
    ...brick,
    config: schema.extend({ textAs }),
    settingConditions: { ...brick.settingConditions, textAs: { textAs: Object.keys(TEXT_TYPES) } },
    outputs(context) {
      const outputs = typeof brick.outputs === 'function' ? brick.outputs(context) : brick.outputs
      const config: Config = context.config
      if (!config.textAs || !readsOneText(config)) return outputs
      return { ...outputs, value: TEXT_TYPES[config.textAs] + (outputs.value?.endsWith('?') ? '?' : '') }
    },
    check(context) {
      const config: Config = context.config
      if (!config.textAs || readsOneText(config)) return brick.check?.(context) ?? []
      return [
        { code: 'bad_confirmation', path: 'textAs', message: 'This applies only to a confirmed source that reads one text. Clear it.' },
      ]
    },
    editor: {
      ...brick.editor,
      rows: (config: Config) =>
        (brick.editor?.rows?.(config) ?? []).map((row) => (config.textAs && row.value === 'text' ? { ...row, value: config.textAs } : row)),
    },
    execute(context: ExecuteContext<Config, never>) {
      const result = brick.execute?.(context) ?? {}
      const { confirmed, textAs: type } = context.config
      if (!confirmed || !type) return result
      const convert = (outputs: PortValues): PortValues =>
        typeof outputs.value === 'string' ? { ...outputs, value: readTextAs(type, outputs.value, confirmed.value.path) } : outputs
      return result instanceof Promise ? result.then(convert) : convert(result)
    },
  }
}
