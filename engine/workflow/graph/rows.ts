import type { BrickDefinition, GraphNode } from './graph'
import type { ParameterValues } from './parameters/write-parameters'
import type { Json } from './settings-path'

/** The setting that holds an instance’s table: a list of rows, each with its key and the values that it overrides. */
export const ROWS = '$rows'
/** The maximum number of rows of one instance. */
export const MAX_ROWS = 200

/** How a custom brick is repeated. */
export type Repeat = NonNullable<BrickDefinition['repeat']>

/** Returns how an instance is repeated. An instance without a table is a single copy, as each row is after the table is unpacked. */
export const repeatOf = ({ config }: Pick<GraphNode, 'config'>, { repeat }: BrickDefinition): Repeat | undefined =>
  Object.hasOwn(config, ROWS) ? repeat : undefined

/** Whether an item of a table has the shape of a row. */
export const isRow = (item: Json | undefined): item is ParameterValues => typeof item === 'object' && item !== null && !Array.isArray(item)
