import * as z from 'zod'
import type { ConfigIssue } from '../definition/config-issue'
import { Fault } from '../fault'
import { readAbiTypes } from './abi'
import { readScaleTypes } from './scale-types'
import type { Field, Shape } from './shape'

/** The config fields shared by the bricks that encode and decode ABI or SCALE bytes. */
export const typedBytesSettings = () => ({
  types: z.string().max(2000).default('uint256 value').meta({
    title: 'Types',
    widget: 'code',
    exampleDefault: 'value',
    placeholder: 'uint256 price, string note',
    description: 'Each field becomes a port. ABI: uint256 price, string note. SCALE: price: u128, note: text.',
  }),
  decimals: z
    .int()
    .min(0)
    .max(77)
    .default(0)
    .meta({ title: 'Decimals', widget: 'number', description: 'Fixed-point decimals of every integer.' }),
  decimalsOf: z.record(z.string(), z.int().min(0).max(77)).default({}).meta({
    title: 'Decimals by name',
    widget: 'map',
    description: 'Overrides “Decimals” per field. Name a field of a tuple as order.price.',
    advanced: true,
  }),
})

const TYPED_FORMATS = { format: ['abi', 'scale'] }

/** The `settingConditions` for {@link typedBytesSettings}, in a brick whose `format` setting selects the encoding. */
export const typedBytesConditions = { types: TYPED_FORMATS, decimals: TYPED_FORMATS, decimalsOf: TYPED_FORMATS }

/** Parses a list of ABI or SCALE types into named fields. @throws {Fault} `bad_types`. */
export const readFields = (format: 'abi' | 'scale', types: string): readonly Field[] =>
  format === 'abi' ? readAbiTypes(types).fields : readScaleTypes(types)

/** Reports types that do not parse, and `decimalsOf` entries that match no integer field. */
export function checkTypedBytes(format: 'abi' | 'scale', types: string, decimalsOf: Readonly<Record<string, number>>): ConfigIssue[] {
  let fields: readonly Field[]
  try {
    fields = readFields(format, types)
  } catch (error) {
    const { code, message } = Fault.from(error)
    return [{ code, message, path: 'types' }]
  }
  const paths = new Set(fields.flatMap(({ name, shape }) => integersIn(name, shape)))
  return Object.keys(decimalsOf)
    .filter((path) => !paths.has(path))
    .map((path) => ({
      code: 'unknown_parameter',
      severity: 'warning',
      path: 'decimalsOf',
      message: `No integer field is named “${path}”, so its decimals have no effect.`,
    }))
}

/** Returns the paths of all integers within a shape, such as `order.price`. */
export function integersIn(path: string, shape: Shape): string[] {
  switch (shape.kind) {
    case 'integer':
      return [path]
    case 'list':
    case 'option':
      return integersIn(path, shape.of)
    case 'record':
      return shape.fields.flatMap(({ name, shape: part }) => integersIn(`${path}.${name}`, part))
    default:
      return []
  }
}
