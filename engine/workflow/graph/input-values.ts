import { plainLiteral } from '../../../bricks/kit/json/json'
import type { GraphNode } from './graph'
import type { Json } from './settings-path'

/** The setting that holds the values typed into a brick’s inputs: input port → text. */
export const INPUT_VALUES = '$inputs'

/** The values of a brick’s inputs as the file has them. The editor writes text, but a file or a parameter can give any JSON. */
export function rawInputValues({ config }: Pick<GraphNode, 'config'>): Readonly<Record<string, Json>> {
  const values = Object.hasOwn(config, INPUT_VALUES) ? config[INPUT_VALUES] : undefined
  if (typeof values !== 'object' || values === null || Array.isArray(values)) return {}
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== null && value !== undefined))
}

/** Returns the text that a person would type for a value. */
export const inputTextOf = (value: Json): string => plainLiteral(value) ?? JSON.stringify(value)

/** The values typed into a brick’s inputs, as text. */
export const inputValues = (node: Pick<GraphNode, 'config'>): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(rawInputValues(node)).map(([port, value]) => [port, inputTextOf(value)]))
